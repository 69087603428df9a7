/** The buckets of a whole history. Old ones are merged, and the totals stay exact. */
import { bucketMs, sourcesIn, sumBuckets } from '../../lib/traffic/traffic-buckets.ts';
import type { TrafficBucket } from '../../lib/traffic/visitors.ts';

/** Each doubling of the age doubles the buckets' length, and has at most this many of them. */
const bucketsPerLength = 150;
const mergeIntervalMs = 60_000;

export class BucketSeries {
  private list: TrafficBucket[] = [];
  private readonly sent = new WeakSet<TrafficBucket>();
  /** All buckets before this index have been sent. */
  private firstChanged = 0;
  private mergedAt = 0;

  get buckets(): readonly TrafficBucket[] {
    return this.list;
  }

  add(added: TrafficBucket): void {
    const { list } = this;
    const last = list.at(-1);
    if (last === undefined || last.until <= added.from) list.push(added);
    else list[list.length - 1] = merge(last, added);
    this.firstChanged = Math.min(this.firstChanged, list.length - 1);
    if (added.from - this.mergedAt >= mergeIntervalMs) this.mergeOld(added.from);
  }

  /** Returns the buckets that changed since the last update; with `reset`, all of them. */
  update(reset: boolean): readonly TrafficBucket[] {
    const { list, sent, firstChanged } = this;
    const changed = reset ? [...list] : list.slice(firstChanged).filter((each) => !sent.has(each));
    for (const bucket of changed) sent.add(bucket);
    this.firstChanged = list.length;
    return changed;
  }

  private mergeOld(now: number): void {
    const merged: TrafficBucket[] = [];
    for (const bucket of this.list) {
      const last = merged.at(-1);
      const length = lengthAtAge(now - bucket.until);
      const start = Math.floor(bucket.from / length) * length;
      if (last === undefined || last.from < start) merged.push(bucket);
      else merged[merged.length - 1] = merge(last, bucket);
    }
    this.list = merged;
    this.firstChanged = 0;
    this.mergedAt = now;
  }
}

function lengthAtAge(age: number): number {
  let length = bucketMs;
  while (2 * length * bucketsPerLength <= age) length *= 2;
  return length;
}

function merge(earlier: TrafficBucket, later: TrafficBucket): TrafficBucket {
  const sum = sumBuckets([earlier, later]);
  if (typeof later.sources === 'string' && later.sources === earlier.sources)
    return Object.assign(sum, { sources: later.sources });
  const sources = { ...sourcesIn(earlier) };
  for (const [source, part] of Object.entries(sourcesIn(later))) {
    const known = sources[source];
    sources[source] = known === undefined ? part : sumBuckets([known, part]);
  }
  return Object.assign(sum, { sources });
}
