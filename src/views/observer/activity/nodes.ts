/** Narrates Nodes: missed heartbeats, taints, evictions and recovery. */
import { isPodActive } from '../../../api/kinds/pod/queries.ts';
import type { ApiObject } from '../../../api/object.ts';
import type { Lease, Node, Pod, Taint } from '../../../api/types.gen.ts';
import { nodeMonitorGracePeriodMs } from '../../../k8s/controllers/node-lifecycle/grace-period.ts';
import { toleratedSeconds } from '../../../k8s/controllers/node-lifecycle/taint-eviction.ts';
import type { ClusterState } from '../../../trace/cluster-state.ts';
import { isSystemNamespace } from '../../machine-views.ts';
import { notReadyOf } from '../machine-view.ts';
import {
  type ActivityDraft,
  type ObservedWrite,
  draft,
  lifecycleActivity,
  narratedMachine,
} from './draft.ts';
import type { ConditionalWait } from './waits.ts';

/** Kubelets renew their Lease every 10 seconds. After this long a renewal counts as missed. */
const missedMs = 14_000;
const kubeletLeaseSeconds = 40;

/** Tracks when each node last renewed its Lease. */
export class Heartbeats {
  private readonly lastHeartbeats = new Map<string, number>();
  private readonly missed = new Set<string>();
  private renewedAt = 0;

  /** Returns a draft for the nodes with an overdue heartbeat. Called when another Lease is renewed. */
  activityOf(at: number, cluster: ClusterState): ActivityDraft | undefined {
    // No Lease was renewed at all: the control plane was down, not a node.
    if (at - this.renewedAt >= missedMs) return undefined;
    const overdue = [...this.lastHeartbeats].flatMap(([name, heartbeatAt]) => {
      if (at - heartbeatAt < missedMs || this.missed.has(name)) return [];
      const node = cluster.find<Node>('Node', name);
      return node && readyOf(node) === 'True' ? { name, heartbeatAt, uid: node.metadata.uid } : [];
    });
    if (overdue.length === 0) return undefined;
    const last = Math.max(...overdue.map(({ heartbeatAt }) => heartbeatAt));
    const holds = (): boolean =>
      overdue.some(
        ({ name, heartbeatAt, uid }) =>
          this.lastHeartbeats.get(name) === heartbeatAt && cluster.objects.has(uid),
      );
    return draft(at, 'system:serviceaccount:kube-system:node-controller', 'silent', {
      things: overdue.map(({ name }) => narratedMachine(name)),
      facts: { seconds: Math.round((at - last) / 1000), grace: nodeMonitorGracePeriodMs / 1000 },
      wait: { dueAt: last + nodeMonitorGracePeriodMs, holds },
    });
  }

  remember(at: number, object: ApiObject): void {
    if (object.kind !== 'Lease') return;
    const { metadata, spec } = object as Lease;
    this.renewedAt = at;
    // Hollow nodes have a longer Lease, and renew it less often.
    const isOfKubelet = (spec?.leaseDurationSeconds ?? 0) <= kubeletLeaseSeconds;
    if (metadata.namespace === 'kube-node-lease' && isOfKubelet) {
      this.lastHeartbeats.set(metadata.name, at);
      this.missed.delete(metadata.name);
    }
    for (const [name, heartbeatAt] of this.lastHeartbeats)
      if (at - heartbeatAt >= missedMs) this.missed.add(name);
  }
}

export function nodeActivity(write: ObservedWrite): ActivityDraft | undefined {
  const { at, user, because } = write;
  const node = write.object as Node;
  const previous = write.previous as Node | undefined;
  const options = { because, things: [narratedMachine(node.metadata.name)] };
  if (previous === undefined && user.startsWith('system:node:')) {
    const facts = { ...notReadyOf(node) };
    return draft(at, user, 'registered', { ...options, facts, about: node.metadata.name });
  }
  const life = lifecycleActivity(write);
  if (life !== undefined || previous === undefined) return life;
  const [was, is] = [readyOf(previous), readyOf(node)];
  if (was !== is && is === 'True') return draft(at, user, 'returned', options);
  if (was === 'True' && is === 'False') {
    return draft(at, user, 'unfit', { ...options, facts: { ...notReadyOf(node) }, about: user });
  }
  if (was === 'True' && is !== 'True') return draft(at, user, 'lost', options);
  const isCordoned = node.spec?.unschedulable === true;
  const repels = taintsOf(node).some((taint) => !taint.endsWith(':PreferNoSchedule'));
  const isSchedulable = Number(!isCordoned && !repels);
  const opening = { ...options, facts: { isSchedulable }, about: `${isSchedulable}` };
  if (isCordoned !== (previous.spec?.unschedulable === true)) {
    return draft(at, user, isCordoned ? 'cordoned' : 'uncordoned', opening);
  }
  const [before, after] = [taintsOf(previous), taintsOf(node)];
  const added = after.filter((taint) => !before.includes(taint));
  const evicting = node.spec?.taints?.find(
    (taint) => taint.effect === 'NoExecute' && added.includes(taintText(taint)),
  );
  if (evicting !== undefined) {
    return draft(at, user, 'evicting', { ...options, ...evictionOf(write, evicting) });
  }
  const [first] = added;
  if (first !== undefined)
    return draft(at, user, 'tainted', { ...options, facts: { taint: first }, about: first });
  const isFree = before.length > 0 && after.length === 0;
  return isFree ? draft(at, user, 'untainted', opening) : undefined;
}

const readyOf = ({ status }: Node): string =>
  status?.conditions?.find(({ type }) => type === 'Ready')?.status ?? '';

/** Returns the Node's taints, except the one that only mirrors a cordon. */
const taintsOf = ({ spec }: Node): readonly string[] =>
  (spec?.taints ?? [])
    .filter(({ key }) => key !== 'node.kubernetes.io/unschedulable')
    .map(taintText);

const taintText = ({ key, value, effect }: Taint): string =>
  `${key}${value ? `=${value}` : ''}:${effect}`;

/**
 * Counts the Pods that a NoExecute taint will evict from a node and those that tolerate it without
 * a limit, with the seconds until the first and the last eviction. It counts the user's Pods, which
 * the cluster view shows; on a node without any, it counts the system's.
 */
function evictionOf(
  { at, object: node, cluster }: ObservedWrite,
  taint: Taint,
): Pick<ActivityDraft, 'facts' | 'wait'> {
  const pods = [...cluster.of<Pod>('Pod').values()].filter(
    (pod) => pod.spec?.nodeName === node.metadata.name && isPodActive(pod),
  );
  const own = pods.filter(({ metadata }) => !isSystemNamespace(metadata.namespace ?? ''));
  const counted = own.length > 0 ? own : pods;
  const tolerated = counted.map((pod) => toleratedSeconds(pod, [taint]));
  const limits = tolerated.filter(Number.isFinite).toSorted((a, b) => a - b);
  const facts = {
    taint: taintText(taint),
    leaving: limits.length,
    staying: tolerated.length - limits.length,
    seconds: limits[0] ?? 0,
    lastSeconds: limits.at(-1) ?? 0,
    isSystem: Number(own.length === 0),
  };
  const isLeaving = ({ metadata }: Pod): boolean => {
    const pod = cluster.objects.get(metadata.uid) as Pod | undefined;
    return !!pod && isPodActive(pod) && toleratedSeconds(pod, [taint]) === facts.seconds;
  };
  const holds: ConditionalWait['holds'] = (record) => {
    const current = cluster.objects.get(node.metadata.uid) as Node | undefined;
    if (current === undefined) return false;
    if (record.type !== 'write') return true;
    if (record.object.metadata.uid === node.metadata.uid)
      return taintsOf(current).includes(facts.taint);
    return (record.object as Pod).spec?.nodeName !== node.metadata.name || counted.some(isLeaving);
  };
  return {
    facts,
    wait: facts.seconds > 0 ? { dueAt: at + facts.seconds * 1000, holds } : undefined,
  };
}
