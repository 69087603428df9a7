/**
 * Editions keep old results valid. A later edition of a lesson adds steps at the end. A later edition
 * of a step's goals judges only the attempts that begin with it.
 */
import type { SessionFile } from '../../session/session-file.ts';
import type { Lesson, LessonMove, Step } from '../lesson.ts';
import { ownMoves } from '../../session/own-work.ts';

export const editionOf = ({ steps }: Lesson): number =>
  Math.max(1, ...steps.map(({ edition = 1 }) => edition));

/** Returns the ids of the steps that a lesson had in an edition. */
export const stepsOfEdition = ({ steps }: Lesson, edition: number): string[] =>
  steps.filter((step) => (step.edition ?? 1) <= edition).map(({ id }) => id);

export const newestGoalEdition = ({ earlierGoals = [] }: Step): number => earlierGoals.length + 1;

/** Returns the move that begins a step with its newest goals. */
export function beginMove(lesson: Lesson | undefined, id: string): LessonMove {
  const step = lesson?.steps.find((each) => each.id === id);
  return { do: 'begin', step: id, edition: step === undefined ? 1 : newestGoalEdition(step) };
}

/** Returns the edition of the goals with which each step of a session was begun, by step. */
export const goalEditionsOf = (session: SessionFile): Readonly<Record<string, number>> =>
  Object.fromEntries(
    ownMoves(session).flatMap((move) =>
      move.do === 'begin' ? [[move.step, move.edition ?? 1]] : [],
    ),
  );
