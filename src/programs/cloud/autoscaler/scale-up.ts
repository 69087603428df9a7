/**
 * Decides which zones get new nodes. Pure.
 *
 * - Only an unschedulable Pod causes a scale-up, and only if it fits no node that is on its way.
 * - Pods are packed: the highest priority first, then the largest, each on the first node it fits.
 * - A new node goes to the smallest zone in which the Pod would fit, within both maximums.
 *
 * Simplified (Metrics and autoscaling): The cluster autoscaler has no expanders, and no back-off after a failed scale-up.
 * Its minimum and maximum are those of the whole pool, not of each zone.
 */
import type { PodReport } from '../../../api/autoscaler-report.ts';
import { maxNodesInZone, poolZones, totalSizeOf } from '../../../api/node-pool.ts';
import type { Pod } from '../../../api/types.gen.ts';
import { controllerRefOf } from '../../../k8s/controllers/owner.ts';
import { isDelayed, isExpendable } from './pod-rules.ts';
import type { PoolState } from './pool-state.ts';
import { largestFirst, type TrialCluster } from './trial-cluster.ts';

type Outcome = Omit<PodReport, 'pod' | 'uid'> & {
  /** The end of the Event NotTriggerScaleUp, if the Pod gets one. */
  readonly refusal?: string;
  /** Whether its node is one of this scale-up, and not of an earlier one. */
  readonly isNew?: boolean;
};

export interface PodDecision extends Outcome {
  readonly pod: Pod;
}

export interface NewNode {
  readonly zone: string;
  /** The first Pod that needs it. */
  readonly pod: Pod;
}

export interface ScaleUp {
  readonly decisions: readonly PodDecision[];
  readonly newNodes: readonly NewNode[];
}

/** Returns the same text for Pods that fit the same nodes. A StatefulSet's Pods differ in their claims. */
function templateOf(pod: Pod): string {
  const owner = controllerRefOf(pod);
  return /^(ReplicaSet|Job)$/.test(owner?.kind ?? '') ? (owner?.uid ?? '') : pod.metadata.uid;
}

/** `2 Insufficient cpu, 1 max node group size reached`: each reason with its number of zones. */
const countReasons = (reasons: readonly string[]): string =>
  [...new Set(reasons)]
    .map((reason) => `${reasons.filter((one) => one === reason).length} ${reason}`)
    .join(', ');

/** Also adds the new nodes and the pending Pods to `trial`. */
export function planScaleUp(
  { pool, view, halt }: PoolState,
  pending: readonly Pod[],
  trial: TrialCluster,
): ScaleUp {
  const sizes = { ...pool.spec.sizes };
  const sizeOf = (zone: string): number => sizes[zone] ?? 0;
  const newNodes = new Map<string, NewNode>();

  const addNodeFor = (pod: Pod): Outcome => {
    const isPoolFull = totalSizeOf({ sizes }) >= pool.spec.autoscaling.max;
    const options = poolZones
      .toSorted((a, b) => sizeOf(a) - sizeOf(b))
      .map((zone) => ({
        zone,
        reasons: trial.tryNewNode(pod, zone),
        isFull: isPoolFull || sizeOf(zone) >= maxNodesInZone,
      }));
    const suitable = options.filter(({ reasons }) => !reasons);
    const zone = suitable.find(({ isFull }) => !isFull)?.zone;
    if (zone !== undefined) {
      newNodes.set(trial.placeOnNewNode(pod, zone), { zone, pod });
      sizes[zone] = sizeOf(zone) + 1;
      return { verdict: 'NodeComing', zone, isNew: true };
    }
    const refusal = countReasons(
      options.flatMap(({ isFull, reasons = [] }) =>
        isFull ? 'max node group size reached' : reasons,
      ),
    );
    if (suitable.length === 0) {
      const message = [...new Set(options.flatMap(({ reasons = [] }) => reasons))].join(', ');
      return { verdict: 'FitsNoNewNode', message, refusal };
    }
    // A higher maximum helps only if one of these zones can grow.
    const canGrow = suitable.some((one) => sizeOf(one.zone) < maxNodesInZone);
    if (canGrow || suitable.length === options.length) return { verdict: 'AtMaximum', refusal };
    return { verdict: 'ZoneFull', zone: suitable.map((one) => one.zone).join(', '), refusal };
  };

  const decide = (pod: Pod): Outcome | undefined => {
    if (isExpendable(pod)) return { verdict: halt ?? 'Expendable' };
    const node = trial.place(pod);
    if (node !== undefined) {
      const zone = trial.zoneOfNewNode(node);
      return zone === undefined
        ? undefined
        : { verdict: 'NodeComing', zone, isNew: newNodes.has(node) };
    }
    if (halt) return { verdict: halt };
    return isDelayed(pod, view.nowMs) ? { verdict: 'Delayed' } : addNodeFor(pod);
  };

  const decisions: PodDecision[] = [];
  const refused = new Map<string, Outcome>();
  const byPriority = (a: Pod, b: Pod): number => (b.spec.priority ?? 0) - (a.spec.priority ?? 0);
  for (const pod of largestFirst(pending).sort(byPriority)) {
    const outcome = refused.get(templateOf(pod)) ?? decide(pod);
    if (outcome?.refusal !== undefined) refused.set(templateOf(pod), outcome);
    if (outcome) decisions.push({ ...outcome, pod });
  }
  return { decisions, newNodes: [...newNodes.values()] };
}
