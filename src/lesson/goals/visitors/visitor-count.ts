/** The values of the variable `visitors`; lessons/FORMAT.md describes each field. */
import { type Ms, second } from '../../../kernel/index.ts';
import type { VisitorRequest } from '../../../lib/traffic/visitors.ts';
import { familiarName } from '../../../host/runtime/reference.ts';

export interface CountValue {
  readonly served: bigint;
  readonly failed: bigint;
  readonly total: bigint;
  readonly slowestMs: bigint;
  readonly meanMs: bigint;
  readonly versions: Readonly<Record<string, bigint>>;
  readonly rate: bigint;
  readonly secondsWithoutFailure: bigint;
}

/** The periods that are counted besides the whole step. */
export const periods = ['recent', 'sinceRollout', 'sinceRateChange', 'sinceReplacement'] as const;
export type Period = (typeof periods)[number];
export type VisitorsValue = CountValue & Readonly<Record<Period, CountValue>>;

/** A longer pause between two served requests adds only this much to the time without a failure. */
const longestGapMs: Ms = 2 * second;

/** Sums the requests that were sent from some time on. */
export class VisitorCount {
  private readonly from: Ms;
  private served = 0;
  private failed = 0;
  private totalMs = 0;
  private slowestMs = 0;
  private readonly versions = new Map<string, number>();
  private msWithoutFailure = 0;
  /** When the last request ended, if it was served. */
  private servedAt: Ms | undefined;

  constructor(from: Ms = 0) {
    this.from = from;
  }

  add({ sentAt, endedAt, isServed, version }: VisitorRequest): void {
    if (sentAt < this.from) return;
    if (!isServed) {
      this.failed += 1;
      this.msWithoutFailure = 0;
      this.servedAt = undefined;
      return;
    }
    this.served += 1;
    this.totalMs += endedAt - sentAt;
    this.slowestMs = Math.max(this.slowestMs, endedAt - sentAt);
    this.msWithoutFailure += Math.min(endedAt - (this.servedAt ?? endedAt), longestGapMs);
    this.servedAt = endedAt;
    if (version !== undefined) this.versions.set(version, (this.versions.get(version) ?? 0) + 1);
  }

  toValue(rate: number): CountValue {
    const { served, failed } = this;
    const versions = new Map<string, bigint>();
    for (const [image, count] of this.versions) {
      const name = familiarName(image);
      versions.set(name, (versions.get(name) ?? 0n) + toInt(count));
    }
    return {
      served: toInt(served),
      failed: toInt(failed),
      total: toInt(served + failed),
      slowestMs: toInt(this.slowestMs),
      meanMs: toInt(this.totalMs / (served || 1)),
      versions: Object.fromEntries(versions),
      rate: toInt(rate),
      secondsWithoutFailure: toInt(this.msWithoutFailure / second),
    };
  }
}

const toInt = (value: number): bigint => BigInt(Math.round(value));

const none = new VisitorCount().toValue(0);
export const noVisitors: VisitorsValue = {
  ...none,
  recent: none,
  sinceRollout: none,
  sinceRateChange: none,
  sinceReplacement: none,
};
