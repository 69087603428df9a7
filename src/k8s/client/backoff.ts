import type { SeededRandom } from '../../kernel/index.ts';

/** Exponential backoff with jitter, like client-go's wait.Backoff. All times are in ms. */
export interface BackoffRule {
  readonly firstMs: number;
  readonly maxMs: number;
  readonly factor: number;
  /** A random amount of up to this multiple of the duration is added. */
  readonly jitter: number;
  /** The backoff resets after this long without a failure. */
  readonly resetMs: number;
}

/** The reflector's backoff (client-go/tools/cache/reflector.go, defaultBackoff…). */
export const reflectorBackoff: BackoffRule = {
  firstMs: 800,
  maxMs: 30_000,
  factor: 2,
  jitter: 1,
  resetMs: 120_000,
};

/** Growing delays between attempts. */
export class Backoff {
  private readonly rule: BackoffRule;
  private readonly random: SeededRandom;
  private duration = 0;
  private lastAt = -Infinity;

  constructor(rule: BackoffRule, random: SeededRandom) {
    this.rule = rule;
    this.random = random;
  }

  /** How long to wait before the next attempt, in ms. */
  next(nowMs: number): number {
    const { firstMs, maxMs, factor, jitter, resetMs } = this.rule;
    const isFresh = this.duration === 0 || nowMs - this.lastAt > resetMs;
    this.duration = isFresh ? firstMs : Math.min(maxMs, this.duration * factor);
    this.lastAt = nowMs;
    return jitter === 0 ? this.duration : this.random.jitter(this.duration, jitter);
  }
}
