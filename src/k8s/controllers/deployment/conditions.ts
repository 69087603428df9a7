/**
 * The conditions of a Deployment. The rules are those of pkg/controller/deployment (progress.go,
 * sync.go).
 */
import type { DeploymentCondition, DeploymentStatus } from '../../../api/types.gen.ts';
import { formatTime, parseTime } from '../../../kernel/calendar.ts';
import type { WriteFailure } from '../../client/index.ts';
import { findCondition, withCondition, withoutCondition } from '../condition.ts';
import { hasDeadline, isComplete, type Rollout } from './rollout.ts';
import { isHashCollision } from './set-writes.ts';

type Conditions = readonly DeploymentCondition[];

/** The type, status and message that go with each reason. `{}` stands for the subject. */
const reasons = {
  MinimumReplicasAvailable: ['Available', 'True', 'Deployment has minimum availability.'],
  MinimumReplicasUnavailable: [
    'Available',
    'False',
    'Deployment does not have minimum availability.',
  ],
  DeploymentPaused: ['Progressing', 'Unknown', 'Deployment is paused'],
  DeploymentResumed: ['Progressing', 'Unknown', 'Deployment is resumed'],
  NewReplicaSetCreated: ['Progressing', 'True', 'Created new replica set "{}"'],
  ReplicaSetCreateError: ['Progressing', 'False', 'Failed to create new replica set {}'],
  FoundNewReplicaSet: ['Progressing', 'True', 'Found new replica set "{}"'],
  NewReplicaSetAvailable: ['Progressing', 'True', '{} has successfully progressed.'],
  ReplicaSetUpdated: ['Progressing', 'True', '{} is progressing.'],
  ProgressDeadlineExceeded: ['Progressing', 'False', '{} has timed out progressing.'],
} as const;

type ConditionReason = keyof typeof reasons;
type Finding = readonly [reason: ConditionReason, subject?: string];

/** The attempt to create the new ReplicaSet. */
export interface Creation {
  readonly name: string;
  readonly failure: WriteFailure | undefined;
}

/** A rollout has made progress if one of these has risen. */
const progressMeasures: readonly ((status: DeploymentStatus) => number)[] = [
  ({ updatedReplicas = 0 }) => updatedReplicas,
  ({ readyReplicas = 0 }) => readyReplicas,
  ({ availableReplicas = 0 }) => availableReplicas,
  ({ updatedReplicas = 0, replicas = 0 }) => updatedReplicas - replicas,
];

const progressingIn = (conditions: Conditions | undefined): DeploymentCondition | undefined =>
  findCondition(conditions, 'Progressing');

/**
 * Returns the conditions that go with the new counts of replicas.
 * @param countedAtMs the time for the Available condition.
 */
export function deploymentConditions(
  rollout: Rollout,
  counts: DeploymentStatus,
  creation: Creation | undefined,
  countedAtMs: number,
): Conditions {
  const { deployment, mode, minAvailable, nowMs } = rollout;
  const isAvailable = (counts.availableReplicas ?? 0) >= minAvailable;
  const availability = isAvailable ? 'MinimumReplicasAvailable' : 'MinimumReplicasUnavailable';
  let conditions = deployment.status?.conditions ?? [];
  conditions = withFinding(conditions, findClockChange(rollout, creation), nowMs);
  conditions = withFinding(conditions, [availability], countedAtMs);
  if (mode !== 'advance') return conditions;
  if (!hasDeadline(deployment)) conditions = withoutCondition(conditions, 'Progressing');
  else if (!creation) conditions = withFinding(conditions, findProgress(rollout, counts), nowMs);
  return withReplicaFailure(rollout, conditions);
}

function withFinding(
  conditions: Conditions,
  finding: Finding | undefined,
  nowMs: number,
): Conditions {
  if (finding === undefined) return conditions;
  const [reason, subject = ''] = finding;
  const [type, status, text] = reasons[reason];
  const before = findCondition(conditions, type);
  const continued = before?.status === status ? before : undefined;
  // Only progress is recorded again, because it postpones the deadline.
  if (continued?.reason === reason && reason !== 'ReplicaSetUpdated') return conditions;
  const message = text.split('{}').join(subject);
  const lastUpdateTime = formatTime(nowMs);
  const lastTransitionTime = continued?.lastTransitionTime ?? lastUpdateTime;
  return [
    ...withoutCondition(conditions, type),
    { type, status, reason, message, lastTransitionTime, lastUpdateTime },
  ];
}

/** Finds the event that starts or stops the deadline's clock. */
function findClockChange(
  { deployment, mode, newSet }: Rollout,
  creation: Creation | undefined,
): Finding | undefined {
  if (mode === 'toggle') return [deployment.spec.paused ? 'DeploymentPaused' : 'DeploymentResumed'];
  if (mode !== 'advance' || !hasDeadline(deployment)) return undefined;
  if (newSet && !progressingIn(deployment.status?.conditions))
    return ['FoundNewReplicaSet', newSet.metadata.name];
  if (creation === undefined) return undefined;
  const { name, failure } = creation;
  if (failure === undefined) return ['NewReplicaSetCreated', name];
  return isHashCollision(failure)
    ? undefined
    : ['ReplicaSetCreateError', `"${name}": ${failure.message}`];
}

function findProgress(rollout: Rollout, counts: DeploymentStatus): Finding | undefined {
  const { deployment, newSet } = rollout;
  const stored = deployment.status ?? {};
  const last = progressingIn(stored.conditions);
  const wasComplete = last?.reason === 'NewReplicaSetAvailable';
  if (wasComplete && counts.replicas === counts.updatedReplicas) return undefined;
  const subject = newSet
    ? `ReplicaSet "${newSet.metadata.name}"`
    : `Deployment "${deployment.metadata.name}"`;
  if (isComplete(deployment, counts)) return ['NewReplicaSetAvailable', subject];
  if (progressMeasures.some((measure) => measure(counts) > measure(stored)))
    return ['ReplicaSetUpdated', subject];
  return !wasComplete && msToDeadline(rollout, last) < 0
    ? ['ProgressDeadlineExceeded', subject]
    : undefined;
}

/** Returns the time left: Infinity before the clock starts, and -Infinity after a reported timeout. */
function msToDeadline(
  { deployment, nowMs }: Rollout,
  progressing: DeploymentCondition | undefined,
): number {
  if (progressing === undefined) return Infinity;
  if (progressing.reason === 'ProgressDeadlineExceeded') return -Infinity;
  const since = parseTime(progressing.lastUpdateTime ?? '') ?? nowMs;
  return since + (deployment.spec.progressDeadlineSeconds ?? Infinity) * 1000 - nowMs;
}

/** Returns the time until one second after the deadline, or Infinity if its clock is not running. */
export function deadlineCheckDelayMs(rollout: Rollout, status: DeploymentStatus): number {
  if (isComplete(rollout.deployment, status)) return Infinity;
  const leftMs = msToDeadline(rollout, progressingIn(status.conditions));
  return Number.isFinite(leftMs) ? Math.max(0, leftMs) + 1000 : Infinity;
}

/** Mirrors a ReplicaSet's failure, such as an exceeded quota. */
function withReplicaFailure({ newSet, oldSets }: Rollout, conditions: Conditions): Conditions {
  const type = 'ReplicaFailure';
  const failure = [newSet, ...oldSets]
    .map((set) => findCondition(set?.status?.conditions, type))
    .find(Boolean);
  if (failure === undefined) return withoutCondition(conditions, type);
  const { status, reason = '', message = '', lastTransitionTime = '' } = failure;
  return withCondition(conditions, {
    type,
    status,
    reason,
    message,
    lastTransitionTime,
    lastUpdateTime: lastTransitionTime,
  });
}
