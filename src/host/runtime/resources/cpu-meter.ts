/** Adds up a container's CPU usage, which is constant between two changes. */
import type { CpuRates, CpuStatistics } from '../../cpu/cgroup.ts';

/** The period for which a limit gives a quota. */
export const periodMs = 100;
const averagedMs = 1_000;

export class CpuMeter implements CpuStatistics, CpuRates {
  usedMs = 0;
  periods = 0;
  throttledPeriods = 0;
  throttledMs = 0;
  used = 0;
  throttled = 0;
  waiting = 0;
  /** The numbers of the last periods that were counted. */
  private lastPeriod = 0;
  private lastThrottledPeriod = 0;

  /** @param usesQuota whether the container worked under a limit. */
  add(from: number, to: number, rates: CpuRates, usesQuota: boolean): this {
    const ms = to - from;
    this.usedMs += (ms * rates.used) / 1000;
    this.throttledMs += (ms * rates.throttled) / 1000;
    const weight = Math.min(1, ms / averagedMs);
    this.used += weight * (rates.used - this.used);
    this.throttled += weight * (rates.throttled - this.throttled);
    this.waiting += weight * (rates.waiting - this.waiting);
    if (!usesQuota || ms === 0) return this;
    const [first, last] = [Math.floor(from / periodMs), Math.ceil(to / periodMs)];
    this.periods += last - Math.max(first, this.lastPeriod);
    this.lastPeriod = last;
    if (rates.throttled === 0) return this;
    this.throttledPeriods += last - Math.max(first, this.lastThrottledPeriod);
    this.lastThrottledPeriod = last;
    return this;
  }

  copy(): CpuMeter {
    return Object.assign(new CpuMeter(), this);
  }
}
