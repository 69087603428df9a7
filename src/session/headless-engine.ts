/**
 * Plays a history that nobody watches. Of the trace it keeps only what a session's saved state needs: the
 * cluster's objects, and which commands failed. It makes no views, narration or diagrams.
 */
import type { Machine } from '../host/index.ts';
import type { Ms, TraceEntry } from '../kernel/index.ts';
import { ClusterState } from '../trace/cluster-state.ts';
import type { WorldDefinition } from '../world/definition.ts';
import { World, type WorldOptions } from '../world/world.ts';
import { CommandOutcomes } from './migration/command-outcomes.ts';
import type { ReplayEngine } from './migration/replay-engine.ts';
import { SystemEdits } from './migration/system-edits.ts';
import { isMove, type TimelineEntry } from './timeline-entry.ts';

export interface HeadlessOptions extends WorldOptions {
  readonly inputs: readonly TimelineEntry[];
}

export class HeadlessEngine implements ReplayEngine {
  readonly world: World;
  readonly epoch: number;
  readonly observer = { cluster: new ClusterState() };
  readonly outcomes = new CommandOutcomes();
  readonly edits: SystemEdits;
  onEntry: ((entry: TraceEntry) => void) | undefined;
  private inputs: readonly TimelineEntry[];
  private enteredCount = 0;

  constructor({ inputs, sink, ...options }: HeadlessOptions) {
    this.epoch = options.epoch;
    this.inputs = inputs;
    this.edits = new SystemEdits(options.definition);
    this.world = new World({
      ...options,
      logsTransitions: false,
      sink: (entry) => {
        this.observer.cluster.apply(entry);
        this.outcomes.handleEntry(entry);
        this.edits.handleEntry(entry);
        sink?.(entry);
        this.onEntry?.(entry);
      },
    });
  }

  get definition(): WorldDefinition {
    return this.world.definition;
  }
  get machines(): ReadonlyMap<string, Machine> {
    return this.world.machines;
  }
  get now(): Ms {
    return this.world.now;
  }

  /** Replaces the list of inputs. Those up to now must be unchanged. */
  setInputs(inputs: readonly TimelineEntry[]): void {
    this.inputs = inputs;
  }

  /** Runs up to and including a time. Returns true, since it never stops earlier. */
  advance(until: Ms): true {
    for (; ; this.enteredCount++) {
      const next = this.inputs[this.enteredCount];
      if (next === undefined || next.at > until) break;
      if (!isMove(next)) this.world.enter(next);
    }
    this.world.runUntil(until);
    return true;
  }
}
