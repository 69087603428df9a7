/**
 * Adds up the replicas of the workloads behind a budget's Pods. The rules are those of
 * pkg/controller/disruption/disruption.go.
 */
import { isDeepEqual } from '../../../api/equal.ts';
import type { OwnerReference } from '../../../api/object.ts';
import type {
  Deployment,
  Pod,
  PodDisruptionBudget,
  ReplicaSet,
  ReplicationController,
  StatefulSet,
} from '../../../api/types.gen.ts';
import type { ReconcileView } from '../../client/index.ts';
import { sumBy } from '../collections.ts';
import { controllerRefOf } from '../owner.ts';

type Workload = Deployment | ReplicaSet | ReplicationController | StatefulSet;

/** The kinds of controller that may decide the number of replicas of each kind. */
const scaledBy: Readonly<Record<string, readonly Workload['kind'][]>> = {
  Pod: ['ReplicaSet', 'StatefulSet', 'ReplicationController'],
  ReplicaSet: ['Deployment'],
};

const resourcesWithoutScale: ReadonlyMap<string, string> = new Map([
  ['DaemonSet', 'daemonsets.apps'],
  ['Job', 'jobs.batch'],
  ['Node', 'nodes'],
]);

/** Whether a budget is relative to its workloads' replicas, and not to the existing Pods. */
export const needsScale = ({ spec }: PodDisruptionBudget): boolean =>
  (spec?.maxUnavailable ?? null) !== null || typeof spec?.minAvailable === 'string';

/** Follows `scaledBy` upwards as far as it goes. Returns undefined if a controller is missing. */
function topOwner(view: ReconcileView, object: Pod | Workload): Pod | Workload | undefined {
  const reference = controllerRefOf(object);
  const kind = scaledBy[object.kind]?.find((kind) => kind === reference?.kind);
  if (reference === undefined || kind === undefined) return object;
  const owner = view.get(kind, `${object.metadata.namespace}/${reference.name}`);
  return owner?.metadata.uid === reference.uid ? topOwner(view, owner) : undefined;
}

/** Returns the total, or an error message. Pods without a controller add nothing. */
export function totalScale(view: ReconcileView, pods: readonly Pod[]): number | string {
  const workloads = new Map<string, Workload>();
  let previous: OwnerReference | undefined;
  for (const pod of pods) {
    const reference = controllerRefOf(pod);
    if (reference === undefined || workloads.has(reference.uid)) continue;
    // Neighbours usually have the same controller.
    if (isDeepEqual(reference, previous)) continue;
    previous = reference;
    const top = topOwner(view, pod);
    if (top === undefined || top.kind === 'Pod') {
      const resource = resourcesWithoutScale.get(reference.kind);
      return resource
        ? `${resource} does not implement the scale subresource`
        : `found no controllers for pod "${pod.metadata.name}"`;
    }
    workloads.set(top.metadata.uid, top);
  }
  return sumBy([...workloads.values()], ({ spec }) => spec.replicas ?? 1);
}
