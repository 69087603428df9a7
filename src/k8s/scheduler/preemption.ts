/**
 * Preemption: finds the lower-priority Pods to evict, and the node where that does the least harm.
 * Disruption budgets are respected where possible. Upstream:
 * pkg/scheduler/framework/preemption/preemption.go, plugins/defaultpreemption.
 *
 * Simplified (Scheduling): Preemption considers every node. In a large cluster, the real scheduler
 * considers only some.
 */
import { isPodTerminating, podCondition } from '../../api/kinds/pod/queries.ts';
import type { Pod, PodDisruptionBudget } from '../../api/types.gen.ts';
import { parseTime } from '../../kernel/calendar.ts';
import { type ReconcileView, selectorMatches } from '../client/index.ts';
import type { SchedulerSnapshot } from './cache.ts';
import { formatNodeAvailability } from './fit-error.ts';
import { prepareCheck } from './node-check.ts';
import type { NodeInfo, PodInfo } from './node-info.ts';
import type { RejectedNode } from './schedule.ts';

/** The reason in a victim's DisruptionTarget condition. */
export const preemptionReason = 'PreemptionByScheduler';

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
  if (pod.pod.spec.preemptionPolicy === 'Never') return barred('preemptionPolicy=Never');
  const atRiskOn = ({ pods }: NodeInfo): PodInfo[] =>
    [...pods.values()].filter(({ priority }) => priority < pod.priority);
  const nominated = snapshot.byName.get(pod.pod.status?.nominatedNodeName ?? '');
  const isSpaceComing =
    nominated !== undefined &&
    atRiskOn(nominated).some(isBeingPreempted) &&
    !rejected.some(({ node, rejection }) => node === nominated && rejection.isUnresolvable);
  if (isSpaceComing) return barred('a terminating pod on the nominated node');

  const candidates = rejected.flatMap(({ node, rejection }): PreemptionCandidate[] => {
    const atRisk = rejection.isUnresolvable ? [] : sortBy(atRiskOn(node), rankOf);
    if (atRisk.length === 0) return [];
    const budgets = view.of('PodDisruptionBudget').list();
    const guarded = new Set(budgets.flatMap((budget) => protectedBy(budget, atRisk)));
    const claims = atRisk.toSorted((a, b) => Number(guarded.has(b)) - Number(guarded.has(a)));
    const victims = findSurplus(node, claims, () => !prepareCheck(pod, snapshot, view)(node));
    const violations = victims.filter((victim) => guarded.has(victim)).length;
    return victims.length === 0 ? [] : [{ node, victims, violations }];
  });
  const [eviction] = sortBy(candidates, harmOf);
  if (eviction !== undefined) return { eviction };
  const reasons = rejected.map(({ rejection }) =>
    rejection.isUnresolvable
      ? 'Preemption is not helpful for scheduling'
      : 'No preemption victims found for incoming pod',
  );
  return {
    eviction,
    message: formatNodeAvailability(snapshot.nodes.length, reasons),
    isBarred: false,
  };
}

const barred = (cause: string): PreemptionResult => ({
  eviction: undefined,
  message: `not eligible due to ${cause}.`,
  isBarred: true,
});

function isBeingPreempted({ pod }: PodInfo): boolean {
  const { status, reason } = podCondition(pod, 'DisruptionTarget') ?? {};
  return isPodTerminating(pod) && status === 'True' && reason === preemptionReason;
}

/** Returns the Pods that a budget covers, without the first ones, whose disruption it allows. */
function protectedBy(
  { metadata, spec, status }: PodDisruptionBudget,
  pods: readonly PodInfo[],
): PodInfo[] {
  const selector = spec?.selector;
  if (isEmpty(selector?.matchLabels) && isEmpty(selector?.matchExpressions)) return [];
  const matches = selectorMatches(selector);
  const covers = ({ metadata: { namespace, name, labels } }: Pod): boolean =>
    namespace === metadata.namespace &&
    !isEmpty(labels) &&
    matches(labels) &&
    // The budget has already counted these.
    status?.disruptedPods?.[name] === undefined;
  return pods.filter(({ pod }) => covers(pod)).slice(Math.max(0, status?.disruptionsAllowed ?? 0));
}

const isEmpty = (collection: object | undefined): boolean =>
  Object.keys(collection ?? {}).length === 0;

/**
 * Gives a node's space to its Pods in the order of `claims`, as far as `fits` stays true. Returns the
 * Pods that get none, or no Pods if even removing all of them does not help. The node keeps its Pods.
 */
function findSurplus(node: NodeInfo, claims: readonly PodInfo[], fits: () => boolean): PodInfo[] {
  for (const { key } of claims) node.remove(key);
  const canHelp = fits();
  for (const claim of claims) {
    node.add(claim);
    if (canHelp && !fits()) node.remove(claim.key);
  }
  const surplus = claims.filter(({ key }) => !node.pods.has(key));
  for (const pod of surplus) node.add(pod);
  return surplus;
}

/** The criteria of an order, the most significant first. */
type SortKey = readonly (number | string)[];

const startOf = ({ pod }: PodInfo): number => parseTime(pod.status?.startTime ?? '') ?? Infinity;

/** Returns a key that sorts the most important Pod first. */
const rankOf = (info: PodInfo): SortKey => [-info.priority, startOf(info), info.key];

/** Returns a key that sorts the least harmful eviction first. */
function harmOf({ victims, violations }: PreemptionCandidate): SortKey {
  const top = sortBy(victims, rankOf)[0] as PodInfo;
  // With the offset, a victim of negative priority also adds to the sum.
  const prioritySum = victims.reduce((sum, { priority }) => sum + priority + 2 ** 31, 0);
  return [violations, top.priority, prioritySum, victims.length, -startOf(top)];
}

const sortBy = <T>(items: readonly T[], keyOf: (item: T) => SortKey): T[] =>
  items
    .map((item) => ({ item, key: keyOf(item) }))
    .sort((a, b) => compareKeys(a.key, b.key))
    .map(({ item }) => item);

function compareKeys(a: SortKey, b: SortKey): number {
  const at = a.findIndex((value, i) => value !== b[i]);
  if (at === -1) return 0;
  return (a[at] ?? 0) < (b[at] ?? 0) ? -1 : 1;
}
