import type { Step } from './lesson.ts';

/** Whether a step is the lesson's last task, or was that before a later edition added steps. */
export function isLastTask(
  steps: readonly Pick<Step, 'id' | 'goals' | 'edition'>[],
  id: string,
): boolean {
  const tasks = steps.filter(({ goals }) => goals.length > 0);
  const at = tasks.findIndex((step) => step.id === id);
  const own = tasks[at]?.edition ?? 1;
  return at >= 0 && tasks.slice(at + 1).every(({ edition = 1 }) => edition > own);
}
