/**
 * Calculates the next sizes of a Deployment's ReplicaSets. The rules are those of
 * pkg/controller/deployment (rolling.go, recreate.go, sync.go).
 */
import { isPodFinished } from '../../../api/kinds/pod/queries.ts';
import type { ReplicaSet } from '../../../api/types.gen.ts';
import type { ReconcileView } from '../../client/index.ts';
import { sumBy } from '../collections.ts';
import {
  annotatedNumber,
  availableIn,
  isComplete,
  isPopulated,
  isRecreate,
  oldestFirst,
  type Rollout,
  sizeOf,
} from './rollout.ts';

type Assignment = readonly [set: ReplicaSet, size: number];

export interface SizePlan {
  /** The size of the new ReplicaSet, if it is to be created now. */
  readonly initialSize?: number | undefined;
  /** Sizes for existing ReplicaSets, in order. A ReplicaSet may appear twice. */
  readonly assignments: readonly Assignment[];
  /** Whether ReplicaSets beyond revisionHistoryLimit may be deleted now. */
  readonly mayPrune: boolean;
}

export function planSizes(view: ReconcileView, rollout: Rollout): SizePlan {
  const { deployment, mode, sets, newSet, oldSets, desired, maxTotal } = rollout;
  if (mode === 'resize')
    return { assignments: resize(rollout), mayPrune: deployment.spec.paused ?? false };

  // Recreate is a rollout that first waits for the old Pods to end, and then needs only one step.
  const isOneStep = isRecreate(deployment);
  if (isOneStep && oldSets.some((set) => mayRunPods(view, set)))
    return { assignments: emptyAll(oldSets), mayPrune: false };

  const size = newSet === undefined ? 0 : sizeOf(newSet);
  const target = Math.min(desired, size + Math.max(0, maxTotal - sumBy(sets, sizeOf)));
  const newSetMoves = newSet !== undefined && target !== size;
  const shrinking = newSetMoves ? [] : shrinkOldSets(rollout);
  const isLastStep = isOneStep || (!newSetMoves && shrinking.length === 0);
  return {
    initialSize: newSet === undefined ? target : undefined,
    assignments:
      newSet === undefined || size === desired ? shrinking : [[newSet, target], ...shrinking],
    mayPrune: isLastStep && isComplete(deployment),
  };
}

const mayRunPods = (view: ReconcileView, set: ReplicaSet): boolean =>
  isPopulated(set) ||
  (set.status?.replicas ?? 0) > 0 ||
  !view.ownedBy(set, 'Pod').every(isPodFinished);

const emptyAll = (sets: readonly ReplicaSet[]): Assignment[] =>
  sets.filter(isPopulated).map((set) => [set, 0]);

/** Spends two allowances on the old ReplicaSets, oldest first. */
function shrinkOldSets({ sets, newSet, oldSets, minAvailable }: Rollout): Assignment[] {
  const slack = sumBy(oldSets, sizeOf) + availableIn(newSet) - minAvailable;
  if (slack <= 0) return [];
  const allowances = [
    // Pods that are not available anyway.
    { left: slack, keepsAvailable: true },
    // Available Pods above the minimum.
    { left: sumBy(sets, availableIn) - minAvailable, keepsAvailable: false },
  ];
  const donors = oldSets
    .filter(isPopulated)
    .sort(oldestFirst)
    .map((set) => ({ set, size: sizeOf(set) }));
  const assignments: Assignment[] = [];
  for (const allowance of allowances) {
    for (const donor of donors) {
      const floor = allowance.keepsAvailable ? availableIn(donor.set) : 0;
      const taken = Math.min(allowance.left, donor.size - floor);
      if (taken <= 0) continue;
      allowance.left -= taken;
      donor.size -= taken;
      assignments.push([donor.set, donor.size]);
    }
  }
  return assignments;
}

function resize(rollout: Rollout): Assignment[] {
  const { deployment, sets, newSet, oldSets, desired } = rollout;
  const populated = sets.filter(isPopulated);
  if (populated.length > 1) {
    const counts = newSet && [
      sizeOf(newSet),
      availableIn(newSet),
      annotatedNumber(newSet, 'desired'),
    ];
    if (counts?.every((count) => count === desired)) return emptyAll(oldSets);
    return isRecreate(deployment) ? [] : keepRatio(rollout, populated);
  }
  const only = populated[0] ?? newSet ?? sets.toSorted(oldestFirst).at(-1);
  return only === undefined || sizeOf(only) === desired ? [] : [[only, desired]];
}

/** Shares a change of `replicas` among ReplicaSets, so that a rollout in progress keeps its ratio. */
function keepRatio(
  { deployment, desired, maxTotal }: Rollout,
  sets: readonly ReplicaSet[],
): Assignment[] {
  if (desired === 0) return emptyAll(largestFirst(sets, false));
  let left = maxTotal - sumBy(sets, sizeOf);
  const isGrowing = left > 0;
  const limit = isGrowing ? Math.min : Math.max;
  const shares = largestFirst(sets, isGrowing).map((set): Assignment => {
    const size = sizeOf(set);
    const formerTotal = annotatedNumber(set, 'maxTotal') || deployment.status?.replicas;
    if (left === 0 || !formerTotal) return [set, size];
    const change = limit(left, Math.round((size * maxTotal) / formerTotal) - size);
    left -= change;
    return [set, size + change];
  });
  // The largest ReplicaSet absorbs the rounding error.
  return shares.map(([set, size], rank) => [set, Math.max(0, rank === 0 ? size + left : size)]);
}

/** Sorts by size. Among equals, the newest grows first and the oldest shrinks first. */
const largestFirst = (sets: readonly ReplicaSet[], isGrowing: boolean): ReplicaSet[] =>
  sets.toSorted(
    (a, b) => sizeOf(b) - sizeOf(a) || (isGrowing ? oldestFirst(b, a) : oldestFirst(a, b)),
  );
