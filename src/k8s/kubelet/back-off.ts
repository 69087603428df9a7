/** Growing delays for container restarts and image pulls. All times are in ms. */
import { timing } from './config.ts';

/** The latest of a series of failures. */
interface Streak {
  readonly length: number;
  readonly recordedAt: number;
  /** The time to wait before the next try. */
  readonly delay: number;
  readonly error: string;
}

export class BackOff {
  private readonly streaks = new Map<string, Streak>();
  private readonly maxDelay: number;

  constructor(maxDelay: number = timing.maxContainerBackOff) {
    this.maxDelay = maxDelay;
  }

  /** Returns the streak that a failure at `time` continues. A long quiet time ends a streak. */
  streakAt(key: string, time: number): Streak | undefined {
    const streak = this.streaks.get(key);
    return streak && time - streak.recordedAt <= timing.backOffReset ? streak : undefined;
  }

  record(
    key: string,
    failure: { readonly at: number; readonly error?: string },
    now: number,
  ): void {
    const earlier = this.streakAt(key, failure.at)?.length ?? 0;
    this.streaks.set(key, {
      length: earlier + 1,
      recordedAt: now,
      delay: Math.min(this.maxDelay, timing.backOffPeriod * 2 ** earlier),
      error: failure.error ?? '',
    });
  }

  /** Removes the entries whose key starts with `prefix`, such as a Pod's UID. */
  drop(prefix: string): void {
    for (const key of this.streaks.keys()) if (key.startsWith(prefix)) this.streaks.delete(key);
  }
}
