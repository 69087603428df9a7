/** Sums the counts of visitors' requests, for the observer and for the chart. */
import type { TrafficBucket, VisitorRequest, VisitorStream } from './visitors.ts';

/** The length of a bucket until it is merged with others. */
export const bucketMs = 1_000;

/** All runs of `hey` count as one source, so that a loop of them cannot grow a bucket. */
export const heySource = 'hey';

/** Returns a stream's key in `TrafficBucket.sources`. */
export const sourceOf = (stream: VisitorStream | undefined): string =>
  stream?.to === undefined ? heySource : stream.id;

/** Returns a bucket with one request. */
export function bucketOf(request: VisitorRequest): TrafficBucket {
  const { isServed, sentAt, endedAt, version } = request;
  const from = Math.floor(endedAt / bucketMs) * bucketMs;
  const latency = isServed ? endedAt - sentAt : 0;
  return {
    from,
    until: from + bucketMs,
    served: isServed ? 1 : 0,
    failed: isServed ? 0 : 1,
    totalMs: latency,
    slowestMs: latency,
    versions: isServed && version !== undefined ? { [version]: 1 } : {},
    ...(!isServed && { failure: request }),
  };
}

/** Returns the sum of buckets that are ordered by time, without their sources. */
export function sumBuckets(buckets: readonly TrafficBucket[]): TrafficBucket {
  let [served, failed, totalMs, slowestMs] = [0, 0, 0, 0];
  let failure: VisitorRequest | undefined;
  const versions = new Map<string, number>();
  for (const bucket of buckets) {
    served += bucket.served;
    failed += bucket.failed;
    totalMs += bucket.totalMs;
    slowestMs = Math.max(slowestMs, bucket.slowestMs);
    failure ??= bucket.failure;
    for (const name in bucket.versions)
      versions.set(name, (versions.get(name) ?? 0) + (bucket.versions[name] ?? 0));
  }
  return {
    from: buckets[0]?.from ?? 0,
    until: buckets.at(-1)?.until ?? 0,
    served,
    failed,
    totalMs,
    slowestMs,
    versions: Object.fromEntries(versions),
    ...(failure && { failure }),
  };
}

/** Returns the mean latency of the served requests, or 0 if there are none. */
export const meanMsOf = ({ served, totalMs }: TrafficBucket): number =>
  served === 0 ? 0 : totalMs / served;
