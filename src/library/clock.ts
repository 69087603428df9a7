/** Lets simulated time pass without blocking the caller's timers and connections. */
import { performance } from 'node:perf_hooks';
import { setImmediate, setTimeout } from 'node:timers/promises';
import type { PacedWorld } from '../cli/paced-world.ts';
import { type Ms, roundTime } from '../kernel/index.ts';
import { exceededLimit, maxPlayedMs, maxYears } from '../session/session-limits.ts';
import type { World } from '../world/index.ts';
import type { Work } from '../lib/work.ts';
import { waitUntil } from '../session/scripted-user.ts';
import { finishAsync } from '../cli/finish-async.ts';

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
    if (!this.paced?.speed) await this.runAtFullSpeed(until, isDone);
    else
      await this.drive(until, isDone, function* () {
        yield setTimeout(pollMs);
      });
  }

  private async runAtFullSpeed(until: Ms, isDone: () => boolean): Promise<void> {
    const { world } = this;
    const pause = async (): Promise<void> => {
      this.paced?.setAnchor();
      await setImmediate();
    };
    let pauseAt = performance.now() + budgetMs;
    await this.drive(until, isDone, function* (ms) {
      world.runUntil(world.now + ms);
      if (performance.now() < pauseAt) return;
      yield pause();
      pauseAt = performance.now() + budgetMs;
    });
    await pause();
  }

  private async drive(until: Ms, isDone: () => boolean, advance: (ms: Ms) => Work): Promise<void> {
    const { world } = this;
    const time = { now: () => world.now, advance, pollMs: sliceMs };
    await finishAsync(waitUntil(time, isDone, until - world.now));
  }
}
