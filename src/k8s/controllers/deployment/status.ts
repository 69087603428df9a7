/** The status of a Deployment. The rules are those of pkg/controller/deployment/sync.go. */
import { isDeepEqual, isZero } from '../../../api/equal.ts';
import type { DeploymentStatus, ReplicaSet } from '../../../api/types.gen.ts';
import type { JsonObject } from '../../../lib/json.ts';
import type {
  ApiWrite,
  Reason,
  ReconcileResult,
  ReconcileView,
  WriteFailure,
} from '../../client/index.ts';
import { sumBy } from '../collections.ts';
import { definedFields, requeueAfter, statusWrite } from '../results.ts';
import { deadlineCheckDelayMs, deploymentConditions } from './conditions.ts';
import { annotationKeys, availableIn, type Rollout } from './rollout.ts';
import {
  hasAnnotations,
  isHashCollision,
  revisionText,
  type SetChanges,
  withAnnotations,
} from './set-writes.ts';

/** Returns the status write for each outcome of the other writes, and the time of the next check. */
export function reportRollout(
  view: ReconcileView,
  rollout: Rollout,
  { sets, maintained }: SetChanges,
): Pick<ReconcileResult, 'finish' | 'requeueAfterMs'> {
  const counts = countReplicas(rollout, sets);
  if (rollout.mode !== 'advance') {
    // No deadline runs and no failure matters. A toggle dates the Available condition after the
    // other writes, and stored sessions depend on that.
    return {
      finish: () => {
        const { nowMs } = rollout.mode === 'toggle' ? view : rollout;
        const conditions = deploymentConditions(rollout, counts, undefined, nowMs);
        return writesFor(rollout, { ...counts, conditions }, maintained);
      },
    };
  }
  const created = rollout.newSet === undefined ? maintained : undefined;
  const statusAfter = (failure?: WriteFailure): DeploymentStatus => ({
    ...counts,
    conditions: deploymentConditions(
      rollout,
      counts,
      created && { name: created.metadata.name, failure },
      rollout.nowMs,
    ),
    // The count is part of the hash, so the next attempt has another name.
    ...(failure &&
      isHashCollision(failure) && { collisionCount: (counts.collisionCount ?? 0) + 1 }),
  });
  const expected = statusAfter();
  return {
    finish: (failure) => {
      if (failure === undefined) return writesFor(rollout, expected, maintained);
      return created ? writesFor(rollout, statusAfter(failure), created) : [];
    },
    ...requeueAfter(deadlineCheckDelayMs(rollout, expected)),
  };
}

function countReplicas(
  { deployment, newSet }: Rollout,
  sets: readonly ReplicaSet[],
): DeploymentStatus {
  const available = sumBy(sets, availableIn);
  const hasTerminating = sets.some(({ status }) => status?.terminatingReplicas !== undefined);
  return definedFields<DeploymentStatus>({
    observedGeneration: deployment.metadata.generation,
    replicas: sumBy(sets, ({ status }) => status?.replicas),
    updatedReplicas: newSet?.status?.replicas ?? 0,
    readyReplicas: sumBy(sets, ({ status }) => status?.readyReplicas),
    availableReplicas: available,
    unavailableReplicas: Math.max(0, sumBy(sets, ({ spec }) => spec.replicas) - available),
    terminatingReplicas: hasTerminating
      ? sumBy(sets, ({ status }) => status?.terminatingReplicas)
      : undefined,
    collisionCount: deployment.status?.collisionCount,
  });
}

function withoutEmptyFields(status: DeploymentStatus | undefined): object {
  const fields = status as JsonObject | undefined;
  const kept: Record<string, unknown> = {};
  for (const key in fields)
    if (key === 'terminatingReplicas' || !isZero(fields[key])) kept[key] = fields[key];
  return kept;
}

/** Writes a status, together with the revision of the new ReplicaSet, if either has changed. */
function writesFor(
  { deployment, desired }: Rollout,
  status: DeploymentStatus,
  newSet: ReplicaSet | undefined,
): ApiWrite[] {
  const revision = newSet ? { [annotationKeys.revision]: revisionText(newSet) } : {};
  const object = hasAnnotations(deployment, revision)
    ? deployment
    : withAnnotations(deployment, revision);
  const written = withoutEmptyFields(status);
  if (object === deployment && isDeepEqual(written, withoutEmptyFields(deployment.status)))
    return [];
  const because: Reason = [
    '{}: {} updated, {} available of {}',
    deployment.metadata.name,
    status.updatedReplicas,
    status.availableReplicas,
    desired,
  ];
  return [statusWrite('Deployment', object, written, because)];
}
