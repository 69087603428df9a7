/** Runs every filter on a node, for the pictures. A scheduling cycle stops at the first that fails. */
import type { ReconcileView } from '../client/index.ts';
import type { SchedulerSnapshot } from './cache.ts';
import { pluginsFor, withPods } from './node-check.ts';
import type { NodeInfo, PodInfo } from './node-info.ts';
import type { NodeRejection } from './plugin.ts';

export interface FailedFilter {
  readonly plugin: string;
  readonly reasons: readonly string[];
}

export interface NodeReport {
  readonly node: string;
  /** In the order of the filters, so the first is the one that the Pod's event counts. */
  readonly failures: readonly FailedFilter[];
  /** The millicores and bytes that are neither requested nor kept for nominated Pods. */
  readonly free: { readonly cpu: number; readonly memory: number };
  /** The node's labels, spec and Pods in one string. Once it differs, the report is out of date. */
  readonly basis: string;
}

/** Returns a function that reports on a node. It is valid until the Pods of any node change. */
export function prepareReport(
  pod: PodInfo,
  snapshot: SchedulerSnapshot,
  view: ReconcileView,
): (node: NodeInfo) => NodeReport {
  const failuresOn = prepareFilters(pod, snapshot, view);
  return (node) => {
    const nominees = snapshot.nominations
      .on(node.name)
      .filter(
        ({ key, priority }) => key !== pod.key && priority >= pod.priority && !node.pods.has(key),
      );
    const { crowded, free } = withPods(node, nominees, () => ({
      crowded: nominees.length > 0 ? prepareFilters(pod, snapshot, view)(node) : [],
      free: {
        cpu: node.allocatableMilliCpu - node.milliCpu,
        memory: node.allocatableMemory - node.memory,
      },
    }));
    const others = failuresOn(node).filter((own) =>
      crowded.every((one) => one.plugin !== own.plugin),
    );
    const { metadata, spec } = node.node;
    const basis = JSON.stringify([metadata.labels, spec, [...node.pods.keys()].sort()]);
    return { node: node.name, failures: [...crowded, ...others], free, basis };
  };
}

function prepareFilters(
  pod: PodInfo,
  snapshot: SchedulerSnapshot,
  view: ReconcileView,
): (node: NodeInfo) => FailedFilter[] {
  const early: FailedFilter[] = [];
  const filters: [string, (node: NodeInfo) => NodeRejection | undefined][] = [];
  for (const { name: plugin, preFilter, filter } of pluginsFor(pod, snapshot)) {
    const refusal = preFilter?.(pod, snapshot, view);
    const prepared = refusal ? undefined : filter?.(pod, snapshot, view);
    if (refusal) early.push({ plugin, reasons: refusal.reasons });
    if (prepared) filters.push([plugin, prepared]);
  }
  return (node) => [
    ...early,
    ...filters.flatMap(([plugin, filter]) => {
      const reasons = filter(node)?.reasons;
      return reasons ? { plugin, reasons } : [];
    }),
  ];
}
