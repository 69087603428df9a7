/**
 * The status of a PodDisruptionBudget. The rules are those of
 * pkg/controller/disruption/disruption.go.
 */
import { isPodReady, isPodTerminating } from '../../../api/kinds/pod/queries.ts';
import type {
  Condition,
  Pod,
  PodDisruptionBudget,
  PodDisruptionBudgetStatus,
} from '../../../api/types.gen.ts';
import { formatTime, parseTime } from '../../../kernel/calendar.ts';
import type { ApiWrite } from '../../client/index.ts';
import { countBy } from '../collections.ts';
import { findCondition, withoutCondition } from '../condition.ts';
import { resolveIntOrPercent } from '../int-or-percent.ts';
import { isTerminating } from '../owner.ts';
import { definedFields, statusWriteIfChanged } from '../results.ts';

const evictionTimeoutMs = 120_000;

/** An eviction that the API server has allowed, but whose Pod is not terminating yet. */
interface Eviction {
  readonly pod: Pod;
  readonly allowedAt: string;
  /** The time for which the Pod still counts as disrupted. Negative once that has passed. */
  readonly leftMs: number;
}

export function evictionsOf(
  { status }: PodDisruptionBudget,
  pods: readonly Pod[],
  nowMs: number,
): Eviction[] {
  if (!status?.disruptedPods) return [];
  const times = new Map(Object.entries(status.disruptedPods));
  return pods.flatMap((pod) => {
    const allowedAt = times.get(pod.metadata.name);
    if (allowedAt === undefined || isTerminating(pod)) return [];
    return { pod, allowedAt, leftMs: (parseTime(allowedAt) ?? 0) + evictionTimeoutMs - nowMs };
  });
}

/** @param total the number of Pods that the budget is relative to. */
export function countHealth(
  { metadata, spec, status }: PodDisruptionBudget,
  pods: readonly Pod[],
  pending: readonly Eviction[],
  total: number,
): PodDisruptionBudgetStatus {
  const { maxUnavailable = null, minAvailable = null } = spec ?? {};
  const limit = maxUnavailable ?? minAvailable;
  const expectedPods = limit === null ? 0 : total;
  const amount = resolveIntOrPercent(limit ?? 0, expectedPods, Math.ceil);
  const desiredHealthy = maxUnavailable === null ? amount : Math.max(0, expectedPods - amount);
  const currentHealthy =
    countBy(pods, (pod) => !isPodTerminating(pod) && isPodReady(pod)) -
    countBy(pending, ({ pod }) => isPodReady(pod));
  const disrupted = pending.map(({ pod, allowedAt }) => [pod.metadata.name, allowedAt] as const);
  return definedFields<PodDisruptionBudgetStatus>({
    conditions: status?.conditions,
    disruptedPods: disrupted.length > 0 ? Object.fromEntries(disrupted) : undefined,
    currentHealthy,
    desiredHealthy,
    disruptionsAllowed: expectedPods > 0 ? Math.max(0, currentHealthy - desiredHealthy) : 0,
    expectedPods,
    observedGeneration: metadata.generation ?? 0,
  });
}

/** Writes the counts, with a DisruptionAllowed condition that agrees with them. */
export function reportBudget(
  budget: PodDisruptionBudget,
  counts: PodDisruptionBudgetStatus,
  nowMs: number,
  error = '',
): ApiWrite[] {
  const type = 'DisruptionAllowed';
  const [status, reason] =
    counts.disruptionsAllowed > 0
      ? ['True', 'SufficientPods']
      : ['False', error ? 'SyncFailed' : 'InsufficientPods'];
  const before = findCondition(counts.conditions, type);
  const condition: Condition = {
    lastTransitionTime: before?.status === status ? before.lastTransitionTime : formatTime(nowMs),
    message: error,
    ...(counts.observedGeneration ? { observedGeneration: counts.observedGeneration } : {}),
    reason,
    status,
    type,
  };
  const conditions = [...withoutCondition(counts.conditions, type), condition];
  return statusWriteIfChanged('PodDisruptionBudget', budget, { ...counts, conditions }, [
    '{} of at least {} Pods of {} are healthy',
    counts.currentHealthy,
    counts.desiredHealthy,
    budget.metadata.name,
  ]);
}
