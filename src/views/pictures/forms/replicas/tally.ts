/** Counts a ReplicaSet's Pods as its controller does, before and after each recent write. */
import { isPodActive, isPodReady } from '../../../../api/kinds/pod/queries.ts';
import { matches, toSelector } from '../../../../api/selectors.ts';
import type { Deployment, Pod, ReplicaSet } from '../../../../api/types.gen.ts';
import { sizeOf } from '../../../../k8s/controllers/deployment/rollout.ts';
import { isControlledBy } from '../../../../k8s/controllers/owner.ts';
import type { Ms } from '../../../../kernel/index.ts';
import { byName } from '../../../diagrams/builder.ts';
import { deletionOf, type History, lastChangeOf, type Write } from '../../object-histories.ts';

export type Workload = Deployment | ReplicaSet;

/** Why a Pod started or stopped counting. The controller has `removed` a Pod, and the garbage collector `collected` it. */
export type Cause =
  | 'created'
  | 'adopted'
  | 'deleted'
  | 'removed'
  | 'collected'
  | 'relabelled'
  | 'orphaned'
  | 'failed';

export interface CountChange {
  readonly at: Ms;
  readonly cause: Cause;
  readonly step: number;
  readonly pod: History<Pod>;
}

/** The time at which the count was furthest from the wanted number. */
export interface Imbalance {
  readonly id: 'gap' | 'surplus';
  readonly at: Ms;
  readonly found: number;
  readonly size: number;
}

export interface Tally {
  /** A ReplicaSet, or a Deployment that stands for all of its ReplicaSets. */
  readonly holder: History<Workload>;
  readonly sets: readonly History<ReplicaSet>[];
  /** The Pods that belong to it, or did when they were deleted. Oldest first. */
  readonly pods: readonly History<Pod>[];
  readonly changes: readonly CountChange[];
  readonly wanted: number;
  readonly found: number;
  readonly foundBefore: number;
  readonly isDeleted: boolean;
  readonly imbalance: Imbalance | undefined;
}

export const isByCollector = (write: Write<unknown> | undefined): boolean =>
  write?.user.endsWith(':generic-garbage-collector') === true;

export const isGone = ({ writes }: History<unknown>): boolean =>
  writes.length > 0 && writes.at(-1)?.after === undefined;

export const isActive = (pod: History<Pod>): boolean => !isGone(pod) && isPodActive(pod.object);

export const isServing = (pod: Pod | undefined): boolean =>
  pod !== undefined && isPodActive(pod) && isPodReady(pod);

export const changesBy = ({ changes }: Tally, cause: Cause): CountChange[] =>
  changes.filter((each) => each.cause === cause);

export function deletionCause(write: Write<Pod>): Cause {
  if (isByCollector(write)) return 'collected';
  return write.user.endsWith(':replicaset-controller') ? 'removed' : 'deleted';
}

function causeOf(write: Write<Pod>, step: number): Cause {
  const { before, after } = write;
  if (step > 0) return before ? 'adopted' : 'created';
  if (after === undefined || after.metadata.deletionTimestamp) return deletionCause(write);
  if (!isPodActive(after)) return 'failed';
  return after.metadata.ownerReferences?.length ? 'relabelled' : 'orphaned';
}

export function tallyOf(
  holder: History<Workload>,
  sets: readonly History<ReplicaSet>[],
  all: readonly History<Pod>[],
): Tally {
  const belongs = (pod: Pod): boolean =>
    sets.some(
      ({ object }) =>
        isControlledBy(pod, object) &&
        matches(toSelector(object.spec.selector), pod.metadata.labels),
    );
  const countOf = (pod: Pod | undefined): number =>
    Number(pod !== undefined && isPodActive(pod) && belongs(pod));
  const changes = all
    .flatMap((pod) =>
      pod.writes.flatMap((write) => {
        const step = countOf(write.after) - countOf(write.before);
        return step === 0 ? [] : { at: write.at, cause: causeOf(write, step), step, pod };
      }),
    )
    .sort((a, b) => a.at - b.at);
  const createdAt = ({ object }: History<Pod>): string => object.metadata.creationTimestamp ?? '';
  const pods = all
    .filter((pod) => belongs(pod.object) && (!isGone(pod) || deletionOf(pod)))
    .sort(
      (a, b) =>
        Number(createdAt(a) > createdAt(b)) - Number(createdAt(a) < createdAt(b)) ||
        byName(a.object, b.object),
    );
  const found = pods.filter(isActive).length;
  const foundBefore = changes.reduce((count, { step }) => count - step, found);
  const isDeleted = isGone(holder) || holder.object.metadata.deletionTimestamp !== undefined;
  const imbalance = isDeleted ? undefined : imbalanceOf(holder, changes, foundBefore);
  return {
    holder,
    sets,
    pods,
    changes,
    wanted: sizeOf(holder.object),
    found,
    foundBefore,
    isDeleted,
    imbalance,
  };
}

/** Returns the latest difference that the controller had to correct. */
function imbalanceOf(
  holder: History<Workload>,
  changes: readonly CountChange[],
  foundBefore: number,
): Imbalance | undefined {
  const wantedAt = (lastChangeOf(holder, sizeOf) ?? holder.writes.find(({ before }) => !before))
    ?.at;
  const after = (at: Ms): Imbalance | undefined => {
    const found = changes.reduce(
      (count, each) => count + (each.at <= at ? each.step : 0),
      foundBefore,
    );
    const missing = sizeOf(holder.object) - found;
    return missing === 0
      ? undefined
      : { id: missing > 0 ? 'gap' : 'surplus', at, found, size: Math.abs(missing) };
  };
  const disturbances = changes
    .filter(({ at, cause }) => at >= (wantedAt ?? 0) && cause !== 'created' && cause !== 'removed')
    .flatMap(({ at }) => after(at) ?? []);
  const [largest] = disturbances
    .filter(({ id }) => id === disturbances.at(-1)?.id)
    .sort((a, b) => b.size - a.size);
  return largest ?? (wantedAt === undefined ? undefined : after(wantedAt));
}
