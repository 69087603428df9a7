/** Narrates Pods joining and leaving a Service's endpoints, with the reason for leaving. */
import { matchesPairs } from '../../../api/selectors.ts';
import { isPodReady, isPodTerminating } from '../../../api/kinds/pod/queries.ts';
import type { ApiObject } from '../../../api/object.ts';
import type { EndpointSlice, Pod, Service } from '../../../api/types.gen.ts';
import type { ClusterState } from '../../../trace/cluster-state.ts';
import { type ActivityDraft, type ObservedWrite, draft, narratedObjectOf } from './draft.ts';

export function sliceActivity(write: ObservedWrite): ActivityDraft | undefined {
  const { at, user, verb, object, previous, cluster } = write;
  const { labels, namespace } = object.metadata;
  const name = labels?.['kubernetes.io/service-name'] ?? '';
  const service = cluster.find<Service>('Service', name, namespace);
  if (service === undefined || verb === 'delete') return undefined;
  const [before, after] = [readyIn(previous), readyIn(object)];
  const selector = service.spec?.selector ?? {};
  const left = podsOf(
    [...before].filter((uid) => !after.has(uid)),
    cluster,
  );
  const joined = podsOf(
    [...after].filter((uid) => !before.has(uid)),
    cluster,
  );
  const moved = left.length > 0 ? left : joined;
  const [first] = moved;
  if (first === undefined) return undefined;
  const why = left.length > 0 ? whyLeft(first, selector) : '';
  const pairs = Object.entries(selector);
  const missing = pairs.find(([key, value]) => first.metadata.labels?.[key] !== value);
  const label = (missing ?? pairs[0])?.join('=') ?? '';
  return draft(at, user, left.length > 0 ? 'left' : 'joined', {
    because: write.because,
    things: moved.map(narratedObjectOf),
    facts: { service: name, label, ...(why === '' ? {} : { why }) },
    about: `${service.metadata.uid} ${why}`,
  });
}

const podsOf = (uids: readonly string[], { objects }: ClusterState): Pod[] =>
  uids.flatMap((uid) => (objects.get(uid) as Pod | undefined) ?? []);

/** Returns the uids of a slice's ready Pods. */
function readyIn(slice: ApiObject | undefined): ReadonlySet<string> {
  const { endpoints = [] } = (slice ?? {}) as Partial<EndpointSlice>;
  return new Set(
    endpoints.flatMap(({ conditions, targetRef }) =>
      conditions?.ready !== false && targetRef?.uid !== undefined ? [targetRef.uid] : [],
    ),
  );
}

function whyLeft(pod: Pod, selector: Readonly<Record<string, string>>): string {
  if (isPodTerminating(pod)) return 'stopping';
  if (!matchesPairs(selector, pod.metadata.labels)) return 'label';
  return isPodReady(pod) ? '' : 'unready';
}
