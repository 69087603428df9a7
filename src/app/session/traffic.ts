/** The page's copy of the observer's traffic. */
import {
  maxListedFailures,
  maxListedRequests,
  noCount,
  type TrafficUpdate,
} from '../../lib/traffic/visitors.ts';
import type { Playback, ViewUpdate } from '../../worker/protocol.ts';

export type Traffic = Required<TrafficUpdate>;

export const noTraffic: Traffic = {
  streams: [],
  count: noCount,
  buckets: [],
  requests: [],
  failures: [],
};

/** Returns the traffic after an update. It is the same object if nothing has changed. */
export function updatedTraffic(
  before: Traffic,
  { reset, isJump, traffic }: Pick<ViewUpdate, 'reset' | 'isJump' | 'traffic'>,
): Traffic {
  const known = reset || (isJump && traffic) ? noTraffic : before;
  if (traffic === undefined) return known;
  const { streams = known.streams, count = known.count, buckets, requests, failures } = traffic;
  return {
    streams,
    count,
    buckets: known.buckets
      .filter(({ from }) => !buckets.some((each) => each.from <= from && from < each.until))
      .concat(buckets)
      .sort((a, b) => a.from - b.from),
    requests: known.requests.concat(requests).slice(-maxListedRequests),
    failures: known.failures.concat(failures).slice(-maxListedFailures),
  };
}

/** Remembers each branch's traffic at the latest time that was shown. It outlasts a seek back. */
export class FurthestTraffic {
  readonly #branches = new Map<string, { readonly now: number; readonly traffic: Traffic }>();

  /** Takes the traffic that is shown, and returns the furthest of its branch. */
  take(
    traffic: Traffic,
    now: number,
    {
      branch,
      branches,
      until,
      isSeeking,
    }: Pick<Playback, 'branch' | 'branches' | 'until' | 'isSeeking'>,
  ): Traffic {
    const known = this.#branches.get(branch);
    if (known && now < known.now && known.now <= until) return known.traffic;
    for (const id of known ? [] : this.#branches.keys())
      if (!branches.some((each) => each.id === id)) this.#branches.delete(id);
    // During a seek, the traffic may still be that of the branch that was left.
    if (!isSeeking) this.#branches.set(branch, { now, traffic });
    return traffic;
  }
}
