/**
 * The order in which surplus Pods are deleted: the least valuable first. Upstream:
 * pkg/controller/controller_utils.go (ActivePodsWithRanks, logarithmicRankDiff).
 */
import { isPodReady, podCondition } from '../../api/kinds/pod/queries.ts';
import type { Pod } from '../../api/types.gen.ts';
import { parseTime } from '../../kernel/calendar.ts';

const phaseOrder: Readonly<Record<string, number>> = { Pending: 0, Unknown: 1, Running: 2 };

/** A Pod and what it is compared by, computed once for a whole sort. */
interface Ranked {
  readonly pod: Pod;
  readonly isScheduled: boolean;
  readonly phase: number;
  readonly isReady: boolean;
  readonly cost: number;
  /** The number of related Pods on the same node. Pods on crowded nodes are deleted first. */
  readonly rank: number;
  readonly readySince: number;
  readonly restarts: number;
  readonly createdAt: number;
}

/**
 * Sorts Pods into deletion order.
 * @param related all active Pods of the same workload.
 */
export function rankForDeletion(
  pods: readonly Pod[],
  related: readonly Pod[],
  nowMs: number,
): readonly Pod[] {
  const onNode = new Map<string, number>();
  for (const { spec } of related) {
    const node = spec.nodeName ?? '';
    onNode.set(node, (onNode.get(node) ?? 0) + 1);
  }
  return pods
    .map((pod): Ranked => ({
      pod,
      isScheduled: !!pod.spec.nodeName,
      phase: phaseOf(pod),
      isReady: isPodReady(pod),
      cost: deletionCost(pod),
      rank: onNode.get(pod.spec.nodeName ?? '') ?? 0,
      readySince: timeOf(podCondition(pod, 'Ready')?.lastTransitionTime),
      restarts: restarts(pod),
      createdAt: timeOf(pod.metadata.creationTimestamp),
    }))
    .sort((a, b) => compare(a, b, nowMs))
    .map(({ pod }) => pod);
}

/** Returns a negative number if `a` is deleted first. */
function compare(a: Ranked, b: Ranked, nowMs: number): number {
  return (
    Number(a.isScheduled) - Number(b.isScheduled) ||
    a.phase - b.phase ||
    Number(a.isReady) - Number(b.isReady) ||
    a.cost - b.cost ||
    b.rank - a.rank ||
    (a.isReady ? compareAges(a.readySince, b.readySince, a.pod, b.pod, nowMs) : 0) ||
    b.restarts - a.restarts ||
    compareAges(a.createdAt, b.createdAt, a.pod, b.pod, nowMs)
  );
}

const phaseOf = ({ status }: Pod): number => phaseOrder[status?.phase ?? 'Pending'] ?? 0;

const deletionCost = ({ metadata }: Pod): number =>
  Number(metadata.annotations?.['controller.kubernetes.io/pod-deletion-cost'] ?? 0) || 0;

/** Returns the highest restart count of any container, not the sum. */
const restarts = ({ status }: Pod): number =>
  Math.max(0, ...(status?.containerStatuses ?? []).map(({ restartCount }) => restartCount));

const timeOf = (text: string | undefined): number => parseTime(text ?? '') ?? 0;

/**
 * Younger Pods are deleted first. Ages that are equal on a logarithmic scale are decided by UID, so
 * that the newest node is not always the one that is emptied.
 */
function compareAges(a: number, b: number, p: Pod, q: Pod, nowMs: number): number {
  if (a === b) return 0;
  if (a === 0 || b === 0) return a === 0 ? -1 : 1;
  const difference = logarithm(nowMs - a) - logarithm(nowMs - b);
  if (difference !== 0) return difference;
  return p.metadata.uid < q.metadata.uid ? -1 : 1;
}

/** Returns the base-2 logarithm of an age in nanoseconds, as upstream does. */
const logarithm = (ageMs: number): number =>
  ageMs > 0 ? Math.floor(Math.log2(ageMs * 1_000_000)) : -1;
