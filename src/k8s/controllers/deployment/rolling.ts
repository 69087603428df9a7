/**
 * RollingUpdate and Recreate: how Pods of the new template replace those of the old ones. Upstream:
 * pkg/controller/deployment/rolling.go, recreate.go.
 */
import type { ReplicaSet } from '../../../api/types.gen.ts';
import {
  availableReplicasOf,
  byCreation,
  maxUnavailable,
  specReplicas,
  totalSize,
  desiredReplicas,
} from './deployment-util.ts';
import type { DeploymentPlan } from './plan.ts';

/** Scales the new ReplicaSet to the size allowed now. Returns true if it changed. */
export function reconcileNewReplicaSet(plan: DeploymentPlan): boolean {
  const { newSet, deployment } = plan;
  if (newSet === undefined) return false;
  const size = specReplicas(newSet);
  if (size === desiredReplicas(deployment)) return false;
  return plan.scale(
    newSet,
    size > desiredReplicas(deployment) ? desiredReplicas(deployment) : plan.newSize(size),
  );
}

/** Scales down the old ReplicaSets: first unhealthy Pods, then as many as availability allows. */
export function reconcileOldReplicaSets(plan: DeploymentPlan): boolean {
  const { newSet, deployment } = plan;
  if (totalSize(plan.activeOld) === 0 || newSet === undefined) return false;
  const minAvailable = desiredReplicas(deployment) - maxUnavailable(deployment);
  const newUnavailable = specReplicas(newSet) - availableReplicasOf(newSet);
  const most = totalSize(plan.all) - minAvailable - newUnavailable;
  if (most <= 0) return false;
  const cleaned = cleanupUnhealthyReplicas(plan, most);
  const spared = scaleDownAvailable(plan, minAvailable);
  return cleaned + spared > 0;
}

function cleanupUnhealthyReplicas(plan: DeploymentPlan, most: number): number {
  return scaleDownOld(plan, most, (set) => specReplicas(set) - availableReplicasOf(set));
}

function scaleDownAvailable(plan: DeploymentPlan, minAvailable: number): number {
  const available = plan.all.reduce((sum, set) => sum + availableReplicasOf(set), 0);
  return scaleDownOld(plan, available - minAvailable, specReplicas);
}

/** Removes up to `most` replicas, oldest ReplicaSet first, and at most `of(set)` from each. */
function scaleDownOld(plan: DeploymentPlan, most: number, of: (set: ReplicaSet) => number): number {
  let taken = 0;
  for (const set of plan.activeOld.toSorted(byCreation)) {
    if (taken >= most) break;
    const count = Math.min(most - taken, of(set));
    if (count <= 0) continue;
    plan.scale(set, specReplicas(set) - count);
    taken += count;
  }
  return taken;
}

/** Recreate: scales all old ReplicaSets to zero. */
export function scaleDownOldForRecreate(plan: DeploymentPlan): boolean {
  let isScaled = false;
  for (const set of plan.activeOld) isScaled = plan.scale(set, 0) || isScaled;
  return isScaled;
}
