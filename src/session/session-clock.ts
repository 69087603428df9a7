/**
 * A session's times count from its world's boot, but the user acted after the world opened. If a
 * later release opens the world earlier or later, all times are shifted with it.
 */
import { worldByName } from '../world/definition.ts';
import type { SavedBranch, SessionFile, SavedState, TimedMove } from './session-file.ts';
import type { TimedInput } from '../world/inputs/input.ts';

/** The opening time of sessions without `openAt`. */
const defaultOpenAt = 120_000;

/** Returns a session's `openAt` field, which is omitted if it has the default value. */
export const openingOf = (world: string): Pick<SessionFile, 'openAt'> =>
  openingAt(worldByName(world)?.openAt ?? defaultOpenAt);

const openingAt = (openAt: number) => (openAt === defaultOpenAt ? {} : { openAt });

/** Returns a session shifted to the time at which its world opens in this release. */
export function shiftToCurrentOpening(session: SessionFile): SessionFile {
  const now = worldByName(session.world)?.openAt;
  return now === undefined ? session : shiftToOpening(session, now);
}

/** Returns a session shifted to a new opening time. */
export function shiftToOpening(session: SessionFile, openAt: number): SessionFile {
  const { openAt: then = defaultOpenAt, ...rest } = session;
  const shift = openAt - then;
  if (shift === 0) return session;
  const { epoch, until, at, branches, lesson } = session;
  return {
    ...rest,
    ...openingAt(openAt),
    ...shiftedHistory(session, shift),
    // Keep the wall-clock times unchanged.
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

function shiftedHistory({ inputs, record: savedState }: SessionFile | SavedBranch, shift: number) {
  return {
    inputs: shiftedAll(inputs, shift),
    ...(savedState === undefined ? {} : { record: shiftedSavedState(savedState, shift) }),
  };
}

const shiftedBranch = (branch: SavedBranch, shift: number): SavedBranch => ({
  ...branch,
  ...shiftedHistory(branch, shift),
  forkedAt: branch.forkedAt + shift,
  until: branch.until + shift,
  ...(branch.moves === undefined ? {} : { moves: shiftedAll(branch.moves, shift) }),
});

const shiftedSavedState = (savedState: SavedState, shift: number): SavedState => ({
  ...savedState,
  mark: { ...savedState.mark, at: savedState.mark.at + shift },
  failed: savedState.failed.map((at) => at + shift),
  ...(savedState.running && { running: savedState.running.map((at) => at + shift) }),
});
