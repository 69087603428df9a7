import { amountOf, podRequests } from '../../api/kinds/pod/queries.ts';
import type { Node, Pod, Toleration } from '../../api/types.gen.ts';
import { type SafetyInvariant, nameOf } from './invariant.ts';
import type { InvariantView } from './view.ts';

/** The scheduler may not have seen changes that are newer than this. */
const propagationMs = 1_000;
/**
 * How long a cache can be stale after an API server outage. A reflector backs off for up to a minute
 * before it watches again, and once more before it lists if its resourceVersion is too old.
 */
const watchBackoffMs = 2 * 60_000;

/** The scheduler binds a Pod only to a node that has room, whose taints and labels it accepts. */
export const podsFitNodes: SafetyInvariant = {
  holds: 'always',
  name: 'Pods are bound to nodes that they fit',
  check(view, change) {
    if (change.type !== 'write' || change.isGone || change.object.kind !== 'Pod') return [];
    const pod = change.object as Pod;
    const name = pod.spec?.nodeName;
    // A Pod that is created with a nodeName bypasses the scheduler.
    if (name === undefined || change.before === undefined) return [];
    if ((change.before as Pod).spec?.nodeName !== undefined) return [];
    const node = view.find<Node>('Node', name);
    const isRecent =
      view.now - (view.nodeChangedAt.get(name) ?? 0) < propagationMs ||
      view.now - view.brokenAt < watchBackoffMs;
    if (node === undefined) {
      return isRecent ? [] : [`${nameOf(pod)} is bound to ${name}, which does not exist`];
    }
    return [...overcommitted(view, node), ...(isRecent ? [] : constraintViolations(pod, node))];
  },
};

function overcommitted(view: InvariantView, node: Node): string[] {
  const total: Record<string, number> = {};
  let count = 0;
  for (const pod of view.of<Pod>('Pod').values()) {
    if (pod.spec?.nodeName !== node.metadata.name) continue;
    if (/Succeeded|Failed/.test(pod.status?.phase ?? '')) continue;
    count += 1;
    const requests = podRequests(pod);
    for (const name in requests) total[name] = (total[name] ?? 0) + (requests[name] ?? 0);
  }
  const allocatable = node.status?.allocatable ?? {};
  const over = Object.keys(total).filter(
    (name) => (total[name] ?? 0) > amountOf(name, String(allocatable[name] ?? '0')),
  );
  if (count > Number(allocatable['pods'] ?? 110)) over.push('pods');
  return over.map((name) => `${nameOf(node)} has requests that exceed its allocatable ${name}`);
}

function constraintViolations(pod: Pod, node: Node): string[] {
  const wrong: string[] = [];
  const who = `${nameOf(pod)} is bound to ${node.metadata.name}`;
  for (const { key, value = '', effect } of node.spec?.taints ?? []) {
    if (effect === 'PreferNoSchedule') continue;
    const tolerated = (pod.spec?.tolerations ?? []).some((toleration) =>
      tolerates(toleration, { key, value, effect: effect ?? '' }),
    );
    if (!tolerated) wrong.push(`${who}, whose taint ${key}:${effect} it does not tolerate`);
  }
  const labels = node.metadata.labels ?? {};
  for (const [key, value] of Object.entries(pod.spec?.nodeSelector ?? {})) {
    if (labels[key] !== value) wrong.push(`${who}, which is not labelled ${key}=${value}`);
  }
  return wrong;
}

function tolerates(
  toleration: Toleration,
  taint: { readonly key: string; readonly value: string; readonly effect: string },
): boolean {
  const { key = '', value = '', effect = '', operator = 'Equal' } = toleration;
  if (effect !== '' && effect !== taint.effect) return false;
  if (key !== '' && key !== taint.key) return false;
  return operator === 'Exists' || value === taint.value;
}
