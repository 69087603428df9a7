/**
 * Plans the next step of a StatefulSet: one Pod at a time and in order or, with Parallel, all at
 * once.
 */
import { keyOf } from '../../../api/object.ts';
import type { Pod, PodTemplateSpec, StatefulSet } from '../../../api/types.gen.ts';
import {
  type ApiWrite,
  hasTooManyUnschedulable,
  type ObjectEvent,
  objectEvent,
  type Reason,
  type ReconcileView,
} from '../../client/index.ts';
import { isTerminating } from '../owner.ts';
import { agendaOf, isOrdered, type Task } from './agenda.ts';
import { startOrdinalOf, statefulPod, withIdentity } from './identity.ts';
import { updateClaimOwners } from './retention.ts';
import { createStatefulPod, deleteStatefulPod, updateStatefulPod } from './writes.ts';

/** The current and the update revision of a set. */
export interface Revisions {
  readonly current: string;
  readonly currentTemplate: PodTemplateSpec;
  readonly update: string;
}

export interface StatefulSetPlan {
  readonly writes: readonly ApiWrite[];
  readonly events: readonly ObjectEvent[];
}

/** @param pods all Pods that the set owns. */
export function planStatefulSet(
  view: ReconcileView,
  set: StatefulSet,
  pods: readonly Pod[],
  revisions: Revisions,
): StatefulSetPlan {
  const writes: ApiWrite[] = [];
  const events: ObjectEvent[] = [];
  const stopsAfter = barriers[isOrdered(set) ? 'OrderedReady' : 'Parallel'];
  const mayCreate = !hasTooManyUnschedulable(pods);
  for (const task of agendaOf(view, set, pods, revisions.update)) {
    if (task.action === 'create' && !mayCreate) continue;
    writes.push(...writesFor(view, set, revisions, task));
    if (task.action === 'recreate' && !isTerminating(task.pod))
      events.push(recreatingEvent(set, task.pod));
    if (stopsAfter.includes(task.action)) break;
  }
  return { writes, events };
}

/** The actions that must take effect before any later task starts, by podManagementPolicy. */
const barriers: Readonly<Record<'OrderedReady' | 'Parallel', readonly Task['action'][]>> = {
  OrderedReady: ['awaitClaim', 'recreate', 'awaitPod', 'create', 'remove'],
  Parallel: ['awaitClaim', 'recreate'],
};

function writesFor(
  view: ReconcileView,
  set: StatefulSet,
  revisions: Revisions,
  task: Task,
): ApiWrite[] {
  switch (task.action) {
    case 'awaitClaim':
    case 'awaitPod':
      return [];
    case 'create':
      return createStatefulPod(view, set, podFor(set, revisions, task.ordinal), !isOrdered(set));
    case 'keep': {
      const relabelled = withIdentity(task.pod, task.ordinal);
      const claims = updateClaimOwners(view, set, task.pod, false);
      return relabelled ? [updateStatefulPod(view, set, relabelled), ...claims] : claims;
    }
    case 'releaseClaims':
      return updateClaimOwners(view, set, task.pod, true);
    default:
      return isTerminating(task.pod)
        ? []
        : [deleteStatefulPod(view, set, task.pod, deletionReasons[task.action](set, task.pod))];
  }
}

const deletionReasons: Readonly<
  Record<'recreate' | 'remove' | 'update', (set: StatefulSet, pod: Pod) => Reason>
> = {
  recreate: (_, pod) => ['{} has ended', pod.metadata.name],
  remove: (set) => ['{} wants {} replicas', keyOf(set), set.spec.replicas ?? 1],
  update: (set, pod) => ['{} is of an old template of {}', pod.metadata.name, set.metadata.name],
};

/** Builds a new Pod. Ordinals that a rolling update has not reached keep the current revision. */
function podFor(set: StatefulSet, revisions: Revisions, ordinal: number): object {
  const { type, rollingUpdate } = set.spec.updateStrategy ?? {};
  const heldBack = (rollingUpdate ? rollingUpdate.partition : set.status?.currentReplicas) ?? 0;
  return type !== 'OnDelete' && ordinal < startOrdinalOf(set) + heldBack
    ? statefulPod(set, revisions.currentTemplate, ordinal, revisions.current)
    : statefulPod(set, set.spec.template, ordinal, revisions.update);
}

function recreatingEvent(set: StatefulSet, { metadata, status }: Pod): ObjectEvent {
  const start = `StatefulSet ${keyOf(set)} is recreating`;
  return status?.phase === 'Failed'
    ? objectEvent(set, 'Warning', 'RecreatingFailedPod', `${start} failed Pod ${metadata.name}`)
    : objectEvent(
        set,
        'Normal',
        'RecreatingTerminatedPod',
        `${start} terminated Pod ${metadata.name}`,
      );
}
