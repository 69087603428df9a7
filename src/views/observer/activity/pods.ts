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
  learner,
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
  const life = lifecycleActivity(write, () => lifecycleDetails(write, pod));
  if (life?.did === 'stopping' && nodeController.test(user)) {
    return draft(at, user, 'evicted', options);
  }
  if (life !== undefined || previous === undefined) return life;
  if (pod.metadata.deletionTimestamp !== undefined) {
    const { deletionGracePeriodSeconds: grace = 0 } = pod.metadata;
    if (grace === 0 || grace === previous.metadata.deletionGracePeriodSeconds) return undefined;
    return draft(at, user, 'grace-shortened', { ...options, facts: { grace } });
  }
  if (pod.spec?.nodeName !== previous.spec?.nodeName) {
    const facts = { feasible: decisionOf(pod)?.feasible ?? 0 };
    return draft(at, user, 'placed', { ...options, facts });
  }
  if (pod.spec !== previous.spec && imagesOf(pod) !== imagesOf(previous)) {
    const facts = { images: imagesOf(pod), before: imagesOf(previous) };
    return draft(at, user, 'renewed', { ...options, facts, about: facts.before });
  }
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
    if (nodeController.test(user)) return draft(at, user, 'strayed', options);
    const why = failsReadinessProbe(pod, previous) ? 'probe' : '';
    return draft(at, user, 'unready', { ...options, facts: { why }, about: why });
  }
  const unplaced = podCondition(pod, 'PodScheduled');
  const isChanged = unplaced?.message !== podCondition(previous, 'PodScheduled')?.message;
  if (unplaced?.status !== 'False' || !isChanged) return undefined;
  const facts = { message: filterResultOf(unplaced.message ?? '', decisionOf(pod)) };
  return draft(at, user, 'unplaced', { ...options, facts, about: facts.message });
}

/** Whether a container with a readiness probe is no longer ready, although it has kept running. */
const failsReadinessProbe = ({ spec, status }: Pod, previous: Pod): boolean =>
  (status?.containerStatuses ?? []).some(
    ({ name, ready, state, containerID }) =>
      !ready &&
      state?.running &&
      spec?.containers.some((each) => each.name === name && each.readinessProbe) &&
      previous.status?.containerStatuses?.some((each) => each.containerID === containerID),
  );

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
  return draft(write.at, write.user, 'relabelled', {
    ...options,
    about: `${facts.before} ${facts.after}`,
  });
}

const imagesOf = ({ spec }: Pod): string =>
  spec?.containers?.map(({ image }) => image).join(', ') ?? '';

/** Returns what a sentence says about a Pod's creation or deletion, which depends on who did it. */
function lifecycleDetails(
  { user, previous, cluster }: ObservedWrite,
  pod: Pod,
): { facts?: Activity['facts']; about?: string } {
  if (user === learner) {
    if (previous === undefined) return { facts: { images: imagesOf(pod) }, about: imagesOf(pod) };
    const { deletionGracePeriodSeconds: grace = 0 } = pod.metadata;
    const isEviction = podCondition(pod, 'DisruptionTarget')?.reason === 'EvictionByEvictionAPI';
    return { facts: { grace, isEviction: Number(isEviction) }, about: `${grace}` };
  }
  const owner = ownerOf<ReplicaSet>(pod, cluster);
  if (owner?.kind !== 'ReplicaSet' || !user.endsWith(':replicaset-controller')) return {};
  let had = 0;
  for (const each of cluster.of<Pod>('Pod').values()) {
    if (controllerOf(each)?.uid === owner.metadata.uid && isPodActive(each)) had += 1;
  }
  const wanted = owner.spec?.replicas ?? 0;
  return {
    facts: { owner: owner.metadata.name, wanted, had },
    about: `${owner.metadata.uid} ${wanted}`,
  };
}

/** Returns a label that the owner's selector requires and the Pod no longer has. */
function missedLabel(pod: Pod, cluster: ClusterState): string {
  const { matchLabels = {} } = ownerOf<ReplicaSet>(pod, cluster)?.spec?.selector ?? {};
  const missed = Object.entries(matchLabels).find(
    ([key, value]) => pod.metadata.labels?.[key] !== value,
  );
  return missed === undefined ? '' : missed.join('=');
}
