/**
 * The Endpoints controller: the legacy list of a Service's Pods, one object per Service. Upstream:
 * pkg/controller/endpoint/endpoints_controller.go.
 */
import { isDeepEqual } from '../../../api/equal.ts';
import type { Endpoints, Service } from '../../../api/types.gen.ts';
import {
  defineController,
  enqueueSelf,
  type ReconcileResult,
  nothingToDo,
  type ReconcileView,
} from '../../client/index.ts';
import { Trackers } from '../trackers.ts';
import { AddressTracker } from './address-tracker.ts';
import { hasSelector, servicesFor } from './backends.ts';

const trackers = new Trackers<AddressTracker>();
const managedByLabel = 'endpoints.kubernetes.io/managed-by';
const headlessLabel = 'service.kubernetes.io/headless';

export const endpointsController = defineController({
  name: 'endpoint-controller',
  watches: { Service: enqueueSelf, Pod: servicesFor, Endpoints: enqueueSelf },
  reconcile,
});

function reconcile(view: ReconcileView, key: string): ReconcileResult {
  const service = view.get('Service', key);
  const current = view.get('Endpoints', key);
  if (service === undefined) {
    trackers.forget(view, key);
    // Delete only the Endpoints that this controller created.
    if (current?.metadata.labels?.[managedByLabel] === undefined) return nothingToDo;
    return {
      writes: [
        {
          verb: 'delete',
          kind: 'Endpoints',
          key,
          accepts: [404],
          because: ['the Service {} is gone', key],
        },
      ],
    };
  }
  if (!hasSelector(service.spec.selector) || service.spec.type === 'ExternalName')
    return nothingToDo;
  const subsets = trackers
    .of(view, key, [service], () => new AddressTracker(view, service))
    .update();
  const labels = labelsOf(service);
  const isSame =
    current !== undefined &&
    isDeepEqual(current.subsets ?? [], subsets) &&
    isDeepEqual(current.metadata.labels ?? {}, labels);
  if (isSame) return nothingToDo;
  return { writes: [writeOf(service, current, subsets, labels, key)] };
}

function writeOf(
  service: Service,
  current: Endpoints | undefined,
  subsets: readonly object[],
  labels: Readonly<Record<string, string>>,
  key: string,
) {
  const { name, namespace } = service.metadata;
  const metadata =
    current === undefined ? { name, namespace, labels } : { ...current.metadata, labels };
  return {
    verb: current === undefined ? 'create' : 'update',
    kind: 'Endpoints',
    key,
    body: { apiVersion: 'v1', kind: 'Endpoints', metadata, subsets },
    because: ['the Pods behind {} changed', name],
  } as const;
}

const labelsOf = ({ metadata, spec }: Service): Readonly<Record<string, string>> => ({
  ...metadata.labels,
  [managedByLabel]: 'endpoint-controller',
  ...(spec.clusterIP === 'None' ? { [headlessLabel]: '' } : {}),
});
