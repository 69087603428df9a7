/**
 * Asking politely for a Pod to go: its PodDisruptionBudget may say no. Follows
 * pkg/registry/core/pod/storage/eviction.go.
 */
import type { ApiObject } from '../../../api/object.ts';
import { type Json, type JsonObject, isObject } from '../../../lib/json.ts';
import { StatusError, badRequest, conflict } from '../../../api/status.ts';
import { isPodFinished, isPodReady } from '../../../api/kinds/pod/facts.ts';
import type { Pod, PodCondition } from '../../../api/types.gen.ts';
import { formatTime } from '../../../kernel/calendar.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { ApiResponse } from '../../client/wire.ts';
import { runValidation } from '../admission/index.ts';
import { type DeleteOptions, deleteObject } from '../deletion.ts';
import { type RequestContext, answer, param, pause, statusAnswer } from '../request-context.ts';
import { readData } from '../read-body.ts';
import type { Resource } from '../resource.ts';
import { updateObject } from '../updating.ts';
import {
  allowsUnhealthy,
  budgetsOf,
  severalBudgets,
  stillProcessed,
  takeDisruption,
} from './disruption-budget.ts';
import { readPod } from './pod-now.ts';

/** How often what somebody else changed meanwhile is tried again, and how long between. */
const retries = { steps: 20, ms: 500 };

export function* createEviction(context: RequestContext): Coroutine<ApiResponse> {
  const options = readEviction(context);
  yield* runValidation({
    context,
    resource: context.route.resource as Resource,
    operation: 'CREATE',
    subresource: 'eviction',
  });
  const pod = yield* deleteUnguarded(context, options);
  if (pod === undefined) return answer(context, 201, evicted as unknown as Json);
  const budgets = budgetsOf(context, pod);
  if (budgets.length > 1) return statusAnswer(context, severalBudgets);
  const [budget] = budgets;
  if (budget === undefined) yield* evict(context, options);
  else if (!isPodReady(pod) && allowsUnhealthy(budget)) {
    yield* evictUnhealthy(context, options, pod, budget.metadata.name);
  } else {
    yield* takeDisruption(context, budget, pod.metadata.name, options.isDryRun);
    yield* evict(context, options);
  }
  return answer(context, 201, evicted as unknown as Json);
}

const evicted = Object.freeze({
  kind: 'Status',
  apiVersion: 'v1',
  metadata: {},
  status: 'Success',
  code: 201,
});

function readEviction(context: RequestContext): DeleteOptions {
  const data = readData(context);
  if (!isObject(data)) throw new StatusError(badRequest('not a Eviction object'));
  const given = ((data['metadata'] ?? {}) as JsonObject)['name'];
  if (given !== undefined && given !== '' && given !== context.route.name) {
    throw new StatusError(badRequest('name in URL does not match name in Eviction object'));
  }
  const asked = (data['deleteOptions'] ?? {}) as {
    gracePeriodSeconds?: number;
    dryRun?: readonly string[];
    preconditions?: { uid?: string; resourceVersion?: string };
  };
  return {
    isDryRun: (asked.dryRun ?? []).length > 0 || param(context, 'dryRun') === 'All',
    gracePeriodSeconds: asked.gracePeriodSeconds,
    policy: undefined,
    preconditions: asked.preconditions ?? {},
  };
}

/** Deletes what no budget guards: what has ended, not begun, or is going. Else the Pod as it is. */
function* deleteUnguarded(
  context: RequestContext,
  options: DeleteOptions,
): Coroutine<Pod | undefined> {
  for (let step = 1; ; step++) {
    const pod = yield* readPod(context);
    const isGoing = pod.metadata.deletionTimestamp !== undefined;
    const isOver = isPodFinished(pod) || isGoing;
    if (!isOver && pod.status?.phase !== 'Pending') return pod;
    const isVersioned = options.preconditions.resourceVersion !== undefined;
    try {
      // It might have become ready since, and guarded.
      yield* evict(context, isOver || isVersioned ? options : asSeen(options, pod));
      return undefined;
    } catch (problem) {
      if (isVersioned || step === retries.steps || !isConflict(problem)) throw problem;
      yield* pause(retries.ms);
    }
  }
}

/** The deletion is for the Pod as it has been looked at. */
const asSeen = (options: DeleteOptions, { metadata }: Pod): DeleteOptions => ({
  ...options,
  preconditions: {
    ...options.preconditions,
    ...(metadata.resourceVersion === undefined
      ? {}
      : { resourceVersion: metadata.resourceVersion }),
  },
});

const isConflict = (problem: unknown): boolean =>
  problem instanceof StatusError && problem.status.reason === 'Conflict';

/** If it has become ready meanwhile, the client shall come again. */
function* evictUnhealthy(
  context: RequestContext,
  options: DeleteOptions,
  pod: Pod,
  budgetName: string,
): Coroutine {
  try {
    yield* evict(context, asSeen(options, pod));
  } catch (problem) {
    if (!isConflict(problem) || options.preconditions.resourceVersion !== undefined) throw problem;
    throw new StatusError(stillProcessed(budgetName));
  }
}

/** Writes the reason into the Pod's status, and deletes it. */
function* evict(context: RequestContext, options: DeleteOptions): Coroutine {
  const resource = context.route.resource as Resource;
  const { namespace, name } = context.route;
  const key = resource.key(namespace, name);
  const { resourceVersion } = options.preconditions;
  let preconditions = options.preconditions;
  if (!options.isDryRun) {
    const { object } = yield* updateObject(context, {
      resource,
      key,
      name,
      subresource: 'status',
      options: { isDryRun: false, manager: '', validation: 'Ignore', isForced: false },
      // oxlint-disable-next-line require-yield -- a change is a coroutine
      *change(current) {
        const version = current.object.metadata.resourceVersion;
        if (resourceVersion !== undefined && version !== resourceVersion) {
          throw new StatusError(conflict(resource.kind, name));
        }
        return { object: asTarget(context, current.object as Pod) };
      },
    });
    const next = object.metadata.resourceVersion;
    if (resourceVersion !== undefined && next !== undefined) {
      preconditions = { ...preconditions, resourceVersion: next };
    }
  }
  yield* deleteObject(context, resource, { key, name }, { ...options, preconditions });
}

function asTarget(context: RequestContext, pod: Pod): ApiObject {
  const type = 'DisruptionTarget';
  const conditions = pod.status?.conditions ?? [];
  const old = conditions.find((one) => one.type === type);
  const reason = 'EvictionByEvictionAPI';
  if (old?.status === 'True' && old.reason === reason) return pod;
  const lastTransitionTime =
    old?.status === 'True' ? old.lastTransitionTime : formatTime(context.server.site.clock);
  const next = {
    lastProbeTime: null,
    lastTransitionTime,
    message: 'Eviction API: evicting',
    reason,
    status: 'True',
    type,
  } as unknown as PodCondition;
  const others = conditions.filter((one) => one.type !== type);
  return { ...pod, status: { ...pod.status, conditions: [...others, next] } } as Pod;
}
