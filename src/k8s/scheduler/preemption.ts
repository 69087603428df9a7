/**
 * Preemption: finds the lower-priority Pods to evict, and the node where that does the least harm.
 * Disruption budgets are respected where possible. Upstream:
 * pkg/scheduler/framework/preemption/preemption.go, plugins/defaultpreemption.
 *
 * Simplified (Scheduling): Preemption considers every node. In a large cluster, the real scheduler
 * considers only some.
 */
import { isPodTerminating, podCondition } from '../../api/kinds/pod/queries.ts';
import { parseTime } from '../../kernel/calendar.ts';
import type { ReconcileView } from '../client/index.ts';
import type { SchedulerSnapshot } from './cache.ts';
import { filterPodsWithPdbViolation } from './disruption-budgets.ts';
import { formatNodeAvailability } from './fit-error.ts';
import type { NodeInfo, PodInfo } from './node-info.ts';
import { type RejectedNode, runFiltersWithNominatedPods } from './schedule.ts';

const noHelp = 'Preemption is not helpful for scheduling';
/** The reason in a victim's DisruptionTarget condition. */
export const preemptionReason = 'PreemptionByScheduler';
const noVictims = 'No preemption victims found for incoming pod';

/** A node and the Pods that would be evicted from it. */
export interface PreemptionCandidate {
  readonly node: NodeInfo;
  readonly victims: readonly PodInfo[];
  /** The number of victims whose eviction violates a disruption budget. */
  readonly violations: number;
}

export type PreemptionResult =
  | { readonly eviction: PreemptionCandidate }
  | {
      readonly eviction: undefined;
      /** The preemption part of the FailedScheduling message. */
      readonly message: string;
      /** Whether the Pod was not eligible to preempt. It then keeps its nominated node. */
      readonly isBarred: boolean;
    };

export function preempt(
  pod: PodInfo,
  snapshot: SchedulerSnapshot,
  rejected: readonly RejectedNode[],
  view: ReconcileView,
): PreemptionResult {
  const { nodes } = snapshot;
  const bar = ineligibilityReason(pod, snapshot, rejected);
  if (bar !== undefined) {
    return { eviction: undefined, message: `not eligible due to ${bar}.`, isBarred: true };
  }
  const reasons: string[] = [];
  const evictions: PreemptionCandidate[] = [];
  for (const { node, rejection } of rejected) {
    if (rejection.isUnresolvable) {
      reasons.push(noHelp);
      continue;
    }
    const eviction = selectVictimsOnNode(pod, node, snapshot, view);
    if (eviction === undefined) reasons.push(noVictims);
    else evictions.push(eviction);
  }
  if (evictions.length > 0) return { eviction: pickOneNodeForPreemption(evictions) };
  return {
    eviction: undefined,
    message: formatNodeAvailability(nodes.length, reasons),
    isBarred: false,
  };
}

/** Returns why the Pod is not eligible to preempt others, if it is not. */
function ineligibilityReason(
  { pod, priority }: PodInfo,
  { nodes }: SchedulerSnapshot,
  rejected: readonly RejectedNode[],
): string | undefined {
  if (pod.spec.preemptionPolicy === 'Never') return 'preemptionPolicy=Never';
  const name = pod.status?.nominatedNodeName;
  if (
    !name ||
    rejected.some(({ node, rejection }) => node.name === name && rejection.isUnresolvable)
  ) {
    return undefined;
  }
  const there = nodes.find((node) => node.name === name)?.pods.values() ?? [];
  return [...there].some((other) => other.priority < priority && isTerminatingByPreemption(other))
    ? 'a terminating pod on the nominated node'
    : undefined;
}

/** Whether the Pod is terminating because a scheduler preempted it. */
function isTerminatingByPreemption({ pod }: PodInfo): boolean {
  const target = podCondition(pod, 'DisruptionTarget');
  return isPodTerminating(pod) && target?.status === 'True' && target.reason === preemptionReason;
}

/** Selects the Pods to evict so that this Pod fits. Returns undefined if that is impossible. */
function selectVictimsOnNode(
  pod: PodInfo,
  node: NodeInfo,
  snapshot: SchedulerSnapshot,
  view: ReconcileView,
): PreemptionCandidate | undefined {
  const lower = [...node.pods.values()].filter(({ priority }) => priority < pod.priority);
  if (lower.length === 0) return undefined;
  const fits = () => runFiltersWithNominatedPods(pod, node, snapshot, view) === undefined;
  for (const { key } of lower) node.remove(key);
  const victims: PodInfo[] = [];
  const canHelp = fits();
  let violations = 0;
  if (canHelp) {
    const sorted = lower.toSorted(byImportance);
    const violating = filterPodsWithPdbViolation(sorted, view);
    // Spare as many as possible: first those that a budget protects, each by importance.
    for (const other of [...violating, ...sorted.filter((one) => !violating.has(one))]) {
      node.add(other);
      if (fits()) continue;
      node.remove(other.key);
      victims.push(other);
      if (violating.has(other)) violations += 1;
    }
  }
  for (const other of lower) if (!node.pods.has(other.key)) node.add(other);
  return canHelp && victims.length > 0 ? { node, victims, violations } : undefined;
}

const startOf = ({ pod }: PodInfo): number => parseTime(pod.status?.startTime ?? '') ?? Infinity;

const byImportance = (a: PodInfo, b: PodInfo): number =>
  b.priority - a.priority || startOf(a) - startOf(b) || (a.key < b.key ? -1 : 1);

/**
 * Prefers fewer budget violations, then lower top priority, lower priority sum, fewer victims, and
 * younger victims.
 */
function pickOneNodeForPreemption(evictions: readonly PreemptionCandidate[]): PreemptionCandidate {
  const highest = ({ victims }: PreemptionCandidate) =>
    Math.max(...victims.map(({ priority }) => priority));
  const sum = ({ victims }: PreemptionCandidate) =>
    victims.reduce((total, { priority }) => total + priority + 2 ** 31, 0);
  const earliest = (eviction: PreemptionCandidate) =>
    Math.min(
      ...eviction.victims.filter(({ priority }) => priority === highest(eviction)).map(startOf),
    );
  return evictions.toSorted(
    (a, b) =>
      a.violations - b.violations ||
      highest(a) - highest(b) ||
      sum(a) - sum(b) ||
      a.victims.length - b.victims.length ||
      earliest(b) - earliest(a),
  )[0] as PreemptionCandidate;
}
