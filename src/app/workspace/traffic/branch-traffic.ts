/** Combines the traffic up to the shown time with what the branch is known to have after it. */
import { sourceOf, sourcesIn } from '../../../lib/traffic/traffic-buckets.ts';
import type { VisitorRequest } from '../../../lib/traffic/visitors.ts';
import type { Traffic } from '../../session/traffic.ts';

export type ChartTraffic = Omit<Traffic, 'requests' | 'count'>;

export const requestKey = ({ stream, number, sentAt }: VisitorRequest): string =>
  `${stream} ${number} ${sentAt}`;

/** Returns the whole branch's buckets, and each failed request that is still known, oldest first. */
export function withFuture(shown: Traffic, furthest: Traffic, now: number): ChartTraffic {
  // The shown time's buckets are finer, because fewer of them have been merged.
  const later = furthest.buckets.filter(({ until }) => until > now);
  const start = later[0]?.from ?? Infinity;
  const buckets = [...shown.buckets.filter(({ until }) => until <= start), ...later];
  const firsts = buckets.flatMap((bucket) =>
    bucket.failure ? Object.values(sourcesIn(bucket)).flatMap((part) => part.failure ?? []) : [],
  );
  const all = [...shown.failures, ...(furthest === shown ? [] : furthest.failures), ...firsts];
  const failures = [...new Map(all.map((request) => [requestKey(request), request])).values()];
  return {
    streams: furthest.streams,
    buckets,
    failures: failures.sort((a, b) => a.endedAt - b.endedAt),
  };
}

/** Removes the versions and the single requests before a time, which could give away an incident's cause. */
export const concealBefore = (
  { streams, buckets, failures }: ChartTraffic,
  since: number,
): ChartTraffic => ({
  streams,
  buckets: buckets.map((bucket) => (bucket.until <= since ? { ...bucket, versions: {} } : bucket)),
  failures: failures.filter(({ sentAt }) => sentAt >= since),
});

/** Returns the part of the traffic that one source sent. */
export function fromSource(
  { streams, buckets, failures }: ChartTraffic,
  source: string,
): ChartTraffic {
  const byId = new Map(streams.map((stream) => [stream.id, stream]));
  return {
    streams,
    buckets: buckets.flatMap((bucket) => sourcesIn(bucket)[source] ?? []),
    failures: failures.filter(({ stream }) => sourceOf(byId.get(stream)) === source),
  };
}
