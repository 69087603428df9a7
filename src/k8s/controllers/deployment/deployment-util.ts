/**
 * Helpers for Deployments and their ReplicaSets. Upstream:
 * pkg/controller/deployment/util/deployment_util.go.
 */
import { isDeepEqual } from '../../../api/equal.ts';
import type {
  Deployment,
  DeploymentStatus,
  PodTemplateSpec,
  ReplicaSet,
} from '../../../api/types.gen.ts';
import { resolveIntOrPercent } from '../int-or-percent.ts';

export const deploymentAnnotations = {
  revision: 'deployment.kubernetes.io/revision',
  revisionHistory: 'deployment.kubernetes.io/revision-history',
  desiredReplicas: 'deployment.kubernetes.io/desired-replicas',
  maxReplicas: 'deployment.kubernetes.io/max-replicas',
} as const;
export const hashLabel = 'pod-template-hash';

/** A deadline of MaxInt32 seconds means no deadline. */
const noDeadline = 2_147_483_647;

export const desiredReplicas = ({ spec }: Deployment): number => spec.replicas ?? 1;
export const specReplicas = ({ spec }: ReplicaSet): number => spec.replicas ?? 1;
export const availableReplicasOf = ({ status }: ReplicaSet): number =>
  status?.availableReplicas ?? 0;
export const isRecreate = ({ spec }: Deployment): boolean => spec.strategy?.type === 'Recreate';
export const totalSize = (sets: readonly ReplicaSet[]): number =>
  sets.reduce((sum, set) => sum + specReplicas(set), 0);
export const hasDeadline = ({ spec }: Deployment): boolean =>
  spec.progressDeadlineSeconds !== undefined && spec.progressDeadlineSeconds !== noDeadline;

/**
 * Resolves maxSurge and maxUnavailable to Pod counts. They are never both 0, which would block a
 * rollout.
 */
export function resolveFenceposts(deployment: Deployment): { surge: number; unavailable: number } {
  if (isRecreate(deployment)) return { surge: 0, unavailable: 0 };
  const { maxSurge, maxUnavailable } = deployment.spec.strategy?.rollingUpdate ?? {};
  const surge = resolveIntOrPercent(maxSurge, desiredReplicas(deployment), Math.ceil);
  const unavailable = resolveIntOrPercent(maxUnavailable, desiredReplicas(deployment), Math.floor);
  return { surge, unavailable: surge === 0 && unavailable === 0 ? 1 : unavailable };
}

/** Returns how many Pods may be unavailable, at most the number of replicas. */
export const maxUnavailable = (deployment: Deployment): number =>
  Math.min(resolveFenceposts(deployment).unavailable, desiredReplicas(deployment));

/** Whether two templates are equal, ignoring the hash label. */
export function isSameTemplate(a: PodTemplateSpec | undefined, b: PodTemplateSpec): boolean {
  if (a === undefined || !isDeepEqual(a.spec, b.spec)) return false;
  return isDeepEqual(withoutHash(a), withoutHash(b));
}

function withoutHash({ metadata = {} }: PodTemplateSpec): object {
  const { [hashLabel]: _, ...labels } = metadata.labels ?? {};
  const { creationTimestamp: __, ...rest } = metadata;
  return { ...rest, labels };
}

export const byCreation = (a: ReplicaSet, b: ReplicaSet): number => {
  const [left, right] = [a.metadata, b.metadata];
  if (left.creationTimestamp !== right.creationTimestamp) {
    return left.creationTimestamp < right.creationTimestamp ? -1 : 1;
  }
  return left.name < right.name ? -1 : left.name > right.name ? 1 : 0;
};

/** Returns the ReplicaSet that has the Deployment's template; the oldest if there are several. */
export const findNewSet = (
  deployment: Deployment,
  sets: readonly ReplicaSet[],
): ReplicaSet | undefined =>
  sets
    .toSorted(byCreation)
    .find(({ spec }) => isSameTemplate(spec.template, deployment.spec.template));

/** `deployment.kubernetes.io/revision` as a number; 0 without one. */
export const revisionOf = ({ metadata }: ReplicaSet | Deployment): number =>
  Number(metadata.annotations?.[deploymentAnnotations.revision] ?? 0) || 0;

/** All replicas are new and available, and no old one is left. */
export const isDeploymentComplete = (deployment: Deployment, status: DeploymentStatus): boolean =>
  (status.updatedReplicas ?? 0) === desiredReplicas(deployment) &&
  (status.replicas ?? 0) === desiredReplicas(deployment) &&
  (status.availableReplicas ?? 0) === desiredReplicas(deployment) &&
  (status.observedGeneration ?? 0) >= (deployment.metadata.generation ?? 0);
