/**
 * The total number of replicas that the controllers of some Pods want. Upstream:
 * pkg/controller/disruption/disruption.go (getExpectedScale and the finders).
 */
import type { ApiObject, OwnerReference } from '../../../api/object.ts';
import type { Pod } from '../../../api/types.gen.ts';
import type { ReconcileView } from '../../client/index.ts';
import { controllerRefOf } from '../owner.ts';

/** Thrown when the expected scale is unknown. No eviction is then allowed. */
export class UnknownScaleError extends Error {}

interface Scaled extends ApiObject {
  readonly spec?: { readonly replicas?: number };
}

type Scalable = 'ReplicationController' | 'ReplicaSet' | 'StatefulSet' | 'Deployment';

/** Kinds without a scale subresource, with their resource names. */
const unscaled: Readonly<Record<string, string>> = {
  DaemonSet: 'daemonsets.apps',
  Job: 'jobs.batch',
  Node: 'nodes',
};

/** Sums the scales, ignoring Pods without a controller. Throws an UnknownScaleError. */
export function expectedScale(view: ReconcileView, pods: readonly Pod[]): number {
  const scales = new Map<string, number>();
  for (const pod of pods) {
    const reference = controllerRefOf(pod);
    if (reference === undefined || scales.has(reference.uid)) continue;
    const found = scaleOf(view, reference, pod.metadata.namespace ?? '');
    if (found === undefined) {
      throw new UnknownScaleError(`found no controllers for pod "${pod.metadata.name}"`);
    }
    scales.set(found.metadata.uid, found.spec?.replicas ?? 1);
  }
  let total = 0;
  for (const scale of scales.values()) total += scale;
  return total;
}

function scaleOf(
  view: ReconcileView,
  reference: OwnerReference,
  namespace: string,
): Scaled | undefined {
  const { kind } = reference;
  if (unscaled[kind] !== undefined) {
    throw new UnknownScaleError(`${unscaled[kind]} does not implement the scale subresource`);
  }
  if (kind !== 'ReplicationController' && kind !== 'ReplicaSet' && kind !== 'StatefulSet') {
    return undefined;
  }
  const set = find(view, kind, reference, namespace);
  const owner = set === undefined ? undefined : controllerRefOf(set);
  // A Deployment's number counts, not that of each of its ReplicaSets.
  if (kind !== 'ReplicaSet' || owner?.kind !== 'Deployment') return set;
  return find(view, 'Deployment', owner, namespace);
}

function find(
  view: ReconcileView,
  kind: Scalable,
  { name, uid }: OwnerReference,
  namespace: string,
): Scaled | undefined {
  const found = view.get(kind, `${namespace}/${name}`) as Scaled | undefined;
  return found?.metadata.uid === uid ? found : undefined;
}
