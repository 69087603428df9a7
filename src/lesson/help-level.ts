import { incidentPhase } from './incident/phase.ts';
import type { Lesson, LessonView, Step } from './lesson.ts';

/** Returns `on-request` while finding a cause may be the learner's task. */
export function helpLevelIn(
  { kind = 'lesson', steps }: Lesson,
  view: LessonView,
): NonNullable<Step['diagnosis']> {
  if (kind === 'demo' || kind === 'sandbox' || incidentPhase(view) === 'over') return 'automatic';
  const at = steps.findIndex(({ id }) => id === view.step);
  const step = steps[at];
  if (step === undefined) return 'on-request';
  const isLastTask = steps.slice(at + 1).every(({ goals }) => goals.length === 0);
  const asksForAnswer = step.goals.some(({ answer }) => answer !== undefined);
  return step.diagnosis ?? (isLastTask || asksForAnswer ? 'on-request' : 'automatic');
}
