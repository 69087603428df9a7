/**
 * Compares a node's free memory and disk with its eviction thresholds. The rules are those of
 * pkg/kubelet/eviction/helpers.go.
 */
import { memoryOf } from '../../host/runtime/index.ts';
import type { EvictionThreshold } from './config.ts';
import type { NodeContext } from './context.ts';
import { inPages, type StarvedResource } from './eviction-ranking.ts';
import { capacityOf, formatBytes, thresholdBytes } from './node-resources.ts';

/** An eviction threshold with its amounts in bytes. */
export interface Threshold extends EvictionThreshold {
  readonly resource: StarvedResource;
  readonly capacity: number;
  readonly limit: number;
  /** The available bytes at which an overdue shortage ends. */
  readonly target: number;
}

/** A threshold that is met. */
export interface Shortage {
  readonly threshold: Threshold;
  readonly resource: StarvedResource;
  readonly available: number;
  readonly since: number;
  /** Whether the threshold's grace period is over. */
  readonly isOverdue: boolean;
}

const resourceBySignal = new Map<string, StarvedResource>([
  ['memory.available', 'memory'],
  ['nodefs.available', 'ephemeral-storage'],
  ['imagefs.available', 'ephemeral-storage'],
]);

/** Returns a node's thresholds for the signals that are simulated. */
export const resolveThresholds = ({ machine, config }: NodeContext): Threshold[] =>
  config.evictionThresholds.flatMap((given) => {
    const resource = resourceBySignal.get(given.signal);
    if (resource === undefined) return [];
    const capacity = capacityOf(machine)[resource];
    const limit = thresholdBytes(given.amount, capacity);
    const target = limit + thresholdBytes(given.minReclaim || '0', capacity);
    return { ...given, resource, capacity, limit, target };
  });

/** Returns the current shortages. Those in `earlier` that have not ended keep their age. */
export function findShortages(
  node: NodeContext,
  thresholds: readonly Threshold[],
  diskBytes: number,
  earlier: readonly Shortage[],
): Shortage[] {
  const { now } = node.machine.site;
  const shortages: Shortage[] = [];
  for (const threshold of thresholds) {
    const { resource, capacity, limit, target, gracePeriodMs = 0 } = threshold;
    const available = resource === 'memory' ? freeMemoryOf(node, capacity) : capacity - diskBytes;
    const ongoing = earlier.find((one) => one.threshold === threshold);
    const since = ongoing?.since ?? now;
    const isOverdue = now - since >= gracePeriodMs;
    if (available < (ongoing?.isOverdue ? target : limit))
      shortages.push({ threshold, resource, available, since, isOverdue });
  }
  return shortages;
}

/** Returns the memory that Pods can still get. They may not use reserved memory. */
function freeMemoryOf({ machine, config }: NodeContext, capacity: number): number {
  const { available, pods } = memoryOf(machine);
  return Math.min(available, capacity - (config.reserved['memory'] ?? 0) - pods);
}

/** Returns the beginning of an evicted Pod's message. */
export function describeShortage({ threshold, resource, available }: Shortage): string {
  const { amount, limit } = threshold;
  const quantity = amount.endsWith('%') ? limit : formatBytes(limit);
  const wholePages = formatBytes(inPages(Math.max(0, available) - 4_095));
  return `The node was low on resource: ${resource}. Threshold quantity: ${quantity}, available: ${wholePages}. `;
}
