/**
 * Lists the tasks that bring a StatefulSet's Pods to its spec, most urgent first. The rules are
 * those of pkg/controller/statefulset/stateful_set_control.go.
 */
import { isPodAvailable, isPodFinished, isPodReady } from '../../../api/kinds/pod/queries.ts';
import type { Pod, StatefulSet } from '../../../api/types.gen.ts';
import { releaseHas } from '../../../lib/kubernetes/differences.ts';
import type { ReconcileView } from '../../client/index.ts';
import { countBy } from '../collections.ts';
import { resolveIntOrPercent } from '../int-or-percent.ts';
import { isTerminating } from '../owner.ts';
import { ordinalOf, podNameOf, revisionOf, startOrdinalOf } from './identity.ts';
import { hasStaleClaim } from './retention.ts';

export type Task =
  | { readonly action: 'awaitClaim' | 'awaitPod' }
  | { readonly action: 'create'; readonly ordinal: number }
  | { readonly action: 'keep'; readonly pod: Pod; readonly ordinal: number }
  | { readonly action: 'recreate' | 'releaseClaims' | 'remove' | 'update'; readonly pod: Pod };

/** The Pod of a wanted ordinal, if it exists. */
type Slot = Pod | undefined;

/** `replicas` can be two billion, so only this many more ordinals than Pods are looked at. */
const lookAhead = 500;

export const isOrdered = ({ spec }: StatefulSet): boolean =>
  spec.podManagementPolicy !== 'Parallel';

const isHealthy = (pod: Slot): boolean =>
  pod?.status?.phase === 'Running' && isPodReady(pod) && !isTerminating(pod);

/** The tasks are computed on demand, because most reconciles stop at an early one. */
export function* agendaOf(
  view: ReconcileView,
  set: StatefulSet,
  pods: readonly Pod[],
  revision: string,
): Generator<Task> {
  const { nowMs } = view;
  const { slots, excess } = arrange(set, pods);
  const isUp = (pod: Slot): boolean =>
    pod !== undefined &&
    isHealthy(pod) &&
    isPodAvailable(pod, set.spec.minReadySeconds ?? 0, nowMs);
  const holdsUpOthers = (pod: Pod): boolean => isOrdered(set) && !isUp(pod);

  let ordinal = startOrdinalOf(set);
  for (const pod of slots) {
    yield pod === undefined
      ? {
          action: hasStaleClaim(view, set, podNameOf(set, ordinal)) ? 'awaitClaim' : 'create',
          ordinal,
        }
      : {
          action: isPodFinished(pod) ? 'recreate' : holdsUpOthers(pod) ? 'awaitPod' : 'keep',
          pod,
          ordinal,
        };
    ordinal++;
  }

  for (const pod of excess) yield { action: 'releaseClaims', pod };
  const lowestUnhealthy = excess.find((pod) => !isHealthy(pod));
  for (const pod of excess.toReversed()) {
    const mustWait = isTerminating(pod) || (holdsUpOthers(pod) && pod !== lowestUnhealthy);
    yield mustWait ? { action: 'awaitPod' } : { action: 'remove', pod };
  }

  for (const pod of dueForUpdate(view, set, slots, revision, isUp)) yield { action: 'update', pod };
}

/** Sorts Pods by ordinal into the wanted slots and the excess. */
function arrange(set: StatefulSet, pods: readonly Pod[]): { slots: Slot[]; excess: Pod[] } {
  const replicas = set.spec.replicas ?? 1;
  const slots = new Array<Slot>(Math.min(replicas, pods.length + lookAhead)).fill(undefined);
  const excess: Pod[] = [];
  for (const pod of pods) {
    const position = ordinalOf(set, pod) - startOrdinalOf(set);
    if (position < 0 || position >= replicas) excess.push(pod);
    else if (position < slots.length) slots[position] = pod;
  }
  return { slots, excess: excess.sort((a, b) => ordinalOf(set, a) - ordinalOf(set, b)) };
}

/** Returns the Pods of other revisions that may be deleted now, highest first. */
function dueForUpdate(
  { release }: ReconcileView,
  { spec }: StatefulSet,
  slots: readonly Slot[],
  revision: string,
  isUp: (pod: Slot) => boolean,
): Pod[] {
  const { type, rollingUpdate } = spec.updateStrategy ?? {};
  const outdated = slots
    .slice(rollingUpdate?.partition ?? 0)
    .filter(
      (pod): pod is Pod => pod !== undefined && !isTerminating(pod) && revisionOf(pod) !== revision,
    )
    .reverse();
  const [highest] = outdated;
  if (type === 'OnDelete' || highest === undefined) return [];
  if (!releaseHas(release, 'MaxUnavailableStatefulSet'))
    return slots.slice(slots.indexOf(highest) + 1).every(isHealthy) ? [highest] : [];
  const limit = resolveIntOrPercent(rollingUpdate?.maxUnavailable, spec.replicas ?? 1, Math.floor);
  let spare = Math.max(1, limit) - (slots.length - countBy(slots, isUp));
  // Deleting a Pod that is down costs no availability.
  return outdated.filter((pod) => !isUp(pod) || spare-- > 0);
}
