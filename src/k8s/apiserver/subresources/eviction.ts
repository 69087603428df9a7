/**
 * The eviction subresource: deletes a Pod unless its PodDisruptionBudget forbids it.
 * The rules are those of pkg/registry/core/pod/storage/eviction.go.
 */
import {
  isPodFinished,
  isPodReady,
  isPodTerminating,
  podCondition,
} from '../../../api/kinds/pod/queries.ts';
import { type Status, StatusError, badRequest, conflict, notFound } from '../../../api/status.ts';
import type { Pod } from '../../../api/types.gen.ts';
import { formatTime } from '../../../kernel/calendar.ts';
import { type Coroutine, assert } from '../../../kernel/index.ts';
import { type JsonObject, isObject } from '../../../lib/json.ts';
import type { ApiResponse } from '../../client/wire.ts';
import { loopbackOptions } from '../write-options.ts';
import { type DeleteOptions, deleteObject } from '../deletion.ts';
import { parseBody } from '../read-body.ts';
import {
  type RequestContext,
  jsonResponse,
  param,
  pause,
  plainFailure,
  statusResponse,
} from '../request-context.ts';
import type { Resource } from '../resource.ts';
import { readEntry } from '../storage.ts';
import { updateObject } from '../updating.ts';
import { admitRemoval } from '../write-stages.ts';
import {
  budgetsOf,
  chargeBudget,
  exemptsUnreadyPods,
  unprocessedBudget,
} from './disruption-budgets.ts';

const attemptsMax = 20;
const retryMs = 500;

export function* createEviction(context: RequestContext): Coroutine<ApiResponse> {
  const { resource, namespace, name } = context.route;
  assert(resource !== undefined, 'an eviction has a resource');
  const options = readEviction(context);
  yield* admitRemoval({ context, resource, operation: 'CREATE', subresource: 'eviction' });
  const key = resource.key(namespace, name);
  const given = options.preconditions.resourceVersion;
  for (let attempt = 1; ; attempt++) {
    const entry = yield* readEntry(context, key);
    if (entry === undefined) throw new StatusError(notFound(resource.kind, name));
    const {
      failure,
      charge,
      version = given,
      onConflict,
    } = planEviction(context, entry.object as Pod, given);
    if (failure !== undefined) return statusResponse(context, failure);
    if (charge !== undefined) yield* chargeBudget(context, charge, options.isDryRun);
    try {
      const resourceVersion = options.isDryRun
        ? version
        : yield* markPod(context, resource, version);
      const preconditions = {
        ...options.preconditions,
        ...(resourceVersion !== undefined && { resourceVersion }),
      };
      yield* deleteObject(context, resource, { key, name }, { ...options, preconditions });
      return jsonResponse(context, 201, evicted);
    } catch (error) {
      const isConflict = error instanceof StatusError && error.status.reason === 'Conflict';
      if (!isConflict || given !== undefined || onConflict === undefined) throw error;
      if (onConflict !== 'retry') throw new StatusError(onConflict);
      if (attempt === attemptsMax) throw error;
    }
    yield* pause(retryMs);
  }
}

/** The ways in which an eviction differs from marking the Pod and deleting it. */
interface EvictionPlan {
  /** The response, if the Pod cannot be evicted at all. */
  readonly failure?: Status;
  /** The name of the budget to charge first. */
  readonly charge?: string;
  /** The resourceVersion that the Pod must still have, because it may become ready. */
  readonly version?: string;
  /** The handling of a Conflict, unless the client gave a resourceVersion. */
  readonly onConflict?: 'retry' | Status;
}

function planEviction(context: RequestContext, pod: Pod, givenVersion?: string): EvictionPlan {
  const version = pod.metadata.resourceVersion;
  if (isPodFinished(pod) || isPodTerminating(pod)) return { onConflict: 'retry' };
  if (pod.status?.phase === 'Pending')
    return { version: givenVersion ?? version, onConflict: 'retry' };
  const [budget, another] = budgetsOf(context, pod);
  if (budget === undefined) return {};
  if (another !== undefined) return { failure: plainFailure(500, severalBudgets) };
  const { name } = budget.metadata;
  return isPodReady(pod) || !exemptsUnreadyPods(budget)
    ? { charge: name }
    : { version, onConflict: unprocessedBudget(name) };
}

const severalBudgets =
  'This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.';

/** Sets the DisruptionTarget condition. If a version is required, returns the one to require next. */
function* markPod(
  context: RequestContext,
  resource: Resource,
  version: string | undefined,
): Coroutine<string | undefined> {
  const { namespace, name } = context.route;
  const marked = yield* updateObject(context, {
    resource,
    key: resource.key(namespace, name),
    name,
    subresource: 'status',
    options: { ...loopbackOptions, manager: '' },
    *change({ object }) {
      if (version !== undefined && version !== object.metadata.resourceVersion) {
        throw new StatusError(conflict(resource.kind, name));
      }
      return { object: asDisruptionTarget(object as Pod, formatTime(context.server.site.clock)) };
    },
  });
  return version && marked.object.metadata.resourceVersion;
}

const disruptionTarget = {
  message: 'Eviction API: evicting',
  reason: 'EvictionByEvictionAPI',
  status: 'True',
  type: 'DisruptionTarget',
};

function asDisruptionTarget(pod: Pod, now: string): Pod {
  const existing = podCondition(pod, disruptionTarget.type);
  const active = existing?.status === 'True' ? existing : undefined;
  if (active?.reason === disruptionTarget.reason) return pod;
  const conditions = [
    ...(pod.status?.conditions ?? []).filter(({ type }) => type !== disruptionTarget.type),
    {
      lastProbeTime: null,
      lastTransitionTime: active?.lastTransitionTime ?? now,
      ...disruptionTarget,
    },
  ];
  return { ...pod, status: { ...pod.status, conditions } } as Pod;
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
