/**
 * Exponential backoff by key, for container restarts and image pulls. Upstream: client-go
 * util/flowcontrol/backoff.go. All times are in ms.
 */
import { timing } from './config.ts';

interface Entry {
  readonly delay: number;
  readonly updatedAt: number;
}

export class BackOff {
  private readonly entries = new Map<string, Entry>();
  private readonly maxDelay: number;

  constructor(maxDelay: number = timing.maxContainerBackOff) {
    this.maxDelay = maxDelay;
  }

  /** Returns the current delay, or 0. */
  get(key: string): number {
    return this.entries.get(key)?.delay ?? 0;
  }

  /**
   * Starts the next delay from now: twice the last one, or the initial one after a long quiet
   * period.
   */
  next(key: string, eventAt: number, now: number): void {
    const entry = this.entries.get(key);
    const delay =
      entry === undefined || eventAt - entry.updatedAt > timing.backOffReset
        ? timing.backOffPeriod
        : entry.delay * 2;
    this.entries.set(key, { delay: Math.min(delay, this.maxDelay), updatedAt: now });
  }

  /** Whether the delay, counted from `eventAt` (a container's exit), is still running. */
  isInBackOffSince(key: string, eventAt: number, now: number): boolean {
    const entry = this.entries.get(key);
    if (entry === undefined || eventAt - entry.updatedAt > timing.backOffReset) return false;
    return now - eventAt < entry.delay;
  }

  /** Whether the delay, counted from its last update, is still running. */
  isInBackOffSinceUpdate(key: string, now: number): boolean {
    const entry = this.entries.get(key);
    if (entry === undefined || now - entry.updatedAt > timing.backOffReset) return false;
    return now - entry.updatedAt < entry.delay;
  }

  /** Removes the entries whose key starts with `prefix`, such as a Pod's UID. */
  drop(prefix: string): void {
    for (const key of this.entries.keys()) if (key.startsWith(prefix)) this.entries.delete(key);
  }
}
