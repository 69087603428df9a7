/** The parts of the worker's engine that a migration uses. */
import type { Machine } from '../../host/index.ts';
import type { Ms, RecordedChoices, TraceEntry } from '../../kernel/index.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import type { World, WorldDefinition } from '../../world/without-kubectl.ts';
import type { TimelineEntry } from '../timeline-entry.ts';
import type { CommandOutcomes } from './command-outcomes.ts';

/** The state of a world that a session's record is taken from. */
export interface ObservedWorld {
  readonly definition: WorldDefinition;
  readonly epoch: number;
  readonly machines: ReadonlyMap<string, Machine>;
  readonly observer: { readonly cluster: ClusterState };
  readonly outcomes: CommandOutcomes;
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
  /** The random choices of the first run, if they were recorded. */
  readonly book: RecordedChoices | undefined;
  /** Returns a new engine at time 0 that makes the given random choices. */
  open(book: RecordedChoices | undefined): Engine;
  /** Advances by one slice. Returns true once `until` is reached. */
  advance(engine: Engine, until: Ms): boolean;
}
