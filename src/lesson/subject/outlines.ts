import { helpLevelOf } from '../help-level.ts';
import type { Goal, Lesson, PictureSubject, Step } from '../lesson.ts';
import { readsOfGoal } from './goal-reads.ts';
import { formatTarget } from './target.ts';

/** Returns a step's own outlines. A guided step also gets those of the objects that its goals require by name. */
export function outlinesOf(
  lesson: Lesson,
  step: Step,
  { isDerived }: PictureSubject,
): NonNullable<Step['outlines']> {
  const required = (goal: Goal): string[] =>
    readsOfGoal(goal, lesson.names)
      .filter(({ name, isNegated }) => name !== undefined && !isNegated)
      .map(formatTarget);
  const goals =
    helpLevelOf(lesson, step) === 'automatic'
      ? step.goals.filter(({ assert }) => assert ?? isDerived)
      : [];
  return {
    ...Object.fromEntries(goals.map((goal) => [goal.id, [...new Set(required(goal))]])),
    ...step.outlines,
  };
}
