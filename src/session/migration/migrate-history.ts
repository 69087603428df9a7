/**
 * Opens a history that another release saved: replays it, compares it with its saved state at that state's
 * own time, and restores there what was lost. So a saved state never overrules a later input.
 */
import type { Pod } from '../../api/types.gen.ts';
import type { Ms, RecordedChoices } from '../../kernel/index.ts';
import { revisionOf } from '../../lib/corrections.ts';
import type { SessionDifference, WorkloadDifference } from '../../lib/session-difference.ts';
import type { SavedState } from '../session-file.ts';
import { revisionOfSavedState } from '../session-revision.ts';
import { inputsOf, type TimelineEntry } from '../timeline-entry.ts';
import { compareCommands } from './compare-commands.ts';
import { compareStates, type StateDifference } from './compare-states.ts';
import { dependsOnHistory } from './depends-on-history.ts';
import { guessedDifferences, guessesFor } from './guessed-differences.ts';
import { type Observation, replayAndObserve } from './observed-replay.ts';
import type { ReplayDriver, ReplayedHistory, ReplayEngine } from './replay-engine.ts';
import { replayHistory } from './replay-history.ts';
import { isRestorable, restoreState } from './restore-state.ts';
import { compareDigests } from './work-digests.ts';
import { compareWorkloads, missingWorkloads } from './workloads.ts';

/** A running command may be this much further in a replay than it was when it was recorded. */
const maxLeadMs: Ms = 30_000;

export interface MigratedHistory<Engine> extends ReplayedHistory<Engine> {
  readonly differences: readonly SessionDifference[];
  /** Whether inputs were added, to restore objects or files. */
  readonly isRestored: boolean;
}

interface SavedHistory {
  readonly inputs: readonly TimelineEntry[];
  readonly record?: SavedState | undefined;
  readonly book?: RecordedChoices | undefined;
}

/** Whether a history must be replayed to find out how it differs in this release. */
export const mayDiffer = ({ inputs, record: savedState, book }: SavedHistory): boolean =>
  savedState !== undefined ||
  inputsOf(inputs).some(dependsOnHistory) ||
  guessesFor(inputs, revisionOf(book)).length > 0;

/** Returns the time up to which a migration replays. */
export const endOfHistory = (inputs: readonly TimelineEntry[], savedState?: SavedState): Ms =>
  Math.max(inputs.at(-1)?.at ?? 0, savedState?.mark.at ?? 0);

/** Migrates a history. Each `next` advances by one slice, and yields the time reached. */
export function* migrateHistory<Engine extends ReplayEngine>(
  driver: ReplayDriver<Engine>,
  savedState: SavedState | undefined,
): Generator<Ms, MigratedHistory<Engine>> {
  if (savedState === undefined) {
    const replayed = yield* replayHistory(driver, endOfHistory(driver.inputs));
    return { ...replayed, differences: unrecordedDifferences(replayed), isRestored: false };
  }
  const { at } = savedState.mark;
  const [replayed, [earlier, atSave]] = yield* replayAndObserve(driver, savedState, [
    at - maxLeadMs,
    at,
  ]);
  if (replayed.isUnchanged) return { ...replayed, differences: [], isRestored: false };

  // This release may create more objects by itself, for example as part of an add-on.
  const typed = wordsIn(driver.inputs);
  const states = savedState.end
    ? compareStates(savedState.end, atSave, ({ metadata }) => !typed.has(metadata.name))
    : [];
  const isBusy =
    savedState.running !== undefined || atSave.commands.some(({ isRunning }) => isRunning);
  const settled = isBusy ? withoutRecent(states, earlier, atSave) : states;
  const lost = settled.filter((each) => isRestorable(each, atSave));
  const restored = yield* restoreState(driver, savedState, lost);
  const history = restored ?? replayed;
  const found = [
    ...states.map((each) => restored?.reports.get(each) ?? each),
    ...(savedState.end?.leftOut
      ? [{ ...savedState.end.leftOut, what: 'unrecorded' } as const]
      : []),
    ...(yield* unrestorableDifferences(driver, savedState, atSave, states)),
    ...unrecordedDifferences(history, savedState),
  ];
  const workloads = lostWorkloads(savedState, atSave, restored?.after).filter(
    ({ object }) => !found.some((each) => explains(each, object)),
  );
  const differences = [...workloads, ...found];
  return { ...history, differences, isRestored: restored !== undefined };
}

/**
 * Compares the commands, and the work of which a saved state has no copy. A replay may be a little late, so
 * what seems to be lacking is looked for again after `maxLeadMs`.
 * @param known the objects that differ. They explain the absence of their Pods.
 */
function* unrestorableDifferences<Engine extends ReplayEngine>(
  driver: ReplayDriver<Engine>,
  savedState: SavedState,
  atSave: Observation,
  known: readonly StateDifference[],
): Generator<Ms, SessionDifference[]> {
  const lackingIn = ({ digests, workloads }: Observation): StateDifference[] => [
    ...compareDigests(savedState.end?.digests, digests),
    ...missingWorkloads(savedState, workloads),
  ];
  const lacking = lackingIn(atSave).filter(
    ({ object }) => !known.some((each) => explains(each, object)),
  );
  const commands = compareCommands(savedState, atSave.commands);
  if (lacking.length === 0 && !commands.some(({ what }) => what === 'unfinished')) return commands;
  const { at } = savedState.mark;
  const inputs = driver.inputs.filter((entry) => entry.at <= at);
  const [, [later]] = yield* replayAndObserve({ ...driver, inputs }, savedState, [at + maxLeadMs]);
  const left = new Set(lackingIn(later).map(({ object }) => object));
  return [
    ...lacking.filter(({ object }) => left.has(object)),
    ...compareCommands(savedState, later.commands),
  ];
}

/** Returns the workloads that differ at the saved state's time, unless restoring has started them again. */
function lostWorkloads(
  savedState: SavedState,
  atSave: Observation,
  after = atSave,
): WorkloadDifference[] {
  const left = new Set(
    compareWorkloads(savedState, after.workloads, after.choices).map(({ object }) => object),
  );
  return compareWorkloads(savedState, atSave.workloads, atSave.choices).filter(({ object }) =>
    left.has(object),
  );
}

/** Whether a difference names a workload, or is the absence of its owner. */
function explains(difference: SessionDifference, workload: string): boolean {
  const object = 'object' in difference ? difference.object : undefined;
  if (object === undefined || difference.what !== 'missing') return object === workload;
  const stem = `Pod ${object.split(' ')[1]}`;
  // A group's name has a star for each random part.
  return object === workload || workload.startsWith(`${stem}-`) || workload.startsWith(`${stem}*`);
}

/** Leaves out what has just changed in the replay, because that may be a running command's work. */
function withoutRecent(
  differences: readonly StateDifference[],
  earlier: Observation,
  now: Observation,
): StateDifference[] {
  const changes = [...compareStates(earlier, now), ...compareStates(now, earlier)];
  const recent = new Set(changes.map(({ object }) => object));
  return differences.filter(({ object }) => !recent.has(object));
}

/** Returns the differences that can be found where no saved state says what happened. */
function unrecordedDifferences(
  { engine, inputs, book, unassigned }: ReplayedHistory<ReplayEngine>,
  savedState?: SavedState,
): SessionDifference[] {
  const guesses = guessesFor(
    inputs,
    savedState ? revisionOfSavedState(savedState) : revisionOf(book),
  );
  return [
    ...unassigned
      .filter(({ at }) => at > (savedState?.mark.at ?? 0))
      .map(({ word }) => ({ what: 'unassigned', word }) as const),
    ...guessedDifferences(guesses, [...engine.observer.cluster.of<Pod>('Pod').values()]),
  ];
}

/** Returns the words of all commands and saved files. */
const wordsIn = (inputs: readonly TimelineEntry[]): ReadonlySet<string> =>
  new Set(
    inputsOf(inputs).flatMap(({ input }) =>
      JSON.stringify(input).split(/\\[nt]|[^\w.:-]|:(?![\w])/),
    ),
  );
