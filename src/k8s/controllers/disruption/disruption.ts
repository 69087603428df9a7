/**
 * The disruption controller: writes into each PodDisruptionBudget's status how many of its Pods may
 * be evicted now.
 *
 * Simplified (PodDisruptionBudgets): A budget cannot read the replica count of a custom resource
 * that owns the Pods. If several budgets match a Pod, all of them are updated; the real controller
 * picks one.
 */
import { keyOf } from '../../../api/object.ts';
import type { LabelSelector, Pod, PodDisruptionBudget } from '../../../api/types.gen.ts';
import {
  defineController,
  enqueueSelf,
  nothingToDo,
  type ObjectEvent,
  objectEvent,
  type ReconcileResult,
  type ReconcileView,
  selectorMatches,
} from '../../client/index.ts';
import { controllerRefOf } from '../owner.ts';
import { requeueAfter } from '../results.ts';
import { needsScale, totalScale } from './scale.ts';
import { isStaleKey, reconcileTarget, targetKeys } from './stale-target.ts';
import { countHealth, evictionsOf, reportBudget } from './status.ts';

export const disruptionController = defineController({
  // Upstream also reports these Events under the process's name.
  name: 'controllermanager',
  workers: 1,
  watches: {
    PodDisruptionBudget: enqueueSelf,
    Pod: (pod, view) => [...budgetsOf(pod, view), ...targetKeys(pod)],
  },
  reads: ['ReplicationController', 'ReplicaSet', 'Deployment', 'StatefulSet'],
  reconcile,
});

function budgetsOf({ metadata }: Pod, view: ReconcileView): readonly string[] {
  const budgets = view.of('PodDisruptionBudget').inNamespace(metadata.namespace ?? '');
  return budgets.filter(({ spec }) => selectorMatches(spec?.selector)(metadata.labels)).map(keyOf);
}

function reconcile(view: ReconcileView, key: string): ReconcileResult {
  if (isStaleKey(key)) return reconcileTarget(view, key);
  const budget = view.get('PodDisruptionBudget', key);
  if (budget === undefined) return nothingToDo;
  const { namespace = '' } = budget.metadata;
  const matches = selectorMatches(budget.spec?.selector);
  const pods = view
    .of('Pod')
    .inNamespace(namespace)
    .filter(({ metadata }) => matches(metadata.labels));
  const total = needsScale(budget) ? totalScale(view, pods) : pods.length;
  if (typeof total === 'string') {
    const message = `Failed to calculate the number of expected pods: ${total}`;
    return {
      writes: reportBudget(budget, { ...budget.status, disruptionsAllowed: 0 }, view.nowMs, total),
      events: [objectEvent(budget, 'Warning', 'CalculateExpectedPodCountFailed', message)],
    };
  }
  const evictions = evictionsOf(budget, pods, view.nowMs);
  const pending = evictions.filter(({ leftMs }) => leftMs >= 0);
  const expired = evictions.filter(({ leftMs }) => leftMs < 0);
  // The real controller also prints the namespace twice.
  const notDeleted = `Pod was expected by PDB ${namespace}/${namespace} to be deleted but it wasn't`;
  return {
    writes: reportBudget(budget, countHealth(budget, pods, pending, total), view.nowMs),
    events: [
      ...(pods.length === 0
        ? [objectEvent(budget, 'Normal', 'NoPods', 'No matching pods found')]
        : []),
      ...sharedPods(view, budget, pods),
      ...unmanagedPods(budget, pods),
      ...expired.map(({ pod }) => objectEvent(pod, 'Warning', 'NotDeleted', notDeleted)),
    ],
    ...requeueAfter(...pending.map(({ leftMs }) => leftMs + 1)),
  };
}

/** Warns about Pods without a controller, unless the budget has an integer minAvailable. */
function unmanagedPods(budget: PodDisruptionBudget, pods: readonly Pod[]): readonly ObjectEvent[] {
  const { selector = {} } = budget.spec ?? {};
  if (!needsScale(budget) || pods.every((pod) => controllerRefOf(pod) !== undefined)) return [];
  const message =
    `Pods selected by this PodDisruptionBudget (selector: ${goSelector(selector)}) were found to be unmanaged. ` +
    'As a result, the status of the PDB cannot be calculated correctly, which may result in undefined behavior. ' +
    'To account for these pods please set ".spec.minAvailable" field of the PDB to an integer value.';
  return [objectEvent(budget, 'Warning', 'UnmanagedPods', message)];
}

/** Formats a selector as its generated Go `String` method does. */
function goSelector({ matchLabels = {}, matchExpressions = [] }: LabelSelector): string {
  const labels = Object.keys(matchLabels)
    .sort()
    .map((key) => `${key}: ${matchLabels[key]},`);
  const expressions = matchExpressions.map(
    ({ key, operator, values = [] }) =>
      `LabelSelectorRequirement{Key:${key},Operator:${operator},Values:[${values.join(' ')}],},`,
  );
  return `&LabelSelector{MatchLabels:map[string]string{${labels.join('')}},MatchExpressions:[]LabelSelectorRequirement{${expressions.join('')}},}`;
}

/** Warns about Pods that match several budgets. Only the first of those budgets reports it. */
function sharedPods(
  view: ReconcileView,
  { metadata: { name, namespace = '' } }: PodDisruptionBudget,
  pods: readonly Pod[],
): readonly ObjectEvent[] {
  const budgets = view.of('PodDisruptionBudget').inNamespace(namespace);
  if (budgets.length < 2) return [];
  return pods.flatMap((pod) => {
    const names = budgets
      .filter(({ spec }) => selectorMatches(spec?.selector)(pod.metadata.labels))
      .map(({ metadata }) => metadata.name)
      .sort();
    if (names.length < 2 || names[0] !== name) return [];
    const message =
      `Pod "${namespace}"/"${pod.metadata.name}" matches multiple PodDisruptionBudgets.  ` +
      `Chose "${name}" arbitrarily.`;
    return objectEvent(pod, 'Warning', 'MultiplePodDisruptionBudgets', message);
  });
}
