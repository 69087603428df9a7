/** The page's copy of the observer's traffic. */
import { maxListedFailures, maxListedRequests, type TrafficUpdate } from '../../lib/visitors.ts';
import type { ViewUpdate } from '../../worker/protocol.ts';

export type Traffic = Required<TrafficUpdate>;

export const noTraffic: Traffic = { streams: [], buckets: [], requests: [], failures: [] };

/** Returns the traffic after an update. It is the same object if nothing has changed. */
export function updatedTraffic(
  before: Traffic,
  { reset, traffic }: Pick<ViewUpdate, 'reset' | 'traffic'>,
): Traffic {
  const known = reset ? noTraffic : before;
  if (traffic === undefined) return known;
  const { streams = known.streams, buckets, requests, failures } = traffic;
  return {
    streams,
    buckets: known.buckets
      .filter(({ from }) => !buckets.some((each) => each.from <= from && from < each.until))
      .concat(buckets)
      .sort((a, b) => a.from - b.from),
    requests: known.requests.concat(requests).slice(-maxListedRequests),
    failures: known.failures.concat(failures).slice(-maxListedFailures),
  };
}
