/** The pool of shard workers, and the handover of a running world's nodes to them. */
import { type Ms, assert } from '../../kernel/index.ts';
import { assignShards } from './lockstep-coordinator.ts';
import { type InlineEngine, unlimited } from '../engine.ts';
import type { ShardHandle } from './lockstep-protocol.ts';
import { ParallelEngine } from './parallel-engine.ts';
import type { DirectorEnvironment } from '../director-environment.ts';
import { type TimelineEntry, inputsOf } from '../../session/timeline-entry.ts';

/** Starts a worker for a shard. */
export type StartShard = () => Promise<ShardHandle>;

/** The director's callbacks for a handover. */
export interface HandoverContext {
  /** Whether the handover is still wanted, because the same engine is still playing. */
  isWanted(): boolean;
  /** Pauses the world until the handover is over. */
  hold(): void;
  /** Real ms. */
  now(): number;
  readonly inputs: () => readonly TimelineEntry[];
}

/** The world can be paused for shards that catch up within this many real ms. */
const shortMs = 80;
/** The maximum number of attempts to catch up that closely. */
const maxTries = 6;

/**
 * Leaves one core to the director and one to the page. Without further cores, a single thread is
 * faster and the page's frames stay on time.
 */
const shardsFor = (cores: number): number => Math.min(3, Math.max(0, cores - 2));

export class ShardWorkers {
  private readonly start: StartShard | undefined;
  private readonly most: number;
  private handles: ShardHandle[] = [];
  /** The error from starting workers, if any. Everything then stays in one thread. */
  startError: unknown;

  /** @param most the maximum number of shards. */
  constructor(most: number, start: StartShard | undefined) {
    this.start = start;
    this.most = start === undefined ? 0 : most;
  }

  /** Returns the number of shards for a world with this many worker nodes; 0 means one thread. */
  sizeFor(workers: number): number {
    return this.startError !== undefined ? 0 : Math.min(this.most, workers);
  }

  /** Terminates all workers. After an error their state is unknown. */
  terminate(): void {
    for (const handle of this.handles.splice(0)) handle.stop();
  }

  /**
   * Has the shards replay the session, while it keeps playing, until they catch up with the engine;
   * then each keeps only its own machines. Returns undefined if cancelled, or if workers are
   * unavailable, in which case it is not tried again.
   */
  async takeOver(
    engine: InlineEngine,
    context: HandoverContext,
  ): Promise<ParallelEngine | undefined> {
    const { machines } = engine.definition;
    const size = this.sizeFor(machines.filter(({ role }) => role === 'worker').length);
    try {
      while (this.handles.length < size && this.start !== undefined) {
        this.handles.push(await this.start());
      }
      const handles = this.handles.slice(0, size);
      const catchUp = (until: Ms) =>
        Promise.all(
          handles.map((handle) => handle.replay(sessionOf(engine, context, until), until)),
        );
      for (let i = 0; i < maxTries; i++) {
        const began = context.now();
        await catchUp(engine.now);
        if (!context.isWanted()) return undefined;
        if (context.now() - began < shortMs) break;
      }
      context.hold();
      // Finish all events at the current time.
      while (!engine.advance(engine.now, unlimited));
      await catchUp(engine.now);
      if (!context.isWanted()) return undefined;
      const shardOfSite = assignShards(machines, size + 1);
      const opened = await Promise.all(
        handles.map(async (handle, i) => {
          const mine = machines.filter((_, site) => shardOfSite[site] === i + 1);
          return { handle, ...(await handle.narrow(mine.map(({ name }) => name))) };
        }),
      );
      if (!context.isWanted()) return undefined;
      for (const { nextAt } of opened) {
        assert(
          nextAt > engine.now,
          'a shard must have caught up, but its next event is at',
          nextAt,
        );
      }
      return new ParallelEngine(engine, context.inputs(), opened, shardOfSite);
    } catch (error) {
      this.startError = error;
      this.terminate();
      return undefined;
    }
  }
}

function sessionOf(
  { definition, epoch, seed, world }: InlineEngine,
  { inputs }: HandoverContext,
  until: Ms,
) {
  const given = inputsOf(inputs()).filter(({ at }) => at <= until);
  return {
    world: definition.name,
    seed,
    epoch,
    inputs: given,
    book: world.plan.book,
    watch: world.watched,
  };
}

/** Creates a new pool for each world, so that an earlier failure does not disable workers. */
export const shardWorkersFor = ({ cores, startShard }: DirectorEnvironment): ShardWorkers =>
  new ShardWorkers(shardsFor(cores), startShard);
