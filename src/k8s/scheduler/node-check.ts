/**
 * Checks whether a Pod passes all filters on a node. The rules are those of
 * pkg/scheduler/framework/runtime/framework.go.
 */
import type { ReconcileView } from '../client/index.ts';
import type { SchedulerSnapshot } from './cache.ts';
import type { NodeInfo, PodInfo } from './node-info.ts';
import type { NodeFilter, SchedulerPlugin } from './plugin.ts';
import { plugins } from './plugins/index.ts';
import type { RejectedNode } from './schedule.ts';

/** Returns why a node is rejected, or undefined if it passes. */
type NodeCheck = (node: NodeInfo) => RejectedNode | undefined;

export const pluginsFor = (
  { pod }: PodInfo,
  { profiles }: SchedulerSnapshot,
): readonly SchedulerPlugin[] => profiles?.get(pod.spec.schedulerName ?? '') ?? plugins;

/** Calls `evaluate` while some more Pods are on a node. */
export function withPods<T>(node: NodeInfo, pods: readonly PodInfo[], evaluate: () => T): T {
  for (const pod of pods) node.add(pod);
  const result = evaluate();
  for (const { key } of pods) node.remove(key);
  return result;
}

/** Prepares a Pod's check, which is costly. The check is valid until the Pods of any node change. */
export function prepareCheck(
  pod: PodInfo,
  snapshot: SchedulerSnapshot,
  view: ReconcileView,
): NodeCheck {
  const check = combineFilters(pod, snapshot, view);
  const { nominations } = snapshot;
  if (nominations.isEmpty) return check;
  const goesFirst = ({ key, priority }: PodInfo): boolean =>
    key !== pod.key && priority >= pod.priority;
  const checkWith = (node: NodeInfo, nominees: readonly PodInfo[]) =>
    withPods(node, nominees, () => combineFilters(pod, snapshot, view)(node));
  return (node) => {
    const nominees = nominations.on(node.name);
    if (!nominees.some(goesFirst)) return check(node);
    // The nominated Pods may end up elsewhere, so the node must also pass without them.
    return checkWith(node, nominees.filter(goesFirst)) ?? check(node);
  };
}

function combineFilters(pod: PodInfo, snapshot: SchedulerSnapshot, view: ReconcileView): NodeCheck {
  const filters: { readonly plugin: string; readonly filter: NodeFilter }[] = [];
  for (const plugin of pluginsFor(pod, snapshot)) {
    const filter = plugin.filter?.(pod, snapshot, view);
    if (filter !== undefined) filters.push({ plugin: plugin.name, filter });
  }
  return (node) => {
    for (const { plugin, filter } of filters) {
      const rejection = filter(node);
      if (rejection !== undefined) return { node, plugin, rejection };
    }
    return undefined;
  };
}
