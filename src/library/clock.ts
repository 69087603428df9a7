/** Lets simulated time pass without blocking the caller's timers and connections. */
import { performance } from 'node:perf_hooks';
import { setImmediate, setTimeout } from 'node:timers/promises';
import type { PacedWorld } from '../cli/paced-world.ts';
import { type Ms, roundTime } from '../kernel/index.ts';
import { exceededLimit, maxPlayedMs, maxYears } from '../session/session-limits.ts';
import type { World } from '../world/index.ts';

/** Simulated ms between checks of a condition. */
const sliceMs = 5;
/** The real ms that the world may run at a time. */
const budgetMs = 20;
/** Real ms between checks of a condition in a served world. */
const pollMs = 4;

export class Clock {
  /** Runs the world while it is served. */
  paced: PacedWorld | undefined;
  private readonly world: World;

  constructor(world: World) {
    this.world = world;
  }

  async advance(ms: Ms): Promise<void> {
    const until = this.world.now + roundTime(ms);
    if (until > maxPlayedMs)
      throw new RangeError(
        `cannot advance by ${ms} ms: ${exceededLimit(maxYears, 'years').detail}`,
      );
    await this.runAtFullSpeed(until, () => false);
  }

  /** Waits for at most `ms`. A served world keeps its speed, so that real clients can react in time. */
  async waitFor(isDone: () => boolean, ms: Ms): Promise<void> {
    const until = Math.min(this.world.now + roundTime(ms), maxPlayedMs);
    if (!this.paced?.speed) return await this.runAtFullSpeed(until, isDone);
    while (!isDone() && this.world.now < until) await setTimeout(pollMs);
  }

  private async runAtFullSpeed(until: Ms, isDone: () => boolean): Promise<void> {
    const { world } = this;
    const continues = (): boolean => !isDone() && world.now < until;
    while (continues()) {
      const pauseAt = performance.now() + budgetMs;
      while (continues() && performance.now() < pauseAt)
        world.runUntil(Math.min(until, world.now + sliceMs));
      this.paced?.setAnchor();
      await setImmediate();
    }
  }
}
