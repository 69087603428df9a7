/**
 * Editions keep old results valid. A later edition of a lesson adds or retires steps. A later edition
 * of a step's goals judges only the attempts that begin with it.
 */
import type { SessionFile } from '../../session/session-file.ts';
import type { Lesson, LessonMove, Step } from '../lesson.ts';
import { ownMoves } from '../../session/own-work.ts';
import type { LessonWords } from '../words.ts';

/** Returns the number of a lesson's newest edition. */
export const editionOf = ({ steps, editions }: Lesson): number =>
  editions?.length ?? Math.max(1, ...steps.map(({ edition = 1 }) => edition));

export const isInEdition = (
  { edition = 1, lastEdition = Infinity }: Step,
  number: number,
): boolean => edition <= number && number <= lastEdition;

/** Returns the steps of all editions. */
export const allStepsOf = ({ steps, otherSteps = [] }: Lesson): Step[] => [...steps, ...otherSteps];

/** Returns the ids of the steps that a lesson had in an edition. */
export const stepsOfEdition = ({ steps, editions }: Lesson, edition: number): string[] => [
  ...(editions?.slice(0, edition).at(-1) ??
    steps.filter((step) => isInEdition(step, edition)).map(({ id }) => id)),
];

/** Returns a lesson as a session of an edition plays it. Every session gets steps that were only added at the end. */
export function lessonInEdition(lesson: Lesson, edition: number | undefined): Lesson {
  const ids = lesson.editions?.[(edition ?? 0) - 1];
  if (ids === undefined) return lesson;
  const all = allStepsOf(lesson);
  return {
    ...lesson,
    steps: ids.flatMap((id) => all.filter((step) => step.id === id)),
    otherSteps: all.filter(({ id }) => !ids.includes(id)),
  };
}

/** Returns the newest edition that starts with the steps that a session has begun. If it skipped some, the newest that has them. */
export function editionAfter(lesson: Lesson, begun: readonly string[]): number {
  const { editions = [] } = lesson;
  const own = [...new Set(begun)];
  return (
    editions.findLastIndex((ids) => own.every((id, i) => ids[i] === id)) + 1 ||
    editions.findLastIndex((ids) => own.every((id) => ids.includes(id))) + 1 ||
    editionOf(lesson)
  );
}

/** Returns the edition that a session's solved steps are counted against. */
export function editionOfSession(session: SessionFile, lesson: Lesson): number {
  const begun =
    session.lesson?.moves.flatMap(({ move }) => (move.do === 'begin' ? move : [])) ?? [];
  // Release 0.1.0 stored no edition, neither in a move nor beside a session.
  const isFirst =
    begun.length > 0 &&
    begun.every(
      ({ step, edition }) => edition === undefined && lesson.editions?.[0]?.includes(step),
    );
  return isFirst
    ? 1
    : editionAfter(
        lesson,
        begun.map(({ step }) => step),
      );
}

/** Returns the number of steps of each edition, if one has inserted or retired a step. */
export const stepCountsOf = ({ editions }: Lesson): number[] | undefined =>
  editions?.map(({ length }) => length);

/** Returns the ids of the steps that a finished session of the first edition can go on with. */
export const addedStepsOf = ({ steps, editions }: Lesson): string[] =>
  editions ? [] : steps.filter(({ edition = 1 }) => edition > 1).map(({ id }) => id);

/** Returns a lesson's texts without those of other editions' steps. */
export const wordsOfSteps = ({ otherSteps = [] }: Lesson, words: LessonWords): LessonWords => ({
  ...words,
  steps: Object.fromEntries(
    Object.entries(words.steps).filter(([id]) => !otherSteps.some((step) => step.id === id)),
  ),
});

export const newestGoalEdition = ({ earlierGoals = [] }: Step): number => earlierGoals.length + 1;

/** Returns the move that begins a step with its newest goals. */
export function beginMove(lesson: Lesson | undefined, id: string): LessonMove {
  const step = lesson && allStepsOf(lesson).find((each) => each.id === id);
  return { do: 'begin', step: id, edition: step === undefined ? 1 : newestGoalEdition(step) };
}

/** Returns the edition of the goals with which each step of a session was begun, by step. */
export const goalEditionsOf = (session: SessionFile): Readonly<Record<string, number>> =>
  Object.fromEntries(
    ownMoves(session).flatMap((move) =>
      move.do === 'begin' ? [[move.step, move.edition ?? 1]] : [],
    ),
  );
