/**
 * The EndpointSlice controller: lists the Pods that match each Service's selector, up to a hundred
 * per slice. Endpoints stay in their slice, so that few slices are written. Upstream:
 * pkg/controller/endpointslice, staging k8s.io/endpointslice/reconciler.go.
 *
 * Simplified (Services): EndpointSlices have only IPv4 addresses. Their hints follow
 * `trafficDistribution`, except on the oldest release, and not the `topology-mode` annotation.
 */
import { isDeepEqual } from '../../../api/equal.ts';
import { keyOf } from '../../../api/object.ts';
import type { Endpoint, EndpointSlice, Service } from '../../../api/types.gen.ts';
import {
  defineController,
  enqueueSelf,
  type ReconcileResult,
  nothingToDo,
  type ReconcileView,
  type ApiWrite,
} from '../../client/index.ts';
import type { Reason } from '../../client/reason.ts';
import { controllerReference } from '../owner.ts';
import { Trackers } from '../trackers.ts';
import { hasSelector, type ResolvedPort, servicesFor } from './backends.ts';
import { type PortGroup, SliceTracker } from './slice-tracker.ts';

const trackers = new Trackers<SliceTracker>();
const endpointsMax = 100;
const nameLabel = 'kubernetes.io/service-name';
const managedByLabel = 'endpointslice.kubernetes.io/managed-by';
const manager = 'endpointslice-controller.k8s.io';
const headlessLabel = 'service.kubernetes.io/headless';

export const endpointSliceController = defineController({
  name: 'endpoint-slice-controller',
  watches: {
    Service: enqueueSelf,
    Pod: servicesFor,
    EndpointSlice: ({ metadata: { namespace, labels } }) =>
      labels?.[managedByLabel] === manager && labels[nameLabel] !== undefined
        ? [`${namespace}/${labels[nameLabel]}`]
        : [],
    Node: () => [],
  },
  indexes: {
    EndpointSlice: {
      service: ({ metadata: { namespace, labels } }) =>
        labels?.[managedByLabel] === manager ? [`${namespace}/${labels[nameLabel]}`] : [],
    },
  },
  reconcile,
});

function reconcile(view: ReconcileView, key: string): ReconcileResult {
  const service = view.get('Service', key);
  if (service === undefined) trackers.forget(view, key);
  // The garbage collector deletes the slices of a deleted Service.
  if (service === undefined || service.metadata.deletionTimestamp !== undefined) return nothingToDo;
  if (!hasSelector(service.spec.selector) || service.spec.type === 'ExternalName')
    return nothingToDo;
  const slices = view
    .of('EndpointSlice')
    .byIndex('service', key)
    .filter(({ metadata }) => metadata.deletionTimestamp === undefined);
  const tracker = trackers.of(view, key, [service], () => new SliceTracker(view, service));
  const wanted = tracker.update(slices);
  const plan: SlicePlan = { updates: [], contents: [], spare: [], unchanged: [] };
  const matched = new Set<EndpointSlice>();
  for (const { ports, endpoints } of wanted) {
    const own = slices.filter((slice) => isDeepEqual(slice.ports ?? [], ports));
    for (const slice of own) matched.add(slice);
    reconcileByPortMapping(service, own, { ports, endpoints }, tracker.settled, plan);
  }
  if (wanted.length === 1) for (const slice of plan.unchanged) tracker.settle(slice);
  plan.spare.push(...slices.filter((slice) => !matched.has(slice)));
  if (wanted.length === 0) {
    // Keep one empty slice as a placeholder.
    if (slices.length === 1 && isPlaceholder(slices[0], service)) return nothingToDo;
    plan.contents.push({ ports: [], endpoints: [] });
  }
  return { writes: toWrites(service, plan) };
}

/** The desired content of a slice. */
interface SliceContent {
  readonly ports: readonly ResolvedPort[];
  readonly endpoints: readonly Endpoint[];
}

interface SlicePlan {
  readonly updates: ApiWrite[];
  /** The contents of slices that do not exist yet. */
  readonly contents: SliceContent[];
  /** Slices to reuse or delete. */
  readonly spare: EndpointSlice[];
  /** Slices that were compared with their Pods, and need no update. */
  readonly unchanged: EndpointSlice[];
}

const isPlaceholder = (slice: EndpointSlice | undefined, service: Service): boolean =>
  (slice?.endpoints ?? []).length + (slice?.ports ?? []).length === 0 &&
  isDeepEqual(slice?.metadata.labels, labelsOf(service));

/**
 * Converts the plan into writes. Reuses a spare slice instead of creating one, so that names are
 * stable.
 */
function toWrites(service: Service, { updates, contents, spare }: SlicePlan): ApiWrite[] {
  const left = [...contents];
  const reused: ApiWrite[] = [];
  const rest = spare.filter((slice) => {
    const content = left.pop();
    if (content === undefined) return true;
    reused.push(update(service, slice, content));
    return false;
  });
  const created = left.map((content) => create(service, content));
  return [...created, ...updates, ...reused, ...rest.map((slice) => remove(service, slice))];
}

/** Updates the slices of one set of ports. New Pods go into slices that have room. */
function reconcileByPortMapping(
  service: Service,
  slices: readonly EndpointSlice[],
  { ports, endpoints: missing }: PortGroup,
  settled: ReadonlySet<EndpointSlice>,
  plan: SlicePlan,
): void {
  const kept = slices.map((slice) => ({
    slice,
    endpoints: settled.has(slice) ? slice.endpoints : takeListed(slice, missing),
  }));
  const rest = [...missing.values()];
  for (const entry of kept.toSorted((a, b) => b.endpoints.length - a.endpoints.length)) {
    const added = rest.splice(0, endpointsMax - entry.endpoints.length);
    if (added.length > 0) entry.endpoints = entry.endpoints.concat(added);
  }
  for (const { slice, endpoints } of kept) {
    if (endpoints === slice.endpoints) continue;
    if (endpoints.length === 0) plan.spare.push(slice);
    else if (isSame(service, slice, endpoints)) plan.unchanged.push(slice);
    else plan.updates.push(update(service, slice, { ports, endpoints }));
  }
  while (rest.length > 0) plan.contents.push({ ports, endpoints: rest.splice(0, endpointsMax) });
}

/** Takes the endpoints whose Pods a slice lists out of `missing`, and returns them. */
function takeListed(slice: EndpointSlice, missing: Map<string, Endpoint>): readonly Endpoint[] {
  const endpoints: Endpoint[] = [];
  for (const listed of slice.endpoints ?? []) {
    const uid = listed.targetRef?.uid ?? '';
    const endpoint = missing.get(uid);
    if (endpoint === undefined) continue;
    missing.delete(uid);
    // The API server does not check an endpoint again that is the stored object itself.
    endpoints.push(isDeepEqual(listed, endpoint) ? listed : endpoint);
  }
  return endpoints;
}

const isSame = (service: Service, slice: EndpointSlice, endpoints: readonly Endpoint[]): boolean =>
  isDeepEqual(slice.endpoints, endpoints) && isDeepEqual(slice.metadata.labels, labelsOf(service));

const reasonOf = ({ metadata: { name } }: Service, { endpoints }: SliceContent): Reason =>
  endpoints.length === 0 ? ['no Pod is behind {}', name] : ['the Pods behind {} changed', name];

const update = (service: Service, slice: EndpointSlice, content: SliceContent): ApiWrite => ({
  verb: 'update',
  kind: 'EndpointSlice',
  key: keyOf(slice),
  body: { ...slice, metadata: { ...slice.metadata, labels: labelsOf(service) }, ...content },
  because: reasonOf(service, content),
});

const remove = (service: Service, slice: EndpointSlice): ApiWrite => ({
  verb: 'delete',
  kind: 'EndpointSlice',
  key: keyOf(slice),
  accepts: [404],
  because: ['{} needs this slice no more', service.metadata.name],
});

const create = (service: Service, { ports, endpoints }: SliceContent): ApiWrite => ({
  verb: 'create',
  kind: 'EndpointSlice',
  key: `${service.metadata.namespace}/`,
  body: {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: {
      generateName: `${service.metadata.name}-`,
      labels: labelsOf(service),
      ownerReferences: [controllerReference(service)],
    },
    addressType: 'IPv4',
    endpoints,
    ports,
  },
  because:
    endpoints.length === 0
      ? ['no Pod is behind {}', service.metadata.name]
      : ['{} Pods are behind {}', endpoints.length, service.metadata.name],
});

const labelsOf = ({ metadata, spec }: Service): Readonly<Record<string, string>> => ({
  ...metadata.labels,
  [managedByLabel]: manager,
  [nameLabel]: metadata.name,
  ...(spec.clusterIP === 'None' ? { [headlessLabel]: '' } : {}),
});
