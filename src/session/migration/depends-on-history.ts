/** Which inputs need the history that they were typed in. */
import type { TimedInput } from '../../world/inputs/input.ts';
import { typedWords } from './typed-words.ts';

/** Whether it gives back what was on the screen, or what a program had read. */
export const dependsOnHistory = ({ input }: TimedInput): boolean =>
  input.type === 'edited' || input.type === 'api' || typedWords(input).length > 0;
