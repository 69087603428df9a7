/** Narrates Pods: creation, scheduling, readiness, ownership and deletion. */
import { isPodActive, isPodReady, podCondition } from '../../../api/kinds/pod/queries.ts';
import type { Pod, ReplicaSet } from '../../../api/types.gen.ts';
import type { ClusterState } from '../../../trace/cluster-state.ts';
import type { DecisionTable } from '../../../k8s/scheduler/decision-table.ts';
import { formatNodeAvailability } from '../../../k8s/scheduler/fit-error.ts';
import type { Activity } from '../../views.ts';
import {
  type ActivityDraft,
  type ObservedWrite,
  controllerOf,
  draft,
  lifecycleActivity,
  ownerOf,
  narratedObjectOf,
} from './draft.ts';

const nodeController = /:node-controller$/;

/** Returns the scheduler's last decision about a Pod. */
export type DecisionLookup = (pod: Pod) => DecisionTable | undefined;

export function podActivity(
  write: ObservedWrite,
  decisionOf: DecisionLookup,
): ActivityDraft | undefined {
  const { at, user, cluster } = write;
  const pod = write.object as Pod;
  const previous = write.previous as Pod | undefined;
  const things = [narratedObjectOf(pod)];
  const options = { because: write.because, things };
  const controller = controllerOf(pod);
  const about = controller?.uid ?? '';
  const life = lifecycleActivity(write, () => {
    const facts = factsOf(pod, cluster);
    return { facts, about: facts['wanted'] === undefined ? '' : `${about} ${facts['wanted']}` };
  });
  if (life?.did === 'stopping' && nodeController.test(user)) {
    return draft(at, user, 'evicted', { ...options, about: pod.spec?.nodeName ?? '' });
  }
  if (life !== undefined || previous === undefined) return life;
  if (pod.metadata.deletionTimestamp !== undefined) return undefined;
  if (pod.spec?.nodeName !== previous.spec?.nodeName) return draft(at, user, 'placed', options);
  const owner = controllerOf(previous);
  if (owner !== undefined && controller === undefined) {
    const facts = { owner: owner.name, label: missedLabel(previous, cluster) };
    return draft(at, user, 'released', { ...options, facts, about: owner.uid });
  }
  if (owner === undefined && controller !== undefined) {
    return draft(at, user, 'adopted', { ...options, facts: { owner: controller.name }, about });
  }
  return stateActivity(write, pod, previous, decisionOf) ?? labelActivity(write, pod, previous);
}

function stateActivity(
  write: ObservedWrite,
  pod: Pod,
  previous: Pod,
  decisionOf: DecisionLookup,
): ActivityDraft | undefined {
  const { at, user, because } = write;
  const options = { because, things: [narratedObjectOf(pod)] };
  if (pod.status?.reason === 'Evicted' && previous.status?.reason !== 'Evicted') {
    const { message = '' } = pod.status;
    const isRejected = message.startsWith('Pod was rejected');
    const resource = /resource: ephemeral|DiskPressure/.test(message) ? 'disk' : 'memory';
    const cause = isRejected || message.startsWith('The node was low') ? resource : 'limit';
    const facts = { cause, isRejected: Number(isRejected) };
    return draft(at, user, 'evicted', {
      ...options,
      facts,
      about: `${user} ${cause} ${isRejected}`,
    });
  }
  if (isPodReady(pod) !== isPodReady(previous)) {
    if (isPodReady(pod)) return draft(at, user, 'ready', options);
    if (pod.status?.phase === 'Succeeded') return draft(at, user, 'finished', options);
    return draft(at, user, nodeController.test(user) ? 'strayed' : 'unready', options);
  }
  const unplaced = podCondition(pod, 'PodScheduled');
  const isChanged = unplaced?.message !== podCondition(previous, 'PodScheduled')?.message;
  if (unplaced?.status !== 'False' || !isChanged) return undefined;
  const facts = { message: filterResultOf(unplaced.message ?? '', decisionOf(pod)) };
  return draft(at, user, 'unplaced', { ...options, facts, about: facts.message });
}

/**
 * Returns the scheduler's message without its end, which is about preemption. If the message hides
 * the taints, they come from the decision.
 */
function filterResultOf(message: string, decision: DecisionTable | undefined): string {
  const named =
    message.includes('taint(s)') && decision?.feasible === 0
      ? formatNodeAvailability(decision.ruledOut, decision.evaluated.reasons.flat())
      : message;
  return named.replace(/\.( (preemption: |no new claims|not found).*)?$/s, '');
}

function labelActivity(write: ObservedWrite, pod: Pod, previous: Pod): ActivityDraft | undefined {
  const [before, after] = [previous.metadata.labels ?? {}, pod.metadata.labels ?? {}];
  const changed = [...new Set([...Object.keys(before), ...Object.keys(after)])].find(
    (key) => before[key] !== after[key],
  );
  if (changed === undefined) return undefined;
  const pairOf = (labels: Readonly<Record<string, string>>): string =>
    labels[changed] === undefined ? '' : `${changed}=${labels[changed]}`;
  const facts = { before: pairOf(before), after: pairOf(after) };
  const options = { because: write.because, things: [narratedObjectOf(pod)], facts };
  return draft(write.at, write.user, 'relabelled', { ...options, about: facts.after });
}

/** Returns the ReplicaSet's desired and previous Pod counts, or the images of any other Pod. */
function factsOf(pod: Pod, cluster: ClusterState): Activity['facts'] {
  const owner = ownerOf<ReplicaSet>(pod, cluster);
  const { deletionGracePeriodSeconds: grace } = pod.metadata;
  const wait = grace === undefined ? {} : { grace };
  if (owner?.kind !== 'ReplicaSet') {
    const images = pod.spec?.containers?.map(({ image }) => image).join(', ') ?? '';
    return { images, ...wait };
  }
  let had = 0;
  for (const each of cluster.of<Pod>('Pod').values()) {
    if (controllerOf(each)?.uid === owner.metadata.uid && isPodActive(each)) had += 1;
  }
  return { owner: owner.metadata.name, wanted: owner.spec?.replicas ?? 0, had, ...wait };
}

/** Returns a label that the owner's selector requires and the Pod no longer has. */
function missedLabel(pod: Pod, cluster: ClusterState): string {
  const { matchLabels = {} } = ownerOf<ReplicaSet>(pod, cluster)?.spec?.selector ?? {};
  const missed = Object.entries(matchLabels).find(
    ([key, value]) => pod.metadata.labels?.[key] !== value,
  );
  return missed === undefined ? '' : missed.join('=');
}
