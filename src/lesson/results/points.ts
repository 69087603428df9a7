/** The points of a graded assignment's goals and questions. */
import { type Grade, gradeKey } from '../../lib/grade.ts';
import type { SessionFile } from '../../session/session-file.ts';
import type { Lesson } from '../lesson.ts';
import { editionOfSession, goalEditionsOf, lessonInEdition } from './editions.ts';

/** A goal or a question with its points. */
export interface GradedItem {
  readonly step: string;
  /** The id of the goal, or of the question. */
  readonly goal: string;
  readonly points: number;
}

const pointsOf = ({ points = 1 }: { readonly points?: number | undefined }): number => points;

export const sumOfPoints = (items: readonly { readonly points?: number | undefined }[]): number =>
  items.reduce((sum, item) => sum + pointsOf(item), 0);

/** @param goalEditions the edition of each step's goals. Defaults to the newest. */
export const gradedItemsOf = (
  { steps }: Lesson,
  goalEditions: Readonly<Record<string, number>> = {},
): GradedItem[] =>
  steps.flatMap(({ id: step, goals, earlierGoals = [], questions = [] }) =>
    [...(earlierGoals[(goalEditions[step] ?? 0) - 1] ?? goals), ...questions].map((item) => ({
      step,
      goal: item.id,
      points: pointsOf(item),
    })),
  );

/** Returns the items by which a session is graded, or undefined if its lesson is no assignment. */
export function gradedItemsOfSession(
  session: SessionFile,
  lesson: Lesson | undefined,
): GradedItem[] | undefined {
  if (lesson?.kind !== 'assignment') return undefined;
  const taken = lessonInEdition(lesson, editionOfSession(session, lesson));
  return gradedItemsOf(taken, goalEditionsOf(session));
}

/** Returns the points of a lesson: those of an assignment's goals and questions, or else one for each step. */
export const maxPointsOf = (lesson: Lesson): number =>
  lesson.kind === 'assignment' ? sumOfPoints(gradedItemsOf(lesson)) : lesson.steps.length;

/** Adds up the items that `earned` names. It ignores any other keys. */
export function gradeOf(items: readonly GradedItem[], earned: readonly string[]): Grade {
  const counted = items.filter(({ step, goal }) => earned.includes(gradeKey(step, goal)));
  return {
    points: sumOfPoints(counted),
    maxPoints: sumOfPoints(items),
    earned: counted.map(({ step, goal }) => gradeKey(step, goal)),
  };
}
