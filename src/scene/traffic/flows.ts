/** Sums requests up by the lines and the boxes of a picture. */
import {
  failedCallsOf,
  hasFailed,
  isAccepted,
  isUnsuccessful,
} from '../../lib/traffic/failed-calls.ts';
import type { VisitorCall, VisitorRequest } from '../../lib/traffic/visitors.ts';
import type { SceneModel } from '../model.ts';
import { matchesSelector } from '../text.ts';
import type { FlowPicture } from './pictures.ts';

export interface FlowContext {
  readonly model: SceneModel;
  readonly picture: FlowPicture;
  /** The uid of each stream's Service or Ingress. */
  readonly targets: ReadonlyMap<string, string>;
  /** Whether the calls behind the first application Pod are left out, because they would solve a task. */
  readonly hidesUpstreams?: boolean;
}

export interface Hop {
  readonly from: string;
  readonly to: string;
  /** The number of hops before it. */
  readonly depth: number;
  /** Whether it lies behind the first application Pod. */
  readonly isUpstream: boolean;
  /** Whether it ends at the place where the request failed, or is an assumed call that failed. */
  readonly isFailed: boolean;
}

export interface RequestTrail {
  readonly hops: readonly Hop[];
  /** The keys of the Pods that it was sent to, besides the one where it failed. */
  readonly reached: readonly string[];
  /** The key of the last drawn box on the way to its failure. */
  readonly failedAt: string | undefined;
  /** The keys of the Services that failed an assumed call, although no call of their own had failed. */
  readonly broken: readonly string[];
}

export function trailOf(
  request: VisitorRequest,
  { model, picture, targets, hidesUpstreams }: FlowContext,
): RequestTrail {
  const drawn = (key = ''): string | undefined => (picture.boxes.has(key) ? key : undefined);
  const target = drawn(targets.get(request.stream));
  const isIngress = model.cards.has(target ?? '');
  const isUpstream = ({ parent }: VisitorCall): boolean =>
    parent !== undefined && !(isIngress && parent === 0);
  const isShown = (call: VisitorCall): boolean => !hidesUpstreams || !isUpstream(call);
  const failed = failedCallsOf(request).filter(isShown);
  const hops: Hop[] = [];
  const reached: string[] = [];
  const broken: string[] = [];
  const exits: { from: string | undefined; depth: number }[] = [];
  let failedAt = request.isServed ? undefined : target;
  for (const [index, call] of request.calls.entries()) {
    let { from, depth } = exits[call.parent ?? -1] ?? { from: target, depth: 0 };
    // An Ingress stands for its controller.
    if ((call.parent === undefined && isIngress) || !isShown(call)) {
      exits.push({ from, depth });
      continue;
    }
    const service = drawn(call.service?.uid);
    // A proxy's attempt that it repeated at another Pod was not served, and failed no request.
    const isRetried = call.status === undefined && !isAccepted(call) && !failed.includes(call);
    const pod = isRetried ? undefined : model.pods.get(call.pod?.uid ?? '');
    const entry = pod && picture.entryOf(pod);
    for (const to of [service, entry]) {
      if (to === undefined || to === from) continue;
      const isFailedCall = to === service && call.assumed !== undefined && isUnsuccessful(call);
      if (isFailedCall && !request.calls.some((each) => each.parent === index && hasFailed(each)))
        broken.push(to);
      const isFailed = isFailedCall || (call === failed.at(-1) && to === (entry ?? service));
      if (from !== undefined)
        hops.push({ from, to, depth: depth++, isUpstream: isUpstream(call), isFailed });
      from = to;
    }
    exits.push({ from: (pod && picture.exitOf(pod)) ?? from, depth });
    const place = pod && picture.placeOf(pod);
    if (place !== undefined && call !== failed.at(-1)) reached.push(place);
    if (failed.includes(call)) failedAt = place ?? service ?? failedAt;
  }
  return { hops, reached, failedAt, broken };
}

export interface BoxCounts {
  reached: number;
  readonly failures: VisitorRequest[];
}

export interface Flows {
  /** One hop for each line. It has failed if any request on that line did. */
  readonly hops: readonly Hop[];
  /** By key. A Pod that gets none of its Service's requests has zeros. */
  readonly counts: ReadonlyMap<string, BoxCounts>;
  readonly broken: ReadonlySet<string>;
}

export function flowsOf(requests: Iterable<VisitorRequest>, context: FlowContext): Flows {
  const { model, picture, targets } = context;
  const lines = new Map<string, Hop>();
  const counts = new Map<string, BoxCounts>();
  const services = new Set<string>();
  const broken = new Set<string>();
  function countsAt(key: string): BoxCounts {
    const found = counts.get(key) ?? { reached: 0, failures: [] };
    counts.set(key, found);
    return found;
  }
  const entrances = new Set(targets.values());
  const arrivals: { key: string; isOwn: boolean }[] = [];
  for (const request of requests) {
    const { hops, reached, failedAt, ...trail } = trailOf(request, context);
    for (const key of trail.broken) broken.add(key);
    for (const hop of hops) {
      const key = `${hop.from}>${hop.to}`;
      if (hop.isFailed || !lines.has(key)) lines.set(key, hop);
      services.add(hop.from);
      if (entrances.has(hop.from) && !hop.isFailed)
        arrivals.push({ key: hop.from, isOwn: targets.get(request.stream) === hop.from });
    }
    for (const key of reached) countsAt(key).reached += 1;
    if (failedAt === undefined) continue;
    countsAt(failedAt).failures.push(request);
    services.add(failedAt);
  }
  // An entrance's button shows only its own visitors. With other clients, it also gets the total.
  const shared = new Set(arrivals.flatMap(({ key, isOwn }) => (isOwn ? [] : key)));
  for (const { key } of arrivals) if (shared.has(key)) countsAt(key).reached += 1;
  for (const { selector, namespace, cluster } of [...services].flatMap(
    (key) => model.services.get(key) ?? [],
  ))
    for (const pod of model.pods.values()) {
      const isSelected =
        pod.namespace === namespace &&
        pod.cluster === cluster &&
        matchesSelector(selector, pod.labels);
      const key = isSelected ? picture.placeOf(pod) : undefined;
      if (key !== undefined) countsAt(key);
    }
  return { hops: [...lines.values()], counts, broken };
}

/** The picture shows the shortest of these periods that has enough requests to reach every Pod. */
const PERIODS_MS = [2_000, 4_000, 6_000];
const ENOUGH_REQUESTS = 18;

/** Returns the requests of the last few seconds, and the number of those seconds. */
export function recentRequests(
  all: readonly VisitorRequest[],
  now: number,
): { requests: VisitorRequest[]; seconds: number } {
  const within = (ms: number): VisitorRequest[] => all.filter(({ endedAt }) => endedAt > now - ms);
  const period =
    PERIODS_MS.find((ms) => within(ms).length >= ENOUGH_REQUESTS) ?? Math.max(...PERIODS_MS);
  const requests = within(period);
  return { requests, seconds: Math.max(1, (now - (requests[0]?.endedAt ?? now)) / 1000) };
}
