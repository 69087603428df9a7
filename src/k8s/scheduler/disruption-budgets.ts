/**
 * Finds the Pods whose eviction would violate a PodDisruptionBudget. Upstream:
 * pkg/scheduler/framework/plugins/defaultpreemption (filterPodsWithPDBViolation).
 */
import { selectorMatches, type ReconcileView } from '../client/index.ts';
import type { PodInfo } from './node-info.ts';

/** Returns the Pods that would exceed a budget if all were evicted in this order. */
export function filterPodsWithPdbViolation(
  pods: readonly PodInfo[],
  view: ReconcileView,
): ReadonlySet<PodInfo> {
  const violating = new Set<PodInfo>();
  const budgets = view.of('PodDisruptionBudget');
  if (budgets.size === 0) return violating;
  const left = new Map(
    budgets.list().map((budget) => [budget, budget.status?.disruptionsAllowed ?? 0]),
  );
  for (const info of pods) {
    const { name, namespace, labels = {} } = info.pod.metadata;
    // A Pod without labels matches no budget, and an empty selector matches no Pod.
    if (Object.keys(labels).length === 0) continue;
    for (const [budget, allowed] of left) {
      const { metadata, spec, status } = budget;
      if (metadata.namespace !== namespace || isEmpty(spec?.selector)) continue;
      if (!selectorMatches(spec?.selector)(labels)) continue;
      // Its eviction has been counted already.
      if (status?.disruptedPods?.[name] !== undefined) continue;
      left.set(budget, allowed - 1);
      if (allowed <= 0) violating.add(info);
    }
  }
  return violating;
}

const isEmpty = (selector: { matchLabels?: object; matchExpressions?: object } | undefined) =>
  selector === undefined ||
  (Object.keys(selector.matchLabels ?? {}).length === 0 &&
    Object.keys(selector.matchExpressions ?? {}).length === 0);
