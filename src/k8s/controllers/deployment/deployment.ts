/**
 * The Deployment controller: creates a ReplicaSet for each template, moves replicas from the old
 * ones to the new one within maxSurge and maxUnavailable, and keeps a history for rollbacks.
 * Upstream: pkg/controller/deployment (deployment_controller.go, sync.go, recreate.go).
 *
 * Simplified (Deployments): The deprecated `rollbackTo` is ignored. `kubectl rollout undo` does not
 * need it, and works.
 */
import { isPodFinished } from '../../../api/kinds/pod/queries.ts';
import { keyOf } from '../../../api/object.ts';
import type { Deployment, Pod, ReplicaSet } from '../../../api/types.gen.ts';
import { formatTime } from '../../../kernel/calendar.ts';
import {
  enqueueOwner,
  defineController,
  enqueueSelf,
  type ReconcileResult,
  selectorMatches,
  nothingToDo,
  type ReconcileView,
  type ApiWrite,
  type WriteFailure,
} from '../../client/index.ts';
import { claimObjects } from '../controller-ref-manager.ts';
import { findCondition, withCondition } from '../condition.ts';
import { controllerRefOf, isTerminating, orphanIndex } from '../owner.ts';
import { deploymentEvents } from './events.ts';
import {
  hasDeadline,
  isDeploymentComplete,
  isRecreate,
  revisionOf,
  specReplicas,
  desiredReplicas,
} from './deployment-util.ts';
import { DeploymentPlan } from './plan.ts';
import {
  reconcileNewReplicaSet,
  reconcileOldReplicaSets,
  scaleDownOldForRecreate,
} from './rolling.ts';
import { isScalingEvent, scaleAll } from './scaling.ts';
import {
  statusWithoutRollout,
  reportStatus,
  rolloutStatus,
  untilProgressDeadline,
} from './status.ts';

const ofDeployment = enqueueOwner('Deployment');

export const deploymentController = defineController({
  name: 'deployment-controller',
  watches: {
    Deployment: enqueueSelf,
    ReplicaSet: (set, view) =>
      controllerRefOf(set) === undefined ? deploymentsFor(view, set) : ofDeployment(set),
    Pod: recreateDeploymentOf,
  },
  indexes: { ReplicaSet: { orphans: orphanIndex } },
  reconcile,
});

const noConditions: NonNullable<Deployment['status']['conditions']> = [];

/** Deployments whose selectors match an orphan. */
const deploymentsFor = (view: ReconcileView, set: ReplicaSet): readonly string[] =>
  view
    .of('Deployment')
    .inNamespace(set.metadata.namespace ?? '')
    .filter(({ spec }) => selectorMatches(spec.selector)(set.metadata.labels))
    .map(keyOf);

/** Pod changes matter only to a Recreate Deployment, which waits until its last old Pod is gone. */
function recreateDeploymentOf(pod: Pod, view: ReconcileView): readonly string[] {
  const reference = controllerRefOf(pod);
  if (reference?.kind !== 'ReplicaSet') return [];
  const set = view.get('ReplicaSet', `${pod.metadata.namespace}/${reference.name}`);
  const [key] = set === undefined ? [] : ofDeployment(set);
  const deployment = key === undefined ? undefined : view.get('Deployment', key);
  return key !== undefined && deployment !== undefined && isRecreate(deployment) ? [key] : [];
}

function reconcile(view: ReconcileView, key: string): ReconcileResult {
  const deployment = view.get('Deployment', key);
  if (deployment === undefined) return nothingToDo;
  const { matchLabels, matchExpressions } = deployment.spec.selector;
  if (!Object.keys(matchLabels ?? {}).length && !matchExpressions?.length) {
    return { writes: [], events: [deploymentEvents.selectsAll(deployment)] };
  }
  const sets = view.of('ReplicaSet');
  const candidates = [
    ...sets.ownedBy(deployment.metadata.uid),
    ...sets.byIndex('orphans', deployment.metadata.namespace ?? ''),
  ];
  const matches = selectorMatches(deployment.spec.selector);
  const { owned, writes } = claimObjects(deployment, 'ReplicaSet', candidates, matches);
  const plan = new DeploymentPlan(deployment, owned, formatTime(view.nowMs), view.release);
  plan.writes.push(...writes);
  if (isTerminating(deployment)) return syncStatusOnly(plan, view.nowMs);
  const conditions = pauseConditions(deployment, view.nowMs);
  if (conditions !== (deployment.status?.conditions ?? noConditions)) {
    const finish = () => reportStatus(plan, statusWithoutRollout(plan, conditions, view.nowMs));
    return { writes: plan.writes, finish };
  }
  if (deployment.spec.paused || isScalingEvent(plan))
    return syncScale(plan, conditions, view.nowMs);
  return isRecreate(deployment) ? rolloutRecreate(plan, view) : rolloutRolling(plan, view.nowMs);
}

function syncStatusOnly(plan: DeploymentPlan, nowMs: number): ReconcileResult {
  const conditions = plan.deployment.status?.conditions ?? [];
  const finish = () => reportStatus(plan, statusWithoutRollout(plan, conditions, nowMs));
  return { writes: plan.writes, finish };
}

/**
 * Syncs a paused or scaled Deployment: adjusts sizes and cleans up history, but rolls nothing out.
 */
function syncScale(
  plan: DeploymentPlan,
  conditions: NonNullable<Deployment['status']['conditions']>,
  nowMs: number,
): ReconcileResult {
  plan.syncRevision(false);
  scaleAll(plan);
  if (plan.deployment.spec.paused) plan.writes.push(...cleanupDeployment(plan));
  const finish = () => reportStatus(plan, statusWithoutRollout(plan, conditions, nowMs));
  return { writes: plan.writes, finish };
}

function rolloutRolling(plan: DeploymentPlan, nowMs: number): ReconcileResult {
  plan.syncRevision(true);
  if (!reconcileNewReplicaSet(plan) && !reconcileOldReplicaSets(plan)) {
    if (isDeploymentComplete(plan.deployment, plan.deployment.status ?? {}))
      plan.writes.push(...cleanupDeployment(plan));
  }
  return rolloutResult(plan, nowMs);
}

function rolloutRecreate(plan: DeploymentPlan, view: ReconcileView): ReconcileResult {
  plan.syncRevision(false);
  if (!scaleDownOldForRecreate(plan) && !areOldRunning(plan, view)) {
    if (plan.newSet === undefined) plan.syncRevision(true);
    else if (specReplicas(plan.newSet) !== desiredReplicas(plan.deployment)) {
      plan.scale(plan.newSet, desiredReplicas(plan.deployment));
    }
    if (isDeploymentComplete(plan.deployment, plan.deployment.status ?? {}))
      plan.writes.push(...cleanupDeployment(plan));
  }
  return rolloutResult(plan, view.nowMs);
}

const areOldRunning = (plan: DeploymentPlan, view: ReconcileView): boolean =>
  plan.old.some(
    (set) =>
      (set.status?.replicas ?? 0) > 0 ||
      view.ownedBy(set, 'Pod').some((pod) => !isPodFinished(pod)),
  );

function rolloutResult(plan: DeploymentPlan, nowMs: number): ReconcileResult {
  const wait = untilProgressDeadline(plan.deployment, rolloutStatus(plan, undefined, nowMs), nowMs);
  return {
    writes: plan.writes,
    finish: (failure) => finishRollout(plan, failure, nowMs),
    ...(wait === undefined ? {} : { requeueAfterMs: wait }),
  };
}

/**
 * Writes the status. On a hash collision, increments collisionCount so that the next name differs.
 */
function finishRollout(
  plan: DeploymentPlan,
  failure: WriteFailure | undefined,
  nowMs: number,
): ApiWrite[] {
  const status = rolloutStatus(plan, failure, nowMs);
  const isCollision = plan.created !== undefined && failure?.reason === 'AlreadyExists';
  if (isCollision) {
    const collisionCount = (plan.deployment.status?.collisionCount ?? 0) + 1;
    return reportStatus(plan, { ...status, collisionCount });
  }
  return failure !== undefined && plan.created === undefined ? [] : reportStatus(plan, status);
}

/** Deletes the old ReplicaSets beyond revisionHistoryLimit, oldest first. */
function cleanupDeployment({ deployment, old }: DeploymentPlan): ApiWrite[] {
  const limit = deployment.spec.revisionHistoryLimit;
  if (limit === undefined) return [];
  const alive = old
    .filter((set) => !isTerminating(set))
    .toSorted((a, b) => revisionOf(a) - revisionOf(b));
  return alive
    .slice(0, Math.max(0, alive.length - limit))
    .filter(isIdle)
    .map((set): ApiWrite => ({
      verb: 'delete',
      kind: 'ReplicaSet',
      key: keyOf(set),
      accepts: [404],
      because: ['{} keeps {} old ReplicaSets', deployment.metadata.name, limit],
    }));
}

const isIdle = (set: ReplicaSet): boolean =>
  (set.status?.replicas ?? 0) === 0 &&
  specReplicas(set) === 0 &&
  (set.metadata.generation ?? 0) <= (set.status?.observedGeneration ?? 0);

/** Pausing and resuming stop and start the clock of the progress deadline. */
function pauseConditions(deployment: Deployment, nowMs: number) {
  const conditions = deployment.status?.conditions ?? noConditions;
  if (!hasDeadline(deployment)) return conditions;
  const current = findCondition(conditions, 'Progressing');
  if (current?.reason === 'ProgressDeadlineExceeded') return conditions;
  const isMarked = current?.reason === 'DeploymentPaused';
  if (!!deployment.spec.paused === isMarked) return conditions;
  const time = formatTime(nowMs);
  return withCondition(conditions, {
    type: 'Progressing',
    status: 'Unknown',
    reason: isMarked ? 'DeploymentResumed' : 'DeploymentPaused',
    message: isMarked ? 'Deployment is resumed' : 'Deployment is paused',
    lastTransitionTime: time,
    lastUpdateTime: time,
  });
}
