/** Separates a learner's own work from the solution that built a working cluster for them. */
import type { Ms } from '../kernel/index.ts';
import type { TimedInput } from '../world/inputs/input.ts';
import type { LessonMove, RestoreMove, SessionFile } from './session-file.ts';
import type { TimelineEntry } from './timeline-entry.ts';

interface TimedRestore {
  readonly at: Ms;
  readonly move: RestoreMove;
}

export const isRestore = (entry: TimelineEntry): entry is TimedRestore =>
  'move' in entry && entry.move.do === 'restore';

/** Returns the move at which a branch's working cluster was ready, if it starts from one. */
export const restoreOf = (entries: readonly TimelineEntry[] = []): TimedRestore | undefined =>
  entries.findLast(isRestore);

/** Returns the learner's moves in order, including those made on earlier clusters. */
export function ownMoves({ lesson }: SessionFile): readonly LessonMove[] {
  const moves = lesson?.moves ?? [];
  const later = moves.slice(moves.findLastIndex(isRestore) + 1).map(({ move }) => move);
  return [...(restoreOf(moves)?.move.moves ?? []), ...later];
}

export const hasGivenUp = (session: SessionFile): boolean =>
  ownMoves(session).some((move) => move.do === 'give-up');

/** Returns the inputs of a session and its earlier attempts, without those of a working cluster. */
export function ownInputs({ inputs, lesson }: SessionFile): readonly TimedInput[] {
  const restore = restoreOf(lesson?.moves);
  if (restore === undefined) return inputs;
  const { attempts = [] } = restore.move;
  return [...attempts.flatMap(ownInputs), ...inputs.filter(({ at }) => at > restore.at)];
}
