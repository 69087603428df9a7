/** The workers that can take nodes over, and how a running world is handed to them. */
import { type Ms, assert } from '../../kernel/index.ts';
import { placement } from './lockstep-coordinator.ts';
import { type InlineEngine, unlimited } from '../engine.ts';
import type { ShardHandle } from './lockstep-protocol.ts';
import { ParallelEngine } from './parallel-engine.ts';
import type { DirectorEnvironment } from '../director-environment.ts';
import { type TimelineEntry, inputsOf } from '../playback/timeline-entry.ts';

/** Starts a worker for a shard. */
export type StartShard = () => Promise<ShardHandle>;

/** What a handover asks of whoever plays meanwhile. */
export interface HandoverContext {
  /** Whether it is still wanted: the same engine is played. */
  isWanted(): boolean;
  /** The world stands still from now on, until the handover is over. */
  hold(): void;
  /** Real ms. */
  now(): number;
  readonly inputs: () => readonly TimelineEntry[];
}

/** Shards that are this little behind, in real ms, can be waited for. */
const shortMs = 80;
/** How often they try to come that close. */
const mostTries = 6;

/**
 * One core is left to the director and one to the page. Where there are no more, a world in one
 * thread plays faster, and the page's frames come in time.
 */
const shardsFor = (cores: number): number => Math.min(3, Math.max(0, cores - 2));

export class ShardWorkers {
  private readonly start: StartShard | undefined;
  private readonly most: number;
  private handles: ShardHandle[] = [];
  /** Why workers cannot be had here: then everything stays in one thread. */
  trouble: unknown;

  /** @param most shards. */
  constructor(most: number, start: StartShard | undefined) {
    this.start = start;
    this.most = start === undefined ? 0 : most;
  }

  /** How many shards a world with so many workers gets; 0: it stays in one thread. */
  sizeFor(workers: number): number {
    return this.trouble !== undefined ? 0 : Math.min(this.most, workers);
  }

  /** Ends all workers: what one has thrown may have left them in any state. */
  dismiss(): void {
    for (const handle of this.handles.splice(0)) handle.stop();
  }

  /**
   * Lets the shards play the past, which goes on meanwhile, until they have come as far as the
   * engine; then each keeps its machines. Undefined when it is not wanted any more, or when
   * workers cannot be had here: then they are not asked again.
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
        Promise.all(handles.map((handle) => handle.replay(pastOf(engine, context, until), until)));
      for (let i = 0; i < mostTries; i++) {
        const began = context.now();
        await catchUp(engine.now);
        if (!context.isWanted()) return undefined;
        if (context.now() - began < shortMs) break;
      }
      context.hold();
      // All of this moment, or none of it.
      while (!engine.advance(engine.now, unlimited));
      await catchUp(engine.now);
      if (!context.isWanted()) return undefined;
      const homes = placement(machines, size + 1);
      const opened = await Promise.all(
        handles.map(async (handle, i) => {
          const mine = machines.filter((_, site) => homes[site] === i + 1);
          return { handle, ...(await handle.narrow(mine.map(({ name }) => name))) };
        }),
      );
      if (!context.isWanted()) return undefined;
      for (const { nextAt } of opened) {
        assert(nextAt > engine.now, 'a shard has come as far as the world, not to', nextAt);
      }
      return new ParallelEngine(engine, context.inputs(), opened, homes);
    } catch (error) {
      this.trouble = error;
      this.dismiss();
      return undefined;
    }
  }
}

function pastOf(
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

/** For one world: workers may be had for the next one, whatever became of these. */
export const shardWorkersFor = ({ cores, startShard }: DirectorEnvironment): ShardWorkers =>
  new ShardWorkers(shardsFor(cores), startShard);
