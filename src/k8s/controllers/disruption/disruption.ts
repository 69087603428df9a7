/**
 * The disruption controller: writes into each PodDisruptionBudget's status how many of its Pods may
 * be evicted now. Upstream: pkg/controller/disruption/disruption.go.
 *
 * Simplified (PodDisruptionBudgets): A budget cannot read the replica count of a custom resource
 * that owns the Pods. If several budgets match a Pod, all of them are updated; the real controller
 * picks one.
 */
import { isDeepEqual } from '../../../api/equal.ts';
import { keyOf } from '../../../api/object.ts';
import { isPodReady } from '../../../api/kinds/pod/queries.ts';
import type { LabelSelector, Pod, PodDisruptionBudget } from '../../../api/types.gen.ts';
import { formatTime, parseTime } from '../../../kernel/calendar.ts';
import {
  type ObjectEvent,
  defineController,
  enqueueSelf,
  type ReconcileResult,
  selectorMatches,
  nothingToDo,
  type ReconcileView,
  type ApiWrite,
  objectEvent,
} from '../../client/index.ts';
import { resolveIntOrPercent } from '../int-or-percent.ts';
import { controllerRefOf } from '../owner.ts';
import { expectedScale, UnknownScaleError } from './expected-scale.ts';
import { isStaleKey, reconcileTarget, targetKeys } from './stale-target.ts';

/** How long an evicted Pod may take to be marked for deletion. */
const deletionTimeoutMs = 120_000;

type Status = NonNullable<PodDisruptionBudget['status']>;
type DisruptedPods = Readonly<Record<string, string>>;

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
  const matches = selectorMatches(budget.spec?.selector);
  const pods = view
    .of('Pod')
    .inNamespace(budget.metadata.namespace ?? '')
    .filter(({ metadata }) => matches(metadata.labels));
  const events =
    pods.length > 0 ? [] : [objectEvent(budget, 'Normal', 'NoPods', 'No matching pods found')];
  try {
    return syncBudget(view, budget, pods, [
      ...events,
      ...sharedPods(view, budget, pods),
      ...unmanagedPods(budget, pods),
    ]);
  } catch (problem) {
    if (!(problem instanceof UnknownScaleError)) throw problem;
    return failSafe(view, budget, problem.message, events);
  }
}

/** Warns about Pods without a controller, unless the budget has an integer minAvailable. */
function unmanagedPods(budget: PodDisruptionBudget, pods: readonly Pod[]): readonly ObjectEvent[] {
  const { minAvailable, maxUnavailable = null, selector = {} } = budget.spec ?? {};
  const needsScale = maxUnavailable !== null || typeof minAvailable === 'string';
  if (!needsScale || pods.every((pod) => controllerRefOf(pod) !== undefined)) return [];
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

function syncBudget(
  view: ReconcileView,
  budget: PodDisruptionBudget,
  pods: readonly Pod[],
  events: readonly ObjectEvent[],
): ReconcileResult {
  const { expected, desired } = getExpectedPodCount(view, budget, pods);
  const disrupted = buildDisruptedPodMap(view, budget, pods);
  const healthy = pods.filter(
    (pod) =>
      pod.metadata.deletionTimestamp === undefined &&
      disrupted.pods[pod.metadata.name] === undefined &&
      isPodReady(pod),
  ).length;
  const allowed = expected > 0 ? Math.max(0, healthy - desired) : 0;
  const status = withCondition(view, budget, {
    ...(Object.keys(disrupted.pods).length === 0 ? {} : { disruptedPods: disrupted.pods }),
    currentHealthy: healthy,
    desiredHealthy: desired,
    disruptionsAllowed: allowed,
    expectedPods: expected,
    observedGeneration: budget.metadata.generation ?? 0,
  });
  return {
    writes: isDeepEqual(status, budget.status) ? [] : [write(budget, status)],
    events: [...events, ...disrupted.events],
    ...(disrupted.recheckMs === undefined ? {} : { requeueAfterMs: disrupted.recheckMs }),
  };
}

/** Returns how many Pods are expected, and how many of them must be healthy. */
function getExpectedPodCount(
  view: ReconcileView,
  { spec }: PodDisruptionBudget,
  pods: readonly Pod[],
): { readonly expected: number; readonly desired: number } {
  const { minAvailable, maxUnavailable } = spec ?? {};
  if (maxUnavailable !== undefined && maxUnavailable !== null) {
    const expected = expectedScale(view, pods);
    return {
      expected,
      desired: Math.max(0, expected - resolveIntOrPercent(maxUnavailable, expected, Math.ceil)),
    };
  }
  if (minAvailable === undefined || minAvailable === null) return { expected: 0, desired: 0 };
  if (typeof minAvailable === 'number') return { expected: pods.length, desired: minAvailable };
  const expected = expectedScale(view, pods);
  return { expected, desired: resolveIntOrPercent(minAvailable, expected, Math.ceil) };
}

interface Disrupted {
  readonly pods: DisruptedPods;
  readonly events: readonly ObjectEvent[];
  /** The ms until the first of them should have been deleted. */
  readonly recheckMs: number | undefined;
}

/** Returns the Pods whose eviction was allowed but which are not yet being deleted. */
function buildDisruptedPodMap(
  view: ReconcileView,
  { status, metadata: { namespace = '' } }: PodDisruptionBudget,
  pods: readonly Pod[],
): Disrupted {
  const kept: Record<string, string> = {};
  const events: ObjectEvent[] = [];
  let recheckMs: number | undefined;
  const known = (status?.disruptedPods ?? {}) as DisruptedPods;
  for (const pod of pods) {
    const since = known[pod.metadata.name];
    if (since === undefined || pod.metadata.deletionTimestamp !== undefined) continue;
    const left = (parseTime(since) ?? 0) + deletionTimeoutMs - view.nowMs;
    if (left >= 0) {
      kept[pod.metadata.name] = since;
      recheckMs = Math.min(recheckMs ?? Infinity, left + 1);
    } else {
      // Upstream prints the namespace twice, instead of the budget's name.
      const message = `Pod was expected by PDB ${namespace}/${namespace} to be deleted but it wasn't`;
      events.push(objectEvent(pod, 'Warning', 'NotDeleted', message));
    }
  }
  return { pods: kept, events, recheckMs };
}

/** Allows no disruptions when the status cannot be calculated. */
function failSafe(
  view: ReconcileView,
  budget: PodDisruptionBudget,
  message: string,
  events: readonly ObjectEvent[],
): ReconcileResult {
  const event = objectEvent(
    budget,
    'Warning',
    'CalculateExpectedPodCountFailed',
    `Failed to calculate the number of expected pods: ${message}`,
  );
  const status = condition(
    view,
    { ...(budget.status as Status), disruptionsAllowed: 0 },
    { status: 'False', reason: 'SyncFailed', message },
  );
  return {
    writes: isDeepEqual(status, budget.status) ? [] : [write(budget, status)],
    events: [...events, event],
  };
}

function withCondition(view: ReconcileView, budget: PodDisruptionBudget, counts: Status): Status {
  const { conditions } = budget.status ?? {};
  const isAllowed = counts.disruptionsAllowed > 0;
  return condition(
    view,
    { ...(conditions === undefined ? {} : { conditions }), ...counts },
    {
      status: isAllowed ? 'True' : 'False',
      reason: isAllowed ? 'SufficientPods' : 'InsufficientPods',
      message: '',
    },
  );
}

interface ConditionValue {
  readonly status: 'True' | 'False';
  readonly reason: string;
  readonly message: string;
}

/** Returns the status with its DisruptionAllowed condition updated. */
function condition(view: ReconcileView, status: Status, value: ConditionValue): Status {
  const type = 'DisruptionAllowed';
  const old = status.conditions?.find((one) => one.type === type);
  const lastTransitionTime =
    old?.status === value.status ? old.lastTransitionTime : formatTime(view.nowMs);
  const observedGeneration = status.observedGeneration ?? 0;
  const { reason, message } = value;
  const next = {
    lastTransitionTime,
    message,
    ...(observedGeneration === 0 ? {} : { observedGeneration }),
    reason,
    status: value.status,
    type,
  };
  const others = status.conditions?.filter((one) => one.type !== type) ?? [];
  return { ...status, conditions: [...others, next] };
}

const write = (budget: PodDisruptionBudget, status: Status): ApiWrite => ({
  verb: 'update',
  kind: 'PodDisruptionBudget',
  key: keyOf(budget),
  subresource: 'status',
  body: { ...budget, status },
  because: [
    '{} of at least {} Pods of {} are healthy',
    status.currentHealthy,
    status.desiredHealthy,
    budget.metadata.name,
  ],
});
