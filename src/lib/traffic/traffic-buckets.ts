/** Sums the counts of visitors' requests, for the observer and for the chart. */
import type { TrafficBucket, VisitorRequest, VisitorStream } from './visitors.ts';

/** The length of a bucket until it is merged with others. */
export const bucketMs = 1_000;

/** All runs of `hey` count as one source, so that a loop of them cannot grow a bucket. */
export const heySource = 'hey';

/** Returns a stream's key in `TrafficBucket.sources`. */
export const sourceOf = (stream: VisitorStream | undefined): string =>
  stream?.to === undefined ? heySource : stream.id;

/** Returns a bucket's counts for each source. */
export const sourcesIn = (bucket: TrafficBucket): Readonly<Record<string, TrafficBucket>> =>
  typeof bucket.sources === 'string' ? { [bucket.sources]: bucket } : (bucket.sources ?? {});

/**
 * Returns a bucket with one request.
 * @param rate the rate that its visitors are set to; 0 if there is none.
 * @param since the start of the period that counts it, if any.
 */
export function bucketOf(
  request: VisitorRequest,
  rate: number,
  since: number | undefined,
): TrafficBucket {
  const { isServed, sentAt, endedAt, version } = request;
  const from = Math.floor(endedAt / bucketMs) * bucketMs;
  const latency = endedAt - sentAt;
  return {
    from,
    until: from + bucketMs,
    served: isServed ? 1 : 0,
    failed: isServed ? 0 : 1,
    totalMs: latency,
    slowestMs: latency,
    paced: rate > 0 ? 1 : 0,
    rateSum: rate,
    versions: isServed && version !== undefined ? { [version]: 1 } : {},
    ...(!isServed && { failure: request }),
    ...(!isServed && since !== undefined && { failedSince: { [since]: 1 } }),
  };
}

/** Returns the sum of buckets that are ordered by time, without their sources. */
export function sumBuckets(buckets: readonly TrafficBucket[]): TrafficBucket {
  let [served, failed, totalMs, slowestMs, paced, rateSum] = [0, 0, 0, 0, 0, 0];
  const failedSince: Record<string, number> = {};
  let failure: VisitorRequest | undefined;
  const versions = new Map<string, number>();
  for (const bucket of buckets) {
    served += bucket.served;
    failed += bucket.failed;
    totalMs += bucket.totalMs;
    slowestMs = Math.max(slowestMs, bucket.slowestMs);
    paced += bucket.paced;
    rateSum += bucket.rateSum;
    failure ??= bucket.failure;
    for (const since in bucket.failedSince)
      failedSince[since] = (failedSince[since] ?? 0) + (bucket.failedSince[since] ?? 0);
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
    paced,
    rateSum,
    versions: Object.fromEntries(versions),
    ...(failure && { failure }),
    ...(failed > 0 && { failedSince }),
  };
}

/** Returns the mean latency, or 0 without requests. */
export const meanMsOf = ({ served, failed, totalMs }: TrafficBucket): number =>
  totalMs / (served + failed || 1);
