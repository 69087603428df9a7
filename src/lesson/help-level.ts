import { incidentPhase } from './incident/phase.ts';
import type { Lesson, LessonView, Step } from './lesson.ts';

type HelpLevel = NonNullable<Step['diagnosis']>;

/** Returns `on-request` while finding a cause may be the learner's task. */
export const helpLevelIn = (lesson: Lesson, view: LessonView): HelpLevel =>
  incidentPhase(view) === 'over'
    ? 'automatic'
    : helpLevelOf(
        lesson,
        lesson.steps.find(({ id }) => id === view.step),
      );

/** @param step one of the lesson's steps; undefined during its setup. */
export function helpLevelOf({ kind = 'lesson', steps }: Lesson, step: Step | undefined): HelpLevel {
  if (kind === 'demo' || kind === 'sandbox') return 'automatic';
  if (step === undefined) return 'on-request';
  if (kind === 'assignment') return step.diagnosis ?? 'on-request';
  const isLastTask = steps.slice(steps.indexOf(step) + 1).every(({ goals }) => goals.length === 0);
  const asksForAnswer = step.goals.some(({ answer }) => answer !== undefined);
  return step.diagnosis ?? (isLastTask || asksForAnswer ? 'on-request' : 'automatic');
}
