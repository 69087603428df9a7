/**
 * Prefers nodes where about the same fraction of CPU and memory would be requested. Upstream:
 * plugins/noderesources/balanced_allocation.go.
 */
import { releaseHas } from '../../../lib/kubernetes/differences.ts';
import { maxScore, type SchedulerPlugin } from '../plugin.ts';
import type { NodeInfo } from '../node-info.ts';

const fraction = (requested: number, capacity: number): number => Math.min(1, requested / capacity);

/** Returns a node's balance with further requests, from 50 to 100. */
function balanceOf(info: NodeInfo, milliCpu: number, bytes: number): number {
  if (info.allocatableMilliCpu === 0 || info.allocatableMemory === 0) return maxScore;
  const cpu = fraction(info.milliCpu + milliCpu, info.allocatableMilliCpu);
  const memory = fraction(info.memory + bytes, info.allocatableMemory);
  return Math.floor((1 - Math.abs(cpu - memory) / 2) * maxScore);
}

export const balancedAllocation: SchedulerPlugin = {
  name: 'NodeResourcesBalancedAllocation',
  weight: 1,
  score: (pod, _snapshot, _nodes, { release }) => {
    // A Pod without requests does not affect the balance.
    if (pod.milliCpu === 0 && pod.memory === 0) return undefined;
    const withPod = (info: NodeInfo) => balanceOf(info, pod.milliCpu, pod.memory);
    if (!releaseHas(release, 'balanceScoresChange')) return { of: withPod };
    // A Pod that leaves the balance as it is scores 75.
    return {
      of: (info) => Math.floor(0.75 * maxScore + (withPod(info) - balanceOf(info, 0, 0)) / 2),
    };
  },
};
