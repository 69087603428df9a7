/**
 * Prefers nodes where about the same fraction of CPU and memory would be requested. Upstream:
 * plugins/noderesources/balanced_allocation.go.
 */
import { maxScore, type SchedulerPlugin } from '../plugin.ts';

const fraction = (requested: number, capacity: number): number => Math.min(1, requested / capacity);

export const balancedAllocation: SchedulerPlugin = {
  name: 'NodeResourcesBalancedAllocation',
  weight: 1,
  score: (pod) => {
    // A Pod without requests does not affect the balance.
    if (pod.milliCpu === 0 && pod.memory === 0) return undefined;
    return {
      of: (info) => {
        if (info.allocatableMilliCpu === 0 || info.allocatableMemory === 0) return maxScore;
        const cpu = fraction(info.milliCpu + pod.milliCpu, info.allocatableMilliCpu);
        const memory = fraction(info.memory + pod.memory, info.allocatableMemory);
        return Math.floor((1 - Math.abs(cpu - memory) / 2) * maxScore);
      },
    };
  },
};
