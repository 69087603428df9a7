import type { StepStruggle } from '../../../worker/for-marks.ts';
import { translated } from '../../locales/i18n.svelte.ts';
import { messages as english } from '../../locales/en/struggle.ts';

export const struggleMessages = translated(
  english,
  import.meta.glob('../../locales/*/struggle.ts', { eager: true }),
);

export function stepLabel({ number, isTask }: StepStruggle<unknown>): string {
  const words = struggleMessages.current;
  return isTask ? words.task : number ? words.step(number) : words.earlierStep;
}
