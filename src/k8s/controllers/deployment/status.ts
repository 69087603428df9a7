/**
 * A Deployment's status: replica counts and the Available, Progressing and ReplicaFailure
 * conditions. Upstream: pkg/controller/deployment/progress.go, sync.go (calculateStatus).
 */
import { isDeepEqual } from '../../../api/equal.ts';
import { keyOf } from '../../../api/object.ts';
import type {
  Deployment,
  DeploymentCondition,
  DeploymentStatus,
  ReplicaSet,
} from '../../../api/types.gen.ts';
import { formatTime, parseTime } from '../../../kernel/calendar.ts';
import type { ApiWrite, WriteFailure } from '../../client/index.ts';
import { findCondition, withCondition, withoutCondition } from '../condition.ts';
import {
  deploymentAnnotations,
  availableReplicasOf,
  hasDeadline,
  isDeploymentComplete,
  maxUnavailable,
  desiredReplicas,
} from './deployment-util.ts';
import type { DeploymentPlan } from './plan.ts';

type Conditions = readonly DeploymentCondition[];

const sum = (sets: readonly ReplicaSet[], of: (set: ReplicaSet) => number | undefined): number =>
  sets.reduce((total, set) => total + (of(set) ?? 0), 0);

const newCondition = (
  type: string,
  status: string,
  reason: string,
  message: string,
  time: string,
): DeploymentCondition => ({
  type,
  status,
  reason,
  message,
  lastTransitionTime: time,
  lastUpdateTime: time,
});

/** Calculates the counts and the Available condition. */
function calculateStatus(
  plan: DeploymentPlan,
  conditions: Conditions,
  nowText: string,
): DeploymentStatus {
  const { deployment, all, newSet } = plan;
  const available = sum(all, availableReplicasOf);
  const replicas = sum(all, ({ status }) => status?.replicas);
  const { collisionCount } = deployment.status ?? {};
  const isAvailable = available >= desiredReplicas(deployment) - maxUnavailable(deployment);
  const condition = isAvailable
    ? newCondition(
        'Available',
        'True',
        'MinimumReplicasAvailable',
        'Deployment has minimum availability.',
        nowText,
      )
    : newCondition(
        'Available',
        'False',
        'MinimumReplicasUnavailable',
        'Deployment does not have minimum availability.',
        nowText,
      );
  return {
    observedGeneration: deployment.metadata.generation ?? 0,
    replicas,
    updatedReplicas: newSet?.status?.replicas ?? 0,
    readyReplicas: sum(all, ({ status }) => status?.readyReplicas),
    availableReplicas: available,
    unavailableReplicas: Math.max(0, sum(all, ({ spec }) => spec.replicas) - available),
    ...(all.some(({ status }) => status?.terminatingReplicas !== undefined) && {
      terminatingReplicas: sum(all, ({ status }) => status?.terminatingReplicas),
    }),
    ...(collisionCount === undefined ? {} : { collisionCount }),
    conditions: withCondition(conditions, condition),
  };
}

/** Returns the status after a rollout step. `failure` is the write that failed, if any. */
export function rolloutStatus(
  plan: DeploymentPlan,
  failure: WriteFailure | undefined,
  nowMs: number,
): DeploymentStatus {
  const nowText = formatTime(nowMs);
  const base = foundOrCreated(plan, failure, nowText);
  const status = calculateStatus(plan, base, nowText);
  const progressed = progress(plan, status, failure, nowMs);
  return { ...status, conditions: withReplicaFailure(plan, progressed) };
}

/** Returns the status of a Deployment that is paused or only being scaled. */
export function statusWithoutRollout(
  plan: DeploymentPlan,
  conditions: Conditions,
  nowMs: number,
): DeploymentStatus {
  return calculateStatus(plan, conditions, formatTime(nowMs));
}

/** Sets Progressing when a new ReplicaSet was found or created, or could not be created. */
function foundOrCreated(
  plan: DeploymentPlan,
  failure: WriteFailure | undefined,
  nowText: string,
): Conditions {
  const { deployment, created, newSet } = plan;
  const conditions = deployment.status?.conditions ?? [];
  if (!hasDeadline(deployment)) return conditions;
  const set = (reason: string, message: string, status = 'True') =>
    withCondition(conditions, newCondition('Progressing', status, reason, message, nowText));
  if (created !== undefined) {
    if (failure === undefined) {
      return set('NewReplicaSetCreated', `Created new replica set "${created}"`);
    }
    if (failure.reason === 'AlreadyExists') return conditions;
    return set(
      'ReplicaSetCreateError',
      `Failed to create new replica set "${created}": ${failure.message}`,
      'False',
    );
  }
  if (newSet === undefined || findCondition(conditions, 'Progressing') !== undefined) {
    return conditions;
  }
  return set('FoundNewReplicaSet', `Found new replica set "${newSet.metadata.name}"`);
}

function progress(
  plan: DeploymentPlan,
  status: DeploymentStatus,
  failure: WriteFailure | undefined,
  nowMs: number,
): Conditions {
  const { deployment, newSet } = plan;
  const conditions = status.conditions ?? [];
  if (!hasDeadline(deployment)) return withoutCondition(conditions, 'Progressing');
  const current = findCondition(deployment.status?.conditions, 'Progressing');
  const wasDone =
    status.replicas === status.updatedReplicas && current?.reason === 'NewReplicaSetAvailable';
  if (wasDone || failure !== undefined || plan.created !== undefined) return conditions;
  const nowText = formatTime(nowMs);
  const subject =
    newSet === undefined
      ? `Deployment "${deployment.metadata.name}"`
      : `ReplicaSet "${newSet.metadata.name}"`;
  if (isDeploymentComplete(deployment, status)) {
    return withCondition(
      conditions,
      newCondition(
        'Progressing',
        'True',
        'NewReplicaSetAvailable',
        `${subject} has successfully progressed.`,
        nowText,
      ),
    );
  }
  if (isProgressing(deployment, status)) {
    const condition = newCondition(
      'Progressing',
      'True',
      'ReplicaSetUpdated',
      `${subject} is progressing.`,
      nowText,
    );
    const since = current?.status === 'True' ? current.lastTransitionTime : undefined;
    return [
      ...withoutCondition(conditions, 'Progressing'),
      since === undefined ? condition : { ...condition, lastTransitionTime: since },
    ];
  }
  if (hasTimedOut(deployment, conditions, nowMs)) {
    return withCondition(
      conditions,
      newCondition(
        'Progressing',
        'False',
        'ProgressDeadlineExceeded',
        `${subject} has timed out progressing.`,
        nowText,
      ),
    );
  }
  return conditions;
}

/** Whether there are more new, ready or available replicas, or fewer old ones, than before. */
function isProgressing({ status: before }: Deployment, after: DeploymentStatus): boolean {
  const old = (status: DeploymentStatus | undefined) =>
    (status?.replicas ?? 0) - (status?.updatedReplicas ?? 0);
  return (
    (after.updatedReplicas ?? 0) > (before?.updatedReplicas ?? 0) ||
    old(after) < old(before) ||
    (after.readyReplicas ?? 0) > (before?.readyReplicas ?? 0) ||
    (after.availableReplicas ?? 0) > (before?.availableReplicas ?? 0)
  );
}

function hasTimedOut({ spec }: Deployment, conditions: Conditions, nowMs: number): boolean {
  const condition = findCondition(conditions, 'Progressing');
  if (condition === undefined || condition.reason === 'NewReplicaSetAvailable') return false;
  if (condition.reason === 'ProgressDeadlineExceeded') return true;
  const from = parseTime(condition.lastUpdateTime ?? '') ?? nowMs;
  return from + (spec.progressDeadlineSeconds ?? 0) * 1000 < nowMs;
}

/**
 * Copies a ReplicaSet's ReplicaFailure condition, caused by a quota for example, to the Deployment.
 */
function withReplicaFailure({ newSet, old }: DeploymentPlan, conditions: Conditions): Conditions {
  const failure =
    findCondition(newSet?.status?.conditions, 'ReplicaFailure') ??
    old.map(({ status }) => findCondition(status?.conditions, 'ReplicaFailure')).find(Boolean);
  if (failure === undefined) return withoutCondition(conditions, 'ReplicaFailure');
  const { type, status, reason = '', message = '', lastTransitionTime = '' } = failure;
  return withCondition(conditions, newCondition(type, status, reason, message, lastTransitionTime));
}

/** Returns the ms until the progress deadline, or undefined if no deadline applies. */
export function untilProgressDeadline(
  deployment: Deployment,
  status: DeploymentStatus,
  nowMs: number,
): number | undefined {
  const current = findCondition(status.conditions, 'Progressing');
  if (!hasDeadline(deployment) || current === undefined || deployment.spec.paused) return undefined;
  if (isDeploymentComplete(deployment, status) || current.reason === 'ProgressDeadlineExceeded') {
    return undefined;
  }
  const from = parseTime(current.lastUpdateTime ?? '') ?? nowMs;
  const left = from + (deployment.spec.progressDeadlineSeconds ?? 0) * 1000 - nowMs;
  return Math.max(0, left) + 1_000;
}

/** Writes the status and the revision annotation, unless neither has changed. */
export function reportStatus(plan: DeploymentPlan, status: DeploymentStatus): ApiWrite[] {
  const { deployment, revision } = plan;
  const clean = nonZero(status);
  const isSameRevision =
    revision === undefined ||
    deployment.metadata.annotations?.[deploymentAnnotations.revision] === revision;
  if (isSameRevision && isDeepEqual(nonZero(deployment.status ?? {}), clean)) return [];
  const metadata = isSameRevision
    ? deployment.metadata
    : {
        ...deployment.metadata,
        annotations: {
          ...deployment.metadata.annotations,
          [deploymentAnnotations.revision]: revision,
        },
      };
  return [
    {
      verb: 'update',
      kind: 'Deployment',
      key: keyOf(deployment),
      subresource: 'status',
      body: { ...deployment, metadata, status: clean },
      because: [
        '{}: {} updated, {} available of {}',
        deployment.metadata.name,
        status.updatedReplicas,
        status.availableReplicas,
        desiredReplicas(deployment),
      ],
    },
  ];
}

/** Omits zeros and empty lists, as omitempty does. `terminatingReplicas` is a pointer. */
const nonZero = (status: object): DeploymentStatus =>
  Object.fromEntries(
    Object.entries(status).filter(
      ([name, value]) =>
        (value !== 0 || name === 'terminatingReplicas') &&
        !(Array.isArray(value) && value.length === 0),
    ),
  );
