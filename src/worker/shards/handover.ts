/** Hands the nodes over to shard workers once playback is steady and not fast. */
import type { ShardWorkers, HandoverContext } from './shard-workers.ts';
import type { InlineEngine } from '../engine.ts';
import type { ParallelEngine } from './parallel-engine.ts';
import type { Pace } from '../protocol.ts';

/** Real ms of steady playback, at `maxSteadyPace` or slower, before a handover is worthwhile. */
const steadyMs = 1_000;
const maxSteadyPace = 10;

export const isSteadyPace = (pace: Pace): boolean => pace === 'explain' || pace <= maxSteadyPace;
/** Whether a pace is so fast that messaging between threads costs more than it saves. */
export const isSingleThreadPace = (pace: Pace): boolean =>
  pace !== 'explain' && pace > 5 * maxSteadyPace;

export class Handover {
  /** Whether playback is paused for the last steps of a handover. */
  isHolding = false;
  private isInProgress = false;
  private steady = 0;

  /**
   * Starts a handover if it is due.
   * @param engine the playing engine; undefined if not steady.
   */
  async consider(
    passedMs: number,
    shardWorkers: ShardWorkers,
    engine: InlineEngine | undefined,
    context: Omit<HandoverContext, 'hold'>,
  ): Promise<ParallelEngine | undefined> {
    this.steady = engine === undefined ? 0 : this.steady + passedMs;
    if (engine === undefined || this.isInProgress || this.steady < steadyMs) return undefined;
    this.steady = 0;
    const workers = engine.definition.machines.filter(({ role }) => role === 'worker');
    if (shardWorkers.sizeFor(workers.length) === 0) return undefined;
    this.isInProgress = true;
    const hold = () => {
      this.isHolding = true;
    };
    const taken = await shardWorkers.takeOver(engine, { ...context, hold });
    this.isInProgress = false;
    this.isHolding = false;
    return taken;
  }
}
