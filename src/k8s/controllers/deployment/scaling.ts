/**
 * Proportional scaling when only `spec.replicas` changes, so that a rollout in progress keeps its
 * ratio of old to new Pods. Upstream: pkg/controller/deployment/sync.go (scale), util
 * (GetReplicaSetProportion).
 */
import type { ReplicaSet } from '../../../api/types.gen.ts';
import {
  deploymentAnnotations,
  availableReplicasOf,
  byCreation,
  resolveFenceposts,
  isRecreate,
  specReplicas,
  totalSize,
  desiredReplicas,
} from './deployment-util.ts';
import type { DeploymentPlan } from './plan.ts';

const numberIn = (set: ReplicaSet, name: string): number | undefined => {
  const text = set.metadata.annotations?.[name];
  return text === undefined ? undefined : Number(text);
};

/** Whether an active ReplicaSet was sized for a different number of desired replicas. */
export const isScalingEvent = (plan: DeploymentPlan): boolean =>
  plan.all
    .filter((set) => specReplicas(set) > 0)
    .some((set) => {
      const desired = numberIn(set, deploymentAnnotations.desiredReplicas);
      return desired !== undefined && desired !== desiredReplicas(plan.deployment);
    });

export function scaleAll(plan: DeploymentPlan): void {
  const { deployment, newSet } = plan;
  const only = findActiveOrLatest(plan);
  if (only !== undefined) {
    if (specReplicas(only) !== desiredReplicas(deployment))
      plan.scale(only, desiredReplicas(deployment));
    return;
  }
  if (newSet !== undefined && isSaturated(plan, newSet)) {
    for (const set of plan.activeOld) plan.scale(set, 0);
    return;
  }
  if (!isRecreate(deployment)) scaleInProportion(plan);
}

/** Returns the only ReplicaSet with replicas or, if none has any, the newest. */
function findActiveOrLatest(plan: DeploymentPlan): ReplicaSet | undefined {
  const active = plan.all.filter((set) => specReplicas(set) > 0);
  if (active.length > 1) return undefined;
  return active[0] ?? plan.newSet ?? plan.old.toSorted(byCreation).at(-1);
}

const isSaturated = (plan: DeploymentPlan, set: ReplicaSet): boolean => {
  const want = desiredReplicas(plan.deployment);
  return (
    specReplicas(set) === want &&
    numberIn(set, deploymentAnnotations.desiredReplicas) === want &&
    availableReplicasOf(set) === want
  );
};

function scaleInProportion(plan: DeploymentPlan): void {
  const { deployment } = plan;
  const sets = plan.all.filter((set) => specReplicas(set) > 0);
  const allowed =
    desiredReplicas(deployment) > 0
      ? desiredReplicas(deployment) + resolveFenceposts(deployment).surge
      : 0;
  const toAdd = allowed - totalSize(sets);
  sets.sort(
    (a, b) =>
      specReplicas(b) - specReplicas(a) || (toAdd > 0 ? byCreation(b, a) : byCreation(a, b)),
  );
  let added = 0;
  const sizes = sets.map((set) => {
    const share = toAdd === 0 ? 0 : proportion(plan, set, toAdd, added);
    added += share;
    return specReplicas(set) + share;
  });
  sets.forEach((set, index) => {
    const rest = index === 0 && toAdd !== 0 ? toAdd - added : 0;
    plan.scale(set, Math.max(0, (sizes[index] ?? 0) + rest));
  });
}

function proportion(plan: DeploymentPlan, set: ReplicaSet, toAdd: number, added: number): number {
  if (specReplicas(set) === 0 || toAdd === added) return 0;
  const share = fraction(plan, set);
  return toAdd > 0 ? Math.min(share, toAdd - added) : Math.max(share, toAdd - added);
}

/** Returns how much this ReplicaSet changes if all change by the same factor. */
function fraction({ deployment }: DeploymentPlan, set: ReplicaSet): number {
  if (desiredReplicas(deployment) === 0) return -specReplicas(set);
  const most = desiredReplicas(deployment) + resolveFenceposts(deployment).surge;
  const before =
    numberIn(set, deploymentAnnotations.maxReplicas) || deployment.status?.replicas || 0;
  if (before === 0) return 0;
  return Math.round((specReplicas(set) * most) / before) - specReplicas(set);
}
