import { isPodActive } from '../../api/kinds/pod/queries.ts';
import type { DaemonSet, Deployment, Pod, ReplicaSet, StatefulSet } from '../../api/types.gen.ts';
import { type LivenessInvariant, nameOf } from './invariant.ts';
import type { InvariantView } from './view.ts';

/** A ReplicaSet returns to its desired number of Pods, and reports it in its status. */
export const replicaCounts: LivenessInvariant = {
  holds: 'settles',
  name: 'ReplicaSets have the desired number of Pods',
  withinMs: 60_000,
  check(view) {
    const counts = new Map<string, number>();
    for (const pod of view.of<Pod>('Pod').values()) {
      const owner = pod.metadata.ownerReferences?.find(({ controller }) => controller === true);
      if (owner?.kind !== 'ReplicaSet' || !isPodActive(pod)) continue;
      counts.set(owner.uid, (counts.get(owner.uid) ?? 0) + 1);
    }
    const wrong: string[] = [];
    for (const set of view.of<ReplicaSet>('ReplicaSet').values()) {
      if (set.metadata.deletionTimestamp !== undefined) continue;
      const wanted = set.spec?.replicas ?? 1;
      const actual = counts.get(set.metadata.uid) ?? 0;
      if (actual !== wanted) wrong.push(`${nameOf(set)} does not have the desired number of Pods`);
      else if ((set.status?.replicas ?? 0) !== wanted) {
        wrong.push(`${nameOf(set)} reports the wrong number of Pods in its status`);
      }
    }
    return wrong;
  },
};

/** The Deployment controller observes every change of a spec. */
export const deploymentsObserved: LivenessInvariant = {
  holds: 'settles',
  name: 'Deployments are up to date with their spec',
  withinMs: 60_000,
  check: (view) =>
    [...view.of<Deployment>('Deployment').values()]
      .filter(({ metadata, status }) => metadata.generation !== status?.observedGeneration)
      .map((deployment) => `${nameOf(deployment)} has not been reconciled since its last change`),
};

/** A StatefulSet returns to its desired number of ready Pods. */
export const statefulSetsReady: LivenessInvariant = {
  holds: 'settles',
  name: 'StatefulSets have all their Pods',
  withinMs: 180_000,
  check: (view) =>
    [...view.of<StatefulSet>('StatefulSet').values()]
      .filter(({ spec, status }) => (spec?.replicas ?? 1) !== (status?.readyReplicas ?? 0))
      .filter((set) => !isBlocked(view, set))
      .map((set) => `${nameOf(set)} does not have the desired number of ready Pods`),
};

/**
 * Whether a Pod was ever orphaned from a StatefulSet by a label change. While that Pod has the
 * name, no replacement can be created. The controller backs off, and is not notified when the name
 * is free.
 */
function isBlocked(view: InvariantView, { metadata, spec }: StatefulSet): boolean {
  const isTaken = [...view.of<Pod>('Pod').values()].some(
    ({ metadata: { name, namespace, ownerReferences = [] } }) =>
      namespace === metadata.namespace &&
      name.replace(/-\d+$/, '') === metadata.name &&
      Number(/\d+$/.exec(name)?.[0]) < (spec?.replicas ?? 1) &&
      !ownerReferences.some(({ uid }) => uid === metadata.uid),
  );
  if (isTaken) view.relabelled.add(metadata.uid);
  return view.relabelled.has(metadata.uid);
}

/** A DaemonSet has a ready Pod on every eligible node. */
export const daemonSetsReady: LivenessInvariant = {
  holds: 'settles',
  name: 'DaemonSets run on all their nodes',
  withinMs: 180_000,
  check: (view) =>
    [...view.of<DaemonSet>('DaemonSet').values()]
      .filter(({ status }) => status?.desiredNumberScheduled !== status?.numberReady)
      .map((set) => `${nameOf(set)} is not ready on all its nodes`),
};
