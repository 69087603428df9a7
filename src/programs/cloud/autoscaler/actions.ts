/** Turns the autoscaler's decisions into writes and Events. The texts are those of the real one. */
import type { NodeReport } from '../../../api/autoscaler-report.ts';
import { isPodActive, isPodFinished } from '../../../api/kinds/pod/queries.ts';
import { maxNodesInZone, nodePools, poolName, totalSizeOf } from '../../../api/node-pool.ts';
import { type ApiObject, keyOf } from '../../../api/object.ts';
import type { Pod } from '../../../api/types.gen.ts';
import {
  type ApiWrite,
  type ObjectEvent,
  objectEvent,
  type Reason,
} from '../../../k8s/client/index.ts';
import { annotationOf, belongsToNode, mustMove } from './pod-rules.ts';
import { type Member, minuteMs, type PoolState } from './pool-state.ts';
import { podsOn, utilizationOf } from './scale-down.ts';
import type { ScaleUp } from './scale-up.ts';
import { groupName, statusObject } from './status-map.ts';

/** A write, and the Events to record if it succeeds. */
export interface Action {
  readonly write: ApiWrite;
  readonly events: readonly ObjectEvent[];
}

const candidateTaint = 'DeletionCandidateOfClusterAutoscaler';
const deletionTaint = 'ToBeDeletedByClusterAutoscaler';
const maxGraceSeconds = 600;
/** A Pod of a dead node never finishes terminating. It is waited for this much longer than its grace period. */
const terminationMarginMs = 30_000;

const normal = (about: ApiObject, reason: string, message: string): ObjectEvent =>
  objectEvent(about, 'Normal', reason, message);

type Sizes = Readonly<Record<string, number>>;

/** Returns a change of the sizes that fails if someone else has changed them. */
const resize = (from: Sizes, to: Sizes, because: Reason, more: object[] = []): ApiWrite => ({
  verb: 'patch',
  kind: nodePools,
  key: poolName,
  patch: 'json',
  body: [
    { op: 'test', path: '/spec/sizes', value: from },
    { op: 'replace', path: '/spec/sizes', value: to },
    ...more,
  ],
  because,
});

/** Grows each zone with a write of its own, whose reason names a Pod that needs it. */
export function growZones({ pool }: PoolState, { newNodes, decisions }: ScaleUp): Action[] {
  let { sizes } = pool.spec;
  return [...new Set(newNodes.map(({ zone }) => zone))].map((zone) => {
    const added = newNodes.filter((one) => one.zone === zone);
    const before = sizes;
    const from = before[zone] ?? 0;
    const to = from + added.length;
    sizes = { ...before, [zone]: to };
    const pod = keyOf(added[0]?.pod as Pod);
    const [group, max] = [groupName(zone), `(max: ${maxNodesInZone})`];
    const change = `to ${to} instead of ${from} ${max}`;
    const triggered = `pod triggered scale-up: [{${group} ${from}->${to} ${max}}]`;
    return {
      write: resize(before, sizes, [
        '{} needs a new node: {} grows from {} to {}',
        pod,
        zone,
        from,
        to,
      ]),
      events: [
        normal(statusObject, 'ScaledUpGroup', `Scale-up: setting group ${group} size ${change}`),
        normal(statusObject, 'ScaledUpGroup', `Scale-up: group ${group} size set ${change}`),
        ...decisions
          .filter((one) => one.verdict === 'NodeComing' && one.zone === zone && one.isNew)
          .map((one) => normal(one.pod, 'TriggeredScaleUp', triggered)),
      ],
    };
  });
}

/** Repeats an Event NotTriggerScaleUp this often. The real autoscaler's spam filter has that effect. */
const repeatMs = 5 * minuteMs;

export function refusalEvents(
  { last, view }: PoolState,
  { decisions }: ScaleUp,
  scanMs: number,
): ObjectEvent[] {
  const known = new Map(last.pods.map(({ uid, verdict }) => [uid, verdict]));
  const isRepeated = view.nowMs % repeatMs < scanMs;
  return decisions
    .filter(({ refusal }) => refusal !== undefined)
    .filter(({ pod, verdict }) => isRepeated || known.get(pod.metadata.uid) !== verdict)
    .map(({ pod, refusal }) =>
      normal(pod, 'NotTriggerScaleUp', `pod didn't trigger scale-up: ${refusal}`),
    );
}

const hasTaint = ({ node }: Member, key: string): boolean =>
  node.spec?.taints?.some((taint) => taint.key === key) ?? false;

/** Makes a node's taints and its cordon follow its verdict. */
export function markNode(state: PoolState, member: Member, report: NodeReport): Action[] {
  const { name, node } = member;
  const { verdict, utilization, since = '' } = report;
  const isRemoving = verdict === 'Removing';
  const isCandidate = isRemoving || verdict === 'Unneeded';
  const wasRemoving = hasTaint(member, deletionTaint);
  if (isRemoving === wasRemoving && isCandidate === hasTaint(member, candidateTaint)) return [];
  const value = String(Date.parse(since) / 1000);
  const present = node.spec?.taints ?? [];
  const own = (key: string, effect: string) =>
    present.find((taint) => taint.key === key) ?? { key, value, effect };
  const taints = [
    ...present.filter(({ key }) => key !== candidateTaint && key !== deletionTaint),
    ...(isCandidate ? [own(candidateTaint, 'PreferNoSchedule')] : []),
    ...(isRemoving ? [own(deletionTaint, 'NoSchedule')] : []),
  ];
  const cordon = isRemoving === wasRemoving ? {} : { unschedulable: isRemoving || null };
  const { resourceVersion } = node.metadata;
  const write: ApiWrite = {
    verb: 'patch',
    kind: 'Node',
    key: name,
    patch: 'merge',
    body: {
      metadata: { resourceVersion },
      spec: { taints: taints.length > 0 ? taints : null, ...cordon },
    },
    because: isRemoving
      ? ['{} has been unneeded for long enough', name]
      : isCandidate
        ? ['{} is unneeded at {}%', name, utilization]
        : ['{} stays after all', name],
  };
  return [{ write, events: isRemoving && !wasRemoving ? startEvents(state, member) : [] }];
}

function startEvents(state: PoolState, { name, node }: Member): ObjectEvent[] {
  const pods = podsOn(state, name);
  const moving = pods.filter(mustMove).map(({ metadata }) => metadata.name);
  const { cpu, memory } = utilizationOf(node, pods);
  const highest = cpu > memory ? `cpu ${cpu}` : `memory ${memory}`;
  return [
    normal(node, 'ScaleDown', 'marked the node as toBeDeleted/unschedulable'),
    moving.length === 0
      ? normal(statusObject, 'ScaleDownEmpty', `Scale-down: removing empty node "${name}"`)
      : normal(
          statusObject,
          'ScaleDown',
          `Scale-down: removing node ${name}, utilization: {${cpu} ${memory} 0 ${highest}}, pods to reschedule: ${moving.join(',')}`,
        ),
  ];
}

/** Evicts the Pods of a node that has its taint. A refused eviction is repeated in the next scan. */
export function evictPods(state: PoolState, member: Member, { since = '' }: NodeReport): Action[] {
  if (!hasTaint(member, deletionTaint)) return [];
  // A DaemonSet that tolerates every taint replaces its Pod at once.
  const asksForEviction = (pod: Pod): boolean =>
    annotationOf(pod, 'enable-ds-eviction') === 'true' &&
    (pod.metadata.creationTimestamp ?? '') < since;
  return podsOn(state, member.name)
    .filter((pod) => isPodActive(pod) && (!belongsToNode(pod) || asksForEviction(pod)))
    .map((pod) => {
      const { name, namespace } = pod.metadata;
      const grace = Math.min(pod.spec.terminationGracePeriodSeconds ?? 30, maxGraceSeconds);
      return {
        write: {
          verb: 'create',
          kind: 'Pod',
          key: keyOf(pod),
          subresource: 'eviction',
          body: {
            apiVersion: 'policy/v1',
            kind: 'Eviction',
            metadata: { name, namespace },
            deleteOptions: { gracePeriodSeconds: grace },
          },
          because: ['the autoscaler removes the unneeded node {}', member.name],
        },
        events: [normal(pod, 'ScaleDown', 'deleting pod for node scale down')],
      };
    });
}

/** Whether a node has its taint, and no Pod that is still worth waiting for. */
export const isDrained = (state: PoolState, member: Member): boolean =>
  hasTaint(member, deletionTaint) &&
  podsOn(state, member.name).every(
    (pod) =>
      belongsToNode(pod) ||
      isPodFinished(pod) ||
      (isPodActive(pod) && !mustMove(pod)) ||
      state.view.nowMs > Date.parse(pod.metadata.deletionTimestamp ?? '') + terminationMarginMs,
  );

export function failureEvents(state: PoolState, { name, node }: Member): ObjectEvent[] {
  const pods = podsOn(state, name).filter(mustMove);
  const errors = pods.map((pod) => `failed to evict pod ${keyOf(pod)} within allowed timeout`);
  const message = `failed to drain and delete node: Failed to drain node /${name}, due to following errors: [${errors.join(' ')}]`;
  return [
    ...pods.map((pod) =>
      objectEvent(pod, 'Warning', 'ScaleDownFailed', 'failed to delete pod for ScaleDown'),
    ),
    objectEvent(node, 'Warning', 'ScaleDownFailed', message),
  ];
}

/** Returns the write that makes the pool delete these machines. */
function shrink(
  { pool: { spec } }: PoolState,
  machines: readonly { readonly name: string; readonly zone: string }[],
  key: '{} is drained: the pool shrinks to {}' | '{} did not start: the pool shrinks to {}',
): ApiWrite {
  const sizes = { ...spec.sizes };
  for (const { zone } of machines) sizes[zone] = Math.max(0, (sizes[zone] ?? 0) - 1);
  const names = machines.map(({ name }) => name);
  const remove = { op: 'add', path: '/spec/remove', value: [...(spec.remove ?? []), ...names] };
  return resize(spec.sizes, sizes, [key, names.join(', '), totalSizeOf({ sizes })], [remove]);
}

export const removeNodes = (state: PoolState, members: readonly Member[]): Action => ({
  write: shrink(state, members, '{} is drained: the pool shrinks to {}'),
  events: members.flatMap((member) => [
    normal(member.node, 'ScaleDown', 'nodes removed by cluster autoscaler'),
    member.last?.wasEmpty
      ? normal(statusObject, 'ScaleDownEmpty', `Scale-down: empty node ${member.name} removed`)
      : normal(statusObject, 'ScaleDown', `Scale-down: node ${member.name} removed with drain`),
  ]),
});

export const removeOverdue = (state: PoolState): Action => ({
  write: shrink(state, state.overdue, '{} did not start: the pool shrinks to {}'),
  events: state.overdue.map(({ name }) =>
    normal(statusObject, 'DeleteUnregistered', `Removed unregistered node ${name}`),
  ),
});
