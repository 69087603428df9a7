/** Restores what a replay lacks at the time of a saved state, before any later input runs. */
import { type Ms, minute, timeResolution } from '../../kernel/index.ts';
import type { SessionDifference } from '../../lib/session-difference.ts';
import type { SavedState } from '../session-file.ts';
import { inputsOf, mergeEntries, movesOf, nextInputTime } from '../timeline-entry.ts';
import { compareStates, type StateDifference } from './compare-states.ts';
import { type Observation, replayAndObserve } from './observed-replay.ts';
import type { ReplayDriver, ReplayedHistory, ReplayEngine } from './replay-engine.ts';
import { restoreInputs } from './restore-inputs.ts';
import type { UsersState } from './saved-state.ts';
import { nameOf } from './recorded-object.ts';

/** The simulated time that restored objects get to appear. */
const restoreTimeoutMs: Ms = 2 * minute;

export interface RestoredHistory<Engine> extends ReplayedHistory<Engine> {
  /** The report that replaces each difference that is gone. */
  readonly reports: ReadonlyMap<StateDifference, SessionDifference>;
  /** The replay once the restored objects have had their time. */
  readonly after: Observation;
}

/** Matches a key or a certificate, also in base64, and a ServiceAccount token. */
const credential = /-----BEGIN |LS0tLS1CRUdJTi|\beyJ[\w-]{10,200}\.eyJ/;

/**
 * Whether the saved state's version may replace a replay's. Nothing is deleted, and the replay keeps its
 * credentials, because its programs and certificate authorities accept only those.
 */
export function isRestorable({ what, object }: StateDifference, replayed: UsersState): boolean {
  if (what === 'file') return !credential.test(replayed.files[object] ?? '');
  if (what !== 'changed') return what === 'missing';
  const found = replayed.objects.find((each) => nameOf(each) === object);
  return found?.kind !== 'Secret' && !credential.test(JSON.stringify(found));
}

/**
 * Replays a history with inputs at the saved state's time that undo some differences. Returns undefined if they
 * undo none, or would still be running at the user's next input.
 */
export function* restoreState<Engine extends ReplayEngine>(
  driver: ReplayDriver<Engine>,
  savedState: SavedState,
  lost: readonly StateDifference[],
): Generator<Ms, RestoredHistory<Engine> | undefined> {
  const { mark: fingerprint, end } = savedState;
  const own = inputsOf(driver.inputs);
  const next = own.find(({ at, input }) => at > fingerprint.at && input.type !== 'resize');
  const at = nextInputTime(fingerprint.at);
  const deadline = Math.min(at + restoreTimeoutMs, (next?.at ?? Infinity) - timeResolution);
  if (end === undefined || lost.length === 0 || deadline < at) return undefined;

  const names = new Set(lost.map(({ object }) => object));
  const added = restoreInputs({
    ...end,
    objects: end.objects.filter((object) => names.has(nameOf(object))),
    files: Object.fromEntries(Object.entries(end.files).filter(([path]) => names.has(path))),
  });
  const inputs = mergeEntries(
    [...own, ...added.map((input) => ({ at, input }))],
    movesOf(driver.inputs),
  );
  const [replayed, [after]] = yield* replayAndObserve({ ...driver, inputs }, savedState, [
    deadline,
  ]);
  if (after.commands.some(({ input, isRunning }) => isRunning && added.includes(input)))
    return undefined;

  const left = new Set(compareStates(end, after).map(({ what, object }) => `${what} ${object}`));
  const reports = new Map<StateDifference, SessionDifference>();
  for (const difference of lost) {
    const { what, object } = difference;
    if (!left.has(`${what} ${object}`))
      reports.set(difference, { what: what === 'missing' ? 'restored' : 'reverted', object });
  }
  return reports.size === 0 ? undefined : { ...replayed, reports, after };
}
