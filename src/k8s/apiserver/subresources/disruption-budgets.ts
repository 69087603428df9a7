/** Finds the PodDisruptionBudgets of a Pod, and charges an eviction to one. */
import { matches, toSelector } from '../../../api/selectors.ts';
import {
  type Status,
  StatusError,
  conflict,
  forbiddenAction,
  tooManyRequests,
} from '../../../api/status.ts';
import type { Pod, PodDisruptionBudget } from '../../../api/types.gen.ts';
import { formatTime } from '../../../kernel/calendar.ts';
import { type Coroutine, assert } from '../../../kernel/index.ts';
import { ParseError } from '../../../lib/parse-error.ts';
import { objectsOf } from '../admission/namespace-contents.ts';
import { loopbackOptions } from '../write-options.ts';
import { type Refusal, findRefusal } from '../refusals.ts';
import type { RequestContext } from '../request-context.ts';
import { updateObject } from '../updating.ts';

const budgets = 'poddisruptionbudgets.policy';
const disruptedPodsMax = 2000;

/** Returns the budgets that select a Pod. An empty or invalid selector selects nothing. */
export const budgetsOf = ({ server, route }: RequestContext, pod: Pod): PodDisruptionBudget[] =>
  objectsOf<PodDisruptionBudget>(server, budgets, route.namespace).filter(({ spec }) => {
    try {
      const selector = toSelector(spec?.selector);
      return !!selector?.length && matches(selector, pod.metadata.labels);
    } catch (error) {
      if (error instanceof ParseError) return false;
      throw error;
    }
  });

/** Whether a Pod that is not ready may be evicted without a charge. */
export const exemptsUnreadyPods = ({ spec, status }: PodDisruptionBudget): boolean =>
  spec?.unhealthyPodEvictionPolicy === 'AlwaysAllow' ||
  (status?.desiredHealthy > 0 && status.currentHealthy >= status.desiredHealthy);

const busy = (name: string, text: string, retryAfterSeconds = 0): Status =>
  tooManyRequests(
    "Cannot evict pod as it would violate the pod's disruption budget.",
    retryAfterSeconds,
    [{ reason: 'DisruptionBudget', message: `The disruption budget ${name} ${text}` }],
  );

export const unprocessedBudget = (name: string): Status =>
  busy(name, 'is still being processed by the server.', 10);

const broken = (name: string, text: string): Status =>
  forbiddenAction({ group: 'policy', plural: 'poddisruptionbudget' }, name, text);

const refusals: readonly Refusal<PodDisruptionBudget, Status>[] = [
  ({ metadata, status }) =>
    metadata.deletionTimestamp !== undefined &&
    status === undefined &&
    conflict({ group: 'policy', plural: 'poddisruptionbudgets' }, metadata.name),
  ({ metadata: { name, generation = 0 }, status }) =>
    (status?.observedGeneration ?? 0) < generation && unprocessedBudget(name),
  ({ metadata, status }) =>
    status?.disruptionsAllowed < 0 && broken(metadata.name, 'pdb disruptions allowed is negative'),
  ({ metadata, status }) =>
    Object.keys(status?.disruptedPods ?? {}).length > disruptedPodsMax &&
    broken(
      metadata.name,
      'DisruptedPods map too big - too many evictions not confirmed by PDB controller',
    ),
  (budget) =>
    !budget.status?.disruptionsAllowed && busy(budget.metadata.name, explainExhaustion(budget)),
];

function explainExhaustion({ status }: PodDisruptionBudget): string {
  const condition = status?.conditions?.find(({ type }) => type === 'DisruptionAllowed');
  return condition?.status === 'False' && condition.reason === 'SyncFailed'
    ? `does not allow evicting pods currently because it failed sync: ${condition.message}`
    : `needs ${status?.desiredHealthy ?? 0} healthy pods and has ${status?.currentHealthy ?? 0} currently`;
}

/** Uses one of a budget's disruptions for the request's Pod. Throws if the budget refuses. */
export function* chargeBudget(context: RequestContext, name: string, isDryRun: boolean): Coroutine {
  const { server, route } = context;
  const resource = server.registry.named(budgets);
  assert(resource !== undefined, 'a stored budget has a resource');
  yield* updateObject(context, {
    resource,
    key: resource.key(route.namespace, name),
    name,
    subresource: 'status',
    options: { ...loopbackOptions, isDryRun },
    *change(base) {
      const budget = base.object as PodDisruptionBudget;
      const refusal = findRefusal(refusals, budget);
      if (refusal !== undefined) throw new StatusError(refusal);
      const object = withDisruption(budget, route.name, formatTime(server.site.clock));
      return { object, tracked: object };
    },
  });
}

function withDisruption(
  budget: PodDisruptionBudget,
  pod: string,
  now: string,
): PodDisruptionBudget {
  const status = {
    ...budget.status,
    disruptionsAllowed: budget.status.disruptionsAllowed - 1,
    // The disruption controller counts these Pods as gone before it sees their deletion.
    disruptedPods: { ...budget.status.disruptedPods, [pod]: now },
  };
  if (status.disruptionsAllowed === 0 && status.conditions !== undefined) {
    status.conditions = status.conditions.map((one) =>
      one.type === 'DisruptionAllowed'
        ? {
            ...one,
            status: 'False',
            reason: 'InsufficientPods',
            message: '',
            lastTransitionTime: one.status === 'False' ? one.lastTransitionTime : now,
          }
        : one,
    );
  }
  return { ...budget, status };
}
