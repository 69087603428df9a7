/** Chooses the step that a lesson's picture shows. */
import type { Step } from '../../src/lesson/lesson.ts';

/**
 * Returns the index of the middle guided step, counting only those with a diagram if there are any.
 * The guided steps end before the learner's own task: the step `your-turn`, or else the last one.
 * Returns -1 if there is none.
 */
export function picturedStep(steps: readonly Pick<Step, 'id' | 'subject' | 'questions'>[]): number {
  const ownTask = steps.findIndex(({ id }) => id.startsWith('your-turn'));
  const guided = steps.slice(0, ownTask).filter(({ questions }) => questions === undefined);
  const diagrams = guided.filter(({ subject }) => subject?.show === 'diagram');
  const candidates = diagrams.length > 0 ? diagrams : guided;
  const middle = candidates[Math.floor(candidates.length / 2)];
  return middle === undefined ? -1 : steps.indexOf(middle);
}
