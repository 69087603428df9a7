/**
 * Checks and charges a PodDisruptionBudget for an eviction. Follows
 * pkg/registry/core/pod/storage/eviction.go (checkAndDecrement, getPodDisruptionBudgets).
 */
import { type Labels, matches, toSelector } from '../../../api/selectors.ts';
import { ParseError } from '../../../lib/parse-error.ts';
import type { ApiObject } from '../../../api/object.ts';
import {
  type Status,
  StatusError,
  conflict,
  forbiddenAction,
  tooManyRequests,
} from '../../../api/status.ts';
import type { Pod, PodDisruptionBudget } from '../../../api/types.gen.ts';
import { formatTime } from '../../../kernel/calendar.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { objectsOf } from '../admission/namespace-contents.ts';
import { type RequestContext, plainFailure } from '../request-context.ts';
import type { Resource } from '../resource.ts';
import { updateObject } from '../updating.ts';

type BudgetStatus = NonNullable<PodDisruptionBudget['status']>;

const disruptedMax = 2_000;
const refusal = "Cannot evict pod as it would violate the pod's disruption budget.";

/** The error for a Pod that matches more than one budget. */
export const severalBudgets: Status = plainFailure(
  500,
  'This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.',
);

/** Returns the budgets that select a Pod. An empty selector matches nothing here. */
export const budgetsOf = (
  context: RequestContext,
  { metadata }: Pod,
): readonly PodDisruptionBudget[] =>
  objectsOf<PodDisruptionBudget>(
    context.server,
    'poddisruptionbudgets.policy',
    context.route.namespace,
  ).filter((budget) => isFor(budget, metadata.labels));

function isFor({ spec }: PodDisruptionBudget, labels: Labels): boolean {
  try {
    const selector = toSelector(spec?.selector);
    return selector !== undefined && selector.length > 0 && matches(selector, labels);
  } catch (problem) {
    if (problem instanceof ParseError) return false;
    throw problem;
  }
}

/** Whether an unready Pod may be evicted without being counted. */
export function allowsUnhealthy({ spec, status }: PodDisruptionBudget): boolean {
  if (spec?.unhealthyPodEvictionPolicy === 'AlwaysAllow') return true;
  const desired = status?.desiredHealthy ?? 0;
  return desired > 0 && (status?.currentHealthy ?? 0) >= desired;
}

/** The retryable error for a budget that its controller has not processed yet. */
export const budgetNotProcessed = (name: string): Status =>
  tooManyRequests(refusal, 10, [
    {
      reason: 'DisruptionBudget',
      message: `The disruption budget ${name} is still being processed by the server.`,
    },
  ]);

/** Charges one disruption for this Pod. Throws a StatusError if none is allowed. */
export function* takeDisruption(
  context: RequestContext,
  { metadata: { name, namespace = '' } }: PodDisruptionBudget,
  podName: string,
  isDryRun: boolean,
): Coroutine {
  const resource = context.server.registry.named('poddisruptionbudgets.policy') as Resource;
  yield* updateObject(context, {
    resource,
    key: resource.key(namespace, name),
    name,
    subresource: 'status',
    options: { isDryRun, manager: 'kube-apiserver', validation: 'Ignore', isForced: false },
    // oxlint-disable-next-line require-yield -- a change is a coroutine
    *change({ object }) {
      const budget = object as PodDisruptionBudget;
      if (budget.metadata.deletionTimestamp !== undefined && budget.status === undefined) {
        throw new StatusError(conflict(resource.kind, name));
      }
      check(budget);
      const next = { ...budget, status: decremented(context, budget, podName) } as ApiObject;
      return { object: next, tracked: next };
    },
  });
}

function check({ metadata: { name, generation = 0 }, status }: PodDisruptionBudget): void {
  if ((status?.observedGeneration ?? 0) < generation)
    throw new StatusError(budgetNotProcessed(name));
  const allowed = status?.disruptionsAllowed ?? 0;
  const refuse = (reason: string): never => {
    throw new StatusError(
      forbiddenAction({ group: 'policy', plural: 'poddisruptionbudget' }, name, reason),
    );
  };
  if (allowed < 0) refuse('pdb disruptions allowed is negative');
  if (Object.keys(status?.disruptedPods ?? {}).length > disruptedMax) {
    refuse('DisruptedPods map too big - too many evictions not confirmed by PDB controller');
  }
  if (allowed > 0) return;
  throw new StatusError(
    tooManyRequests(refusal, 0, [
      { reason: 'DisruptionBudget', message: denialMessage(name, status) },
    ]),
  );
}

function denialMessage(name: string, status: BudgetStatus | undefined): string {
  const condition = status?.conditions?.find(({ type }) => type === 'DisruptionAllowed');
  if (condition?.status === 'False' && condition.reason === 'SyncFailed') {
    return (
      `The disruption budget ${name} does not allow evicting pods currently ` +
      `because it failed sync: ${condition.message}`
    );
  }
  return (
    `The disruption budget ${name} needs ${status?.desiredHealthy ?? 0} healthy pods ` +
    `and has ${status?.currentHealthy ?? 0} currently`
  );
}

/** Decrements the allowed disruptions, and records the Pod for the controller. */
function decremented(
  context: RequestContext,
  budget: PodDisruptionBudget,
  podName: string,
): BudgetStatus {
  const status = budget.status as BudgetStatus;
  const now = formatTime(context.server.site.clock);
  const disruptionsAllowed = status.disruptionsAllowed - 1;
  const conditions = status.conditions?.map((condition) =>
    disruptionsAllowed > 0 || condition.type !== 'DisruptionAllowed'
      ? condition
      : {
          ...condition,
          status: 'False',
          reason: 'InsufficientPods',
          message: '',
          lastTransitionTime: condition.status === 'False' ? condition.lastTransitionTime : now,
        },
  );
  return {
    ...status,
    ...(conditions === undefined ? {} : { conditions }),
    disruptionsAllowed,
    disruptedPods: { ...status.disruptedPods, [podName]: now },
  } as BudgetStatus;
}
