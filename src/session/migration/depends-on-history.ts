/** Detects inputs that are valid only in the history in which they were made. */
import type { TimedInput } from '../../world/inputs/input.ts';
import { hasToken, typedWords } from './typed-words.ts';

/** Whether an input contains values from the screen, or from an earlier API response. */
export const dependsOnHistory = ({ input }: TimedInput): boolean =>
  input.type === 'edited' ||
  input.type === 'api' ||
  input.type === 'goal-request' ||
  (input.type === 'visit' && input.body !== undefined) ||
  hasToken(input) ||
  typedWords(input).length > 0;
