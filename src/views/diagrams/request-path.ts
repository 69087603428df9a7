/** Reads the latest requests that a Service, an Ingress or a Pod took part in. */
import type { ApiObject } from '../../api/object.ts';
import { type DiagramSource, userStartOf } from './builder.ts';
import type { RequestPath } from './request-path-data.ts';
import { PathDescription, titleOf } from './request-path/describe.ts';
import { problemSteps } from './request-path/problem.ts';
import { resultOf } from './request-path/result.ts';
import { httpRequestOf, type TracedRequest } from './request-path/tracker.ts';

/** The number of requests that the user can step back through. */
const maxShown = 5;

export const hasRequests = (subject: ApiObject | undefined, source: DiagramSource): boolean =>
  requestsOf(subject, source, 1).length > 0;

/** Returns them newest first. Without a subject, returns those of all clients. */
export async function readRequestPaths(
  subject: ApiObject | undefined,
  source: DiagramSource,
): Promise<RequestPath[]> {
  const { now } = source;
  const requests: RequestPath[] = [];
  for (const { request, siblings, path } of requestsOf(subject, source, maxShown))
    requests.push({
      at: request.at,
      title: titleOf(request),
      steps: [...path.steps, ...(await problemSteps(path, source))],
      result: resultOf(request, now),
      tally: tallyOf(request, siblings, now),
    });
  return requests;
}

/** The paths of requests that have been answered, which no longer change. */
const finished = new WeakMap<TracedRequest, PathDescription>();

/** Returns the latest requests in which an object, or a Pod that it owns, took part. */
function requestsOf(subject: ApiObject | undefined, source: DiagramSource, count: number) {
  const { observer } = source;
  const since = userStartOf(source);
  const isSubject = (object: ApiObject | undefined, levels = 2): boolean =>
    object !== undefined &&
    (object.metadata.uid === subject?.metadata.uid ||
      (levels > 0 &&
        (object.metadata.ownerReferences ?? []).some(({ uid }) =>
          isSubject(observer.objects.get(uid), levels - 1),
        )));
  const all = [...(observer.requests?.byClient.values() ?? [])]
    .map((requests) => requests.filter(({ at }) => at >= since))
    .flatMap((siblings) => siblings.map((request) => ({ request, siblings })))
    .sort((a, b) => a.request.at - b.request.at);
  const found = [];
  for (const { request, siblings } of all.toReversed()) {
    const path = finished.get(request) ?? new PathDescription(request, observer);
    if (request.call?.reply !== undefined) finished.set(request, path);
    if (subject === undefined || path.objects.some((each) => isSubject(each)))
      found.push({ request, siblings, path });
    if (found.length === count) break;
  }
  return found;
}

/** Counts who answered a request, and the same client's requests to the same address before it. */
function tallyOf(
  request: TracedRequest,
  siblings: readonly TracedRequest[],
  now: number,
): RequestPath['tally'] {
  const counts = new Map<string, number>();
  for (const each of siblings.slice(0, siblings.indexOf(request) + 1)) {
    if (each.call === undefined || each.call.start.dst !== request.call?.start.dst) continue;
    // One address may serve several hosts and paths. A connection that failed has neither.
    const hasPaths = [each, request].every(({ call }) => httpRequestOf(call?.message));
    if (hasPaths && titleOf(each) !== titleOf(request)) continue;
    const result = resultOf(each, now);
    if (result.type === 'waiting' || result.type === 'connected') continue;
    const name = result.type === 'answered' && !result.isError ? result.by : '';
    counts.set(name, (counts.get(name) ?? 0) + 1);
  }
  return [...counts]
    .map(([name, count]) => ({ name, count }))
    .sort((a, b) => (a.name > b.name ? 1 : -1));
}
