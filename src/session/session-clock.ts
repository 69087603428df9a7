/**
 * A session's moments count from the boot of its world, but what people did, they did to a world that
 * was open. When a later release opens it earlier or later, everything moves along.
 */
import { worldByName } from '../world/definition.ts';
import type { SavedBranch, SessionFile, SessionRecord, TimedMove } from './session-file.ts';
import type { TimedInput } from '../world/inputs/input.ts';

/** When worlds opened before sessions said so. */
const firstOpenAt = 120_000;

/** Says when the world of a session opens, if that is news. */
export const openingOf = (world: string): Pick<SessionFile, 'openAt'> =>
  openingAt(worldByName(world)?.openAt ?? firstOpenAt);

const openingAt = (openAt: number) => (openAt === firstOpenAt ? {} : { openAt });

/** The session as if it had been recorded in the world as it opens today. */
export function asOpenedNow(session: SessionFile): SessionFile {
  const now = worldByName(session.world)?.openAt;
  return now === undefined ? session : asOpenedAt(session, now);
}

/** @param openAt when its world opens now. */
export function asOpenedAt(session: SessionFile, openAt: number): SessionFile {
  const { openAt: then = firstOpenAt, ...rest } = session;
  const shift = openAt - then;
  if (shift === 0) return session;
  const { epoch, until, at, branches, lesson } = session;
  return {
    ...rest,
    ...openingAt(openAt),
    ...shiftedHistory(session, shift),
    // The clock on the wall shows what it showed.
    epoch: epoch - shift,
    until: until + shift,
    ...(at === undefined ? {} : { at: at + shift }),
    ...(branches === undefined
      ? {}
      : { branches: branches.map((one) => shiftedBranch(one, shift)) }),
    ...(lesson === undefined
      ? {}
      : { lesson: { ...lesson, moves: shiftedAll(lesson.moves, shift) } }),
  };
}

const shiftedAll = <T extends TimedInput | TimedMove>(all: readonly T[], shift: number): T[] =>
  all.map((timed) => ({ ...timed, at: timed.at + shift }));

function shiftedHistory({ inputs, record }: SessionFile | SavedBranch, shift: number) {
  return {
    inputs: shiftedAll(inputs, shift),
    ...(record === undefined ? {} : { record: shiftedRecord(record, shift) }),
  };
}

const shiftedBranch = (branch: SavedBranch, shift: number): SavedBranch => ({
  ...branch,
  ...shiftedHistory(branch, shift),
  forkedAt: branch.forkedAt + shift,
  until: branch.until + shift,
  ...(branch.moves === undefined ? {} : { moves: shiftedAll(branch.moves, shift) }),
});

const shiftedRecord = (record: SessionRecord, shift: number): SessionRecord => ({
  ...record,
  mark: { ...record.mark, at: record.mark.at + shift },
  failed: record.failed.map((at) => at + shift),
});
