/**
 * The eviction subresource: deletes a Pod unless its PodDisruptionBudget forbids it. Follows
 * pkg/registry/core/pod/storage/eviction.go.
 */
import type { ApiObject } from '../../../api/object.ts';
import { type Json, type JsonObject, isObject } from '../../../lib/json.ts';
import { StatusError, badRequest, conflict, notFound } from '../../../api/status.ts';
import { isPodFinished, isPodReady } from '../../../api/kinds/pod/queries.ts';
import type { Pod, PodCondition } from '../../../api/types.gen.ts';
import { formatTime } from '../../../kernel/calendar.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { ApiResponse } from '../../client/wire.ts';
import { admitRemoval } from '../write-stages.ts';
import { type DeleteOptions, deleteObject } from '../deletion.ts';
import {
  type RequestContext,
  jsonResponse,
  param,
  pause,
  statusResponse,
} from '../request-context.ts';
import { parseBody } from '../read-body.ts';
import type { Resource } from '../resource.ts';
import { updateObject } from '../updating.ts';
import {
  allowsUnhealthy,
  budgetsOf,
  severalBudgets,
  budgetNotProcessed,
  takeDisruption,
} from './disruption-budget.ts';
import { readEntry } from '../storage.ts';

/** Reads the request's Pod from etcd. */
function* readPod(context: RequestContext): Coroutine<Pod> {
  const resource = context.route.resource as Resource;
  const { namespace, name } = context.route;
  const entry = yield* readEntry(context, resource.key(namespace, name));
  if (entry === undefined) throw new StatusError(notFound(resource.kind, name));
  return entry.object as Pod;
}

/** The number of attempts after a conflict, and the delay between them. */
const retries = { steps: 20, ms: 500 };

export function* createEviction(context: RequestContext): Coroutine<ApiResponse> {
  const options = readEviction(context);
  yield* admitRemoval({
    context,
    resource: context.route.resource as Resource,
    operation: 'CREATE',
    subresource: 'eviction',
  });
  const pod = yield* deleteUnguarded(context, options);
  if (pod === undefined) return jsonResponse(context, 201, evicted as unknown as Json);
  const budgets = budgetsOf(context, pod);
  if (budgets.length > 1) return statusResponse(context, severalBudgets);
  const [budget] = budgets;
  if (budget === undefined) yield* evict(context, options);
  else if (!isPodReady(pod) && allowsUnhealthy(budget)) {
    yield* evictUnhealthy(context, options, pod, budget.metadata.name);
  } else {
    yield* takeDisruption(context, budget, pod.metadata.name, options.isDryRun);
    yield* evict(context, options);
  }
  return jsonResponse(context, 201, evicted as unknown as Json);
}

const evicted = Object.freeze({
  kind: 'Status',
  apiVersion: 'v1',
  metadata: {},
  status: 'Success',
  code: 201,
});

function readEviction(context: RequestContext): DeleteOptions {
  const data = parseBody(context);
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

/**
 * Deletes a finished, pending or terminating Pod, which no budget protects. Returns any other Pod.
 */
function* deleteUnguarded(
  context: RequestContext,
  options: DeleteOptions,
): Coroutine<Pod | undefined> {
  for (let step = 1; ; step++) {
    const pod = yield* readPod(context);
    const isTerminating = pod.metadata.deletionTimestamp !== undefined;
    const isOver = isPodFinished(pod) || isTerminating;
    if (!isOver && pod.status?.phase !== 'Pending') return pod;
    const isVersioned = options.preconditions.resourceVersion !== undefined;
    try {
      // A pending Pod may have become ready, and therefore protected, since it was read.
      yield* evict(context, isOver || isVersioned ? options : ifUnchanged(options, pod));
      return undefined;
    } catch (problem) {
      if (isVersioned || step === retries.steps || !isConflict(problem)) throw problem;
      yield* pause(retries.ms);
    }
  }
}

/** Adds a precondition that the Pod has not changed since it was read. */
const ifUnchanged = (options: DeleteOptions, { metadata }: Pod): DeleteOptions => ({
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

/** Evicts an unready Pod. If it has changed meanwhile, the client must retry. */
function* evictUnhealthy(
  context: RequestContext,
  options: DeleteOptions,
  pod: Pod,
  budgetName: string,
): Coroutine {
  try {
    yield* evict(context, ifUnchanged(options, pod));
  } catch (problem) {
    if (!isConflict(problem) || options.preconditions.resourceVersion !== undefined) throw problem;
    throw new StatusError(budgetNotProcessed(budgetName));
  }
}

/** Sets the Pod's DisruptionTarget condition and deletes it. */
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
        return { object: withDisruptionTarget(context, current.object as Pod) };
      },
    });
    const next = object.metadata.resourceVersion;
    if (resourceVersion !== undefined && next !== undefined) {
      preconditions = { ...preconditions, resourceVersion: next };
    }
  }
  yield* deleteObject(context, resource, { key, name }, { ...options, preconditions });
}

function withDisruptionTarget(context: RequestContext, pod: Pod): ApiObject {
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
