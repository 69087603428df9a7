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

/** Kubelets renew their Lease every 10 seconds. After this long a renewal counts as missed. */
const missedMs = 14_000;
const kubeletLeaseSeconds = 40;

/** Tracks when each node last renewed its Lease. */
export class Heartbeats {
  private readonly lastHeartbeats = new Map<string, number>();
  private readonly missed = new Set<string>();
  private renewedAt = 0;

  /** Returns a draft for a node with an overdue heartbeat. Called when another Lease is renewed. */
  activityOf(at: number, cluster: ClusterState): ActivityDraft | undefined {
    // No Lease was renewed at all: the control plane was down, not a node.
    if (at - this.renewedAt >= missedMs) return undefined;
    for (const [name, heartbeatAt] of this.lastHeartbeats) {
      if (at - heartbeatAt < missedMs || this.missed.has(name)) continue;
      const node = cluster.find<Node>('Node', name);
      if (node === undefined || readyOf(node) !== 'True') continue;
      const facts = {
        seconds: Math.round((at - heartbeatAt) / 1000),
        grace: nodeMonitorGracePeriodMs / 1000,
      };
      return draft(at, 'system:serviceaccount:kube-system:node-controller', 'silent', {
        things: [narratedMachine(name)],
        facts,
        dueAt: heartbeatAt + nodeMonitorGracePeriodMs,
      });
    }
    return undefined;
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
  const { at, user, because, cluster } = write;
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
  if (isCordoned !== (previous.spec?.unschedulable === true)) {
    return draft(at, user, isCordoned ? 'cordoned' : 'uncordoned', options);
  }
  const [before, after] = [taintsOf(previous), taintsOf(node)];
  const added = after.filter((taint) => !before.includes(taint));
  const evicting = node.spec?.taints?.find(
    (taint) => taint.effect === 'NoExecute' && added.includes(taintText(taint)),
  );
  if (evicting !== undefined) {
    const facts = evictionFacts(node.metadata.name, evicting, cluster);
    const wait = facts.seconds > 0 ? { dueAt: at + facts.seconds * 1000 } : {};
    return draft(at, user, 'evicting', { ...options, facts, ...wait });
  }
  const [first] = added;
  if (first !== undefined)
    return draft(at, user, 'tainted', { ...options, facts: { taint: first } });
  const isFree = before.length > 0 && after.length === 0;
  return isFree ? draft(at, user, 'untainted', options) : undefined;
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
function evictionFacts(node: string, taint: Taint, cluster: ClusterState) {
  const pods = [...cluster.of<Pod>('Pod').values()].filter(
    (pod) => pod.spec?.nodeName === node && isPodActive(pod),
  );
  const own = pods.filter(({ metadata }) => !isSystemNamespace(metadata.namespace ?? ''));
  const tolerated = (own.length > 0 ? own : pods).map((pod) => toleratedSeconds(pod, [taint]));
  const limits = tolerated.filter(Number.isFinite).toSorted((a, b) => a - b);
  return {
    taint: taintText(taint),
    leaving: limits.length,
    staying: tolerated.length - limits.length,
    seconds: limits[0] ?? 0,
    lastSeconds: limits.at(-1) ?? 0,
    isSystem: Number(own.length === 0),
  };
}
