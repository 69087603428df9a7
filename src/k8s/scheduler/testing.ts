/** Makes a whole scheduling decision without a queue, for tests of the plugins. */
import type { ReconcileView } from '../client/index.ts';
import type { SchedulerSnapshot } from './cache.ts';
import type { PodInfo } from './node-info.ts';
import { findNodesThatFitPod, prioritizeNodes, type SchedulingDecision } from './schedule.ts';

export function schedulePod(
  pod: PodInfo,
  snapshot: SchedulerSnapshot,
  view: ReconcileView,
  start: number,
  pick: (bound: number) => number,
): SchedulingDecision {
  const filtered = findNodesThatFitPod(pod, snapshot, view, start);
  return filtered.nodes.length > 1
    ? prioritizeNodes(pod, snapshot, view, filtered, pick)
    : filtered;
}
