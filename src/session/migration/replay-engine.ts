/** The parts of the worker's engine that a migration uses. */
import type { Machine } from '../../host/index.ts';
import type { Ms, RecordedChoices, TraceEntry } from '../../kernel/index.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import type { World, WorldDefinition } from '../../world/index.ts';
import type { TimelineEntry } from '../timeline-entry.ts';
import type { CommandOutcomes } from './command-outcomes.ts';
import type { TypedWord } from './typed-words.ts';
import type { UsersFile } from '../../host/files/users-files.ts';
import type { FileDigest } from '../../host/runtime/exec-files.ts';
import type { SystemEdits } from './system-edits.ts';

export interface RemoteFiles {
  readonly usersFiles?: readonly UsersFile[];
  readonly execFiles?: readonly FileDigest[];
}

/** The state of a world that a session's saved state is taken from. */
export interface ObservedWorld {
  readonly definition: WorldDefinition;
  readonly epoch: number;
  readonly machines: ReadonlyMap<string, Machine>;
  /** The user's files on the machines that other threads run, as of the last fingerprint. */
  readonly remoteFiles?: ReadonlyMap<string, RemoteFiles>;
  readonly observer: { readonly cluster: ClusterState };
  readonly outcomes: CommandOutcomes;
  readonly edits: SystemEdits;
}

/** A whole world in this thread, whose future inputs can be replaced. */
export interface ReplayEngine extends ObservedWorld {
  readonly world: World;
  readonly now: Ms;
  onEntry: ((entry: TraceEntry) => void) | undefined;
  setInputs(inputs: readonly TimelineEntry[]): void;
}

/** Creates and advances the engines of one history. */
export interface ReplayDriver<Engine extends ReplayEngine> {
  readonly inputs: readonly TimelineEntry[];
  /** The history's earlier revision, and its choices if it had been migrated before. */
  readonly book: RecordedChoices | undefined;
  /** Returns a new engine at time 0 that makes the given random choices. */
  open(book: RecordedChoices | undefined): Engine;
  /** Advances by one slice. Returns true once `until` is reached. */
  advance(engine: Engine, until: Ms): boolean;
}

export interface ReplayedHistory<Engine> {
  /** An engine that has run to the end. */
  readonly engine: Engine;
  /** The inputs, adapted to the uids and versions of this replay. */
  readonly inputs: readonly TimelineEntry[];
  /** The other release's choices; undefined if this release makes the same ones. */
  readonly book: RecordedChoices | undefined;
  /** Whether the replay reached the recorded hash. */
  readonly isUnchanged: boolean;
  /** Typed names that could not be assigned to any object. */
  readonly unassigned: readonly TypedWord[];
}

/** Advances an engine to `until`, and yields the time reached after each slice. */
export function* goTo<Engine extends ReplayEngine>(
  driver: ReplayDriver<Engine>,
  engine: Engine,
  until: Ms,
): Generator<Ms, void> {
  // The last slice yields too. Otherwise many short advances would block the thread together.
  for (let hasArrived = false; !hasArrived; yield engine.now) {
    hasArrived = driver.advance(engine, Math.max(until, engine.now));
  }
}
