/** Classifies a Deployment and its ReplicaSets. Sizes, writes and status are planned from this. */
import { isDeepEqual } from '../../../api/equal.ts';
import { without } from '../../../api/kinds/path-copy.ts';
import type { Deployment, PodTemplateSpec, ReplicaSet } from '../../../api/types.gen.ts';
import { compareText } from '../collections.ts';
import { findCondition } from '../condition.ts';
import { resolveIntOrPercent } from '../int-or-percent.ts';
import { isTerminating } from '../owner.ts';

export const templateHashLabel = 'pod-template-hash';

export const annotationKeys = {
  revision: 'deployment.kubernetes.io/revision',
  history: 'deployment.kubernetes.io/revision-history',
  desired: 'deployment.kubernetes.io/desired-replicas',
  maxTotal: 'deployment.kubernetes.io/max-replicas',
} as const;

/**
 * The task of one reconcile:
 * - observe: only report the status, because the Deployment is terminating;
 * - toggle: report a pause or a resume, which stops or starts the deadline's clock;
 * - resize: follow `replicas`, without advancing the rollout;
 * - advance: move replicas to the new ReplicaSet.
 */
type Mode = 'observe' | 'toggle' | 'resize' | 'advance';

export interface Rollout {
  readonly deployment: Deployment;
  readonly mode: Mode;
  readonly sets: readonly ReplicaSet[];
  readonly newSet: ReplicaSet | undefined;
  readonly oldSets: readonly ReplicaSet[];
  readonly desired: number;
  /** The desired replicas plus maxSurge. */
  readonly maxTotal: number;
  /** The desired replicas minus maxUnavailable. */
  readonly minAvailable: number;
  readonly nowMs: number;
}

export const isRecreate = ({ spec }: Deployment): boolean => spec.strategy?.type === 'Recreate';
export const sizeOf = ({ spec }: ReplicaSet | Deployment): number => spec.replicas ?? 1;
export const isPopulated = (set: ReplicaSet): boolean => sizeOf(set) > 0;
export const availableIn = (set: ReplicaSet | undefined): number =>
  set?.status?.availableReplicas ?? 0;

/** Reads an annotation as a number. Returns undefined if it is absent, and NaN if it is no number. */
export function annotatedNumber(
  { metadata }: ReplicaSet,
  name: keyof typeof annotationKeys,
): number | undefined {
  const text = metadata.annotations?.[annotationKeys[name]];
  return text === undefined ? undefined : Number(text);
}

export const oldestFirst = ({ metadata: a }: ReplicaSet, { metadata: b }: ReplicaSet): number =>
  compareText(a.creationTimestamp, b.creationTimestamp) || compareText(a.name, b.name);

/** The largest int32 turns the progress deadline off. */
const noDeadline = 2_147_483_647;

export const hasDeadline = ({ spec }: Deployment): boolean =>
  (spec.progressDeadlineSeconds ?? noDeadline) !== noDeadline;

const completionCounts = ['replicas', 'updatedReplicas', 'availableReplicas'] as const;

/** Whether a status, by default the stored one, says that the rollout has finished. */
export const isComplete = (deployment: Deployment, status = deployment.status): boolean =>
  completionCounts.every((count) => (status?.[count] ?? 0) === sizeOf(deployment)) &&
  (status?.observedGeneration ?? 0) >= (deployment.metadata.generation ?? 0);

const comparableMetadata = ({ metadata }: PodTemplateSpec): object => ({
  ...metadata,
  creationTimestamp: undefined,
  labels: without(metadata?.labels ?? {}, templateHashLabel),
});

/** Returns the ReplicaSet that has the Deployment's template; the oldest if there are several. */
export function findNewSet(
  deployment: Deployment,
  sets: readonly ReplicaSet[],
): ReplicaSet | undefined {
  const wanted = deployment.spec.template;
  const matching = sets.filter(
    ({ spec: { template } }) =>
      template !== undefined &&
      isDeepEqual(template.spec, wanted.spec) &&
      isDeepEqual(comparableMetadata(template), comparableMetadata(wanted)),
  );
  return matching.sort(oldestFirst)[0];
}

export function classifyRollout(
  deployment: Deployment,
  sets: readonly ReplicaSet[],
  nowMs: number,
): Rollout {
  const desired = sizeOf(deployment);
  let [surge, unavailable] = [0, 0];
  if (!isRecreate(deployment)) {
    const limits = deployment.spec.strategy?.rollingUpdate;
    surge = resolveIntOrPercent(limits?.maxSurge, desired, Math.ceil);
    // With both limits at zero, no Pod could ever be replaced.
    unavailable =
      resolveIntOrPercent(limits?.maxUnavailable, desired, Math.floor) || (surge === 0 ? 1 : 0);
  }
  const newSet = findNewSet(deployment, sets);
  return {
    deployment,
    mode: modeOf(deployment, sets),
    sets,
    newSet,
    oldSets: sets.filter((set) => set !== newSet),
    desired,
    maxTotal: desired + surge,
    minAvailable: Math.max(0, desired - unavailable),
    nowMs,
  };
}

function modeOf(deployment: Deployment, sets: readonly ReplicaSet[]): Mode {
  if (isTerminating(deployment)) return 'observe';
  const isPaused = deployment.spec.paused ?? false;
  const reported = findCondition(deployment.status?.conditions, 'Progressing')?.reason;
  const hasClock = hasDeadline(deployment) && reported !== 'ProgressDeadlineExceeded';
  if (hasClock && isPaused !== (reported === 'DeploymentPaused')) return 'toggle';
  const desired = sizeOf(deployment);
  const wasScaled = sets.some(
    (set) => isPopulated(set) && (annotatedNumber(set, 'desired') ?? desired) !== desired,
  );
  return isPaused || wasScaled ? 'resize' : 'advance';
}
