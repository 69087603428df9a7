/** Finds why no node fits a Pod, by running the scheduler's filters on the present state. */
import { podCondition } from '../../../api/kinds/pod/queries.ts';
import { formatQuantity, quantityOfMillis } from '../../../api/quantity.ts';
import { formatLabels } from '../../../api/selectors.ts';
import type { Node, PersistentVolume, Pod, Taint } from '../../../api/types.gen.ts';
import {
  hardEffects,
  matchesRequiredAffinity,
  untoleratedTaint,
} from '../../../k8s/client/index.ts';
import { matchesVolumeAffinity } from '../../../k8s/client/volume-match.ts';
import { controllerRefOf } from '../../../k8s/controllers/owner.ts';
import { SchedulerCache, type SchedulerSnapshot } from '../../../k8s/scheduler/cache.ts';
import { type NodeInfo, podInfo } from '../../../k8s/scheduler/node-info.ts';
import { defaultSchedulerName } from '../../../k8s/scheduler/plugin.ts';
import { plugins } from '../../../k8s/scheduler/plugins/index.ts';
import { findNodesThatFitPod, type RejectedNode } from '../../../k8s/scheduler/schedule.ts';
import { nearMiss } from '../../../lib/near-miss.ts';
import type { Cause, RuleFinding } from '../diagnosis.ts';
import { type Examination, type Findings, namespaceFlag } from '../examination.ts';
import { followFirst, listOf } from '../findings.ts';
import { activePods, isOutdated, listAll, nameOf, workloadOf } from '../objects.ts';
import { zoneFinding, zoneOfDisk } from './disks.ts';
import { described, fieldFinding, patienceMs, placementView, unknownCause } from './objects.ts';

function takeSnapshot(examination: Examination): SchedulerSnapshot {
  const cache = new SchedulerCache();
  for (const node of listAll<Node>(examination, 'Node')) cache.putNode(node);
  for (const pod of examination.once(activePods))
    if (pod.spec.nodeName) cache.addPod(pod, pod.spec.nodeName);
  return cache.snapshot;
}

/** Returns the workloads whose old Pods still take up room. */
const rollingWorkloads = (examination: Examination): ReadonlySet<object> =>
  new Set(
    examination
      .once(activePods)
      .filter((pod) => isOutdated(pod, examination))
      .map((pod) => workloadOf(pod, examination)),
  );

const rejectionsByTemplate = (): Map<string, readonly RejectedNode[]> => new Map();

/** Returns why each node is rejected, or nothing if one fits. A ReplicaSet's Pods share the result. */
function rejectionsOf(pod: Pod, examination: Examination): readonly RejectedNode[] {
  const owner = controllerRefOf(pod);
  const { uid } = owner?.kind === 'ReplicaSet' ? owner : pod.metadata;
  const known = examination.once(rejectionsByTemplate);
  if (!known.has(uid)) {
    const { nodes, rejected } = findNodesThatFitPod(
      podInfo(pod),
      examination.once(takeSnapshot),
      examination.once(placementView),
      0,
    );
    known.set(uid, nodes.length > 0 ? [] : rejected);
  }
  return known.get(uid) ?? [];
}

export async function checkScheduling(pod: Pod, examination: Examination): Promise<Findings> {
  const {
    metadata: { name, namespace },
    spec,
    status,
  } = pod;
  const gates = listOf((spec.schedulingGates ?? []).map((gate) => gate.name));
  if (gates)
    return [
      {
        cause: { is: 'schedulingGated', gates },
        command: `kubectl get pod ${name}${namespaceFlag(namespace)} -o jsonpath='{.spec.schedulingGates}'`,
      },
    ];
  const view = examination.once(placementView);
  const claims = (spec.volumes ?? []).flatMap(
    ({ persistentVolumeClaim, ephemeral, name: volume }) =>
      view.get(
        'PersistentVolumeClaim',
        `${namespace}/${ephemeral ? `${name}-${volume}` : (persistentVolumeClaim?.claimName ?? '')}`,
      ) ?? [],
  );
  const unbound = await followFirst(claims, examination);
  if (unbound.length > 0) return unbound;
  if (!podCondition(pod, 'PodScheduled')) return checkSchedulerName(pod, examination);
  if (podCondition(pod, 'PodScheduled')?.status !== 'False' || status?.nominatedNodeName) return [];
  const rejected = rejectionsOf(pod, examination);
  if (rejected.length === 0 || rejected[0]?.isFromPreFilter) return [];
  const volumes = claims.flatMap(
    (claim) => view.get('PersistentVolume', claim.spec.volumeName ?? '') ?? [],
  );
  return checkPlacement(pod, volumes, rejected, examination);
}

/** Narrows the nodes down by the Pod's own rules and then by its volumes, and explains the rest. */
async function checkPlacement(
  pod: Pod,
  volumes: readonly PersistentVolume[],
  rejected: readonly RejectedNode[],
  examination: Examination,
): Promise<Findings> {
  const allowed = rejected.filter(({ node }) => matchesRequiredAffinity(pod.spec, node.node));
  if (allowed.length === 0) return [labelFinding(pod, rejected)];
  let candidates = allowed;
  for (const volume of volumes) {
    const reaches = ({ node }: RejectedNode): boolean => matchesVolumeAffinity(volume, node.node);
    candidates = candidates.filter(reaches);
    if (candidates.length > 0) continue;
    if (zoneOfDisk(volume) === undefined)
      return described(volume, { is: 'volumeOnOtherNode', volume: nameOf(volume) });
    if (allowed.some(reaches)) return zoneFinding(volume, 'otherDisk');
    return zoneFinding(volume, rejected.some(reaches) ? 'placement' : 'noNode');
  }
  const findings = await explainRejections(pod, candidates, examination);
  const disk = volumes.find(zoneOfDisk);
  const why = zoneProblems[findings[0]?.cause.is ?? 'unknown'];
  const fitsElsewhere = allowed.some(({ plugin }) => plugin === 'VolumeBinding');
  return disk && why && fitsElsewhere ? zoneFinding(disk, why) : findings;
}

/** The causes that would not stop a Pod without a disk, which could go to another zone. */
const zoneProblems: Partial<Record<Cause['is'], 'cordoned' | 'full'>> = {
  suitableNodesCordoned: 'cordoned',
  requestTooLarge: 'full',
  nodesFull: 'full',
};

async function checkSchedulerName(pod: Pod, examination: Examination): Promise<Findings> {
  const { schedulerName: name = defaultSchedulerName } = pod.spec;
  if (
    name === defaultSchedulerName ||
    examination.since(pod.metadata.creationTimestamp) < patienceMs
  )
    return [];
  const known = examination.observer.actors.schedulerNamed(name)?.workload?.uid;
  const scheduler = examination.once(activePods).findLast((other) => {
    const { metadata } = workloadOf(other, examination);
    return other.spec.schedulerName !== name && (metadata.uid === known || metadata.name === name);
  });
  if (scheduler === undefined)
    return fieldFinding(pod, 'schedulerName', { is: 'schedulerNameUnserved', name });
  const faults = await examination.follow(scheduler);
  if (faults.length > 0) return faults;
  const startedAt = scheduler.status?.containerStatuses?.[0]?.state?.running?.startedAt;
  if (startedAt === undefined || examination.since(startedAt) < patienceMs) return [];
  const command = `kubectl logs ${nameOf(scheduler)}${namespaceFlag(scheduler.metadata.namespace)}`;
  return [{ cause: { is: 'schedulerHasNotBound', name, pod: nameOf(scheduler) }, command }];
}

function labelFinding({ spec }: Pod, rejected: readonly RejectedNode[]): RuleFinding {
  const terms = (
    spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution
      ?.nodeSelectorTerms ?? []
  ).map(({ matchExpressions = [], matchFields = [] }) => [...matchExpressions, ...matchFields]);
  const affinity = terms
    .map((term) =>
      term
        .map(
          ({ key, operator, values }) =>
            `${key} ${operator}${values ? ` (${values.join(', ')})` : ''}`,
        )
        .join(', '),
    )
    .join(' | ');
  const selected = Object.keys(spec.nodeSelector ?? {});
  const keys = new Set([...selected, ...terms.flat().map(({ key }) => key)]);
  const found = rejected
    .flatMap(({ node }) => Object.entries(node.node.metadata.labels ?? {}))
    .filter(([key]) => keys.has(key))
    .map((pair) => pair.join('='));
  const wanted = [selected.length > 0 && formatLabels(spec.nodeSelector), affinity]
    .filter(Boolean)
    .join(', ');
  return {
    cause: { is: 'noNodeHasLabels', wanted, found: listOf(found) },
    command: 'kubectl get nodes --show-labels',
  };
}

/** Returns how many filters a node has passed. The control plane's taint is normal, so it is last. */
const progressOf = ({ plugin, rejection }: RejectedNode): number =>
  rejection.reasons[0]?.includes('node-role.kubernetes.io/control-plane')
    ? -1
    : plugins.findIndex(({ name }) => name === plugin);

/** Explains the rejection of the nodes that came closest to fitting. */
async function explainRejections(
  pod: Pod,
  candidates: readonly RejectedNode[],
  examination: Examination,
): Promise<Findings> {
  const best = candidates.reduce((a, b) => (progressOf(b) > progressOf(a) ? b : a));
  const [reason = ''] = best.rejection.reasons;
  const alike = candidates
    .filter(({ rejection }) => rejection.reasons.includes(reason))
    .map(({ node }) => node);
  const nodes = listOf(alike.map(({ name }) => name).sort());
  if (best.plugin === 'NodeUnschedulable')
    return [{ cause: { is: 'suitableNodesCordoned', nodes }, command: 'kubectl get nodes' }];
  const taint = untoleratedTaint(best.node.taints ?? [], pod.spec.tolerations, hardEffects);
  if (taint?.key.startsWith('node.kubernetes.io/'))
    return followFirst(
      alike.map(({ node }) => node),
      examination,
    );
  if (taint) return described(best.node.node, taintCause(pod, taint, nodes));
  const isNew = examination.since(pod.metadata.creationTimestamp) < patienceMs;
  if (isNew && examination.once(rollingWorkloads).has(workloadOf(pod, examination))) return [];
  if (best.plugin === 'NodeResourcesFit') return described(pod, resourceCause(pod, reason, alike));
  const field = {
    NodePorts: 'hostPort',
    VolumeRestrictions: 'ReadWriteOncePod',
    PodTopologySpread: 'topologySpreadConstraints',
    InterPodAffinity: reason.includes('anti-affinity') ? 'podAntiAffinity' : 'podAffinity',
  }[best.plugin];
  if (field !== undefined) return described(pod, { is: 'placementRuleUnmet', field });
  return isNew ? [] : unknownCause(pod, reason);
}

/** Compares a taint with the toleration that was probably meant for it. */
function taintCause({ spec: { tolerations = [] } }: Pod, taint: Taint, nodes: string): Cause {
  const { key, value = '', effect } = taint;
  const values = { nodes, taint: `${key}${value && `=${value}`}:${effect}` };
  const nearKey = nearMiss(
    key,
    tolerations.flatMap((one) => one.key ?? []),
  );
  const near = tolerations.find((one) => one.key === (nearKey ?? key));
  if (near === undefined) return { is: 'taintNotTolerated', ...values };
  const hasValue = near.operator === 'Exists' || (near.value ?? '') === value;
  const field = near.key === key ? (hasValue ? 'effect' : 'value') : 'key';
  return {
    is: 'tolerationDiffers',
    ...values,
    field,
    wanted: taint[field] || '""',
    found: near[field] || '""',
  };
}

function resourceCause(pod: Pod, reason: string, nodes: readonly NodeInfo[]): Cause {
  const resource = /^Insufficient (.*)/.exec(reason)?.[1];
  if (resource === undefined) return { is: 'nodesFull' };
  const usedOn = ({ milliCpu, memory, others }: NodeInfo): number =>
    ({ cpu: milliCpu, memory })[resource] ?? others.get(resource) ?? 0;
  const free = Math.max(0, ...nodes.map((node) => node.allocatableOf(resource) - usedOn(node)));
  return {
    is: 'requestTooLarge',
    resource,
    wanted: formatAmount(resource, podInfo(pod).requests[resource] ?? 0),
    free: formatAmount(resource, free),
  };
}

function formatAmount(resource: string, amount: number): string {
  if (resource === 'cpu') return formatQuantity(quantityOfMillis(amount));
  if (!/memory|storage|hugepages/.test(resource)) return `${amount}`;
  return amount % 2 ** 30 === 0 ? `${amount / 2 ** 30}Gi` : `${Math.floor(amount / 2 ** 20)}Mi`;
}
