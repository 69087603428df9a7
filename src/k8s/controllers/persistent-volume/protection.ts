/**
 * Storage object protection: claims that Pods use, and volumes that are bound, keep a finalizer
 * until they are free. Upstream: pkg/controller/volume/pvcprotection,
 * pkg/controller/volume/pvprotection.
 */
import { type ApiObject, keyOf } from '../../../api/object.ts';
import type { Pod, PersistentVolumeClaim } from '../../../api/types.gen.ts';
import { releaseHas } from '../../../lib/kubernetes/differences.ts';
import { isPodFinished } from '../../../api/kinds/pod/queries.ts';
import { formatTime } from '../../../kernel/calendar.ts';
import {
  defineController,
  enqueueSelf,
  type ReconcileResult,
  nothingToDo,
  type ReconcileView,
} from '../../client/index.ts';
import { findCondition, withoutCondition } from '../condition.ts';

export const claimFinalizer = 'kubernetes.io/pvc-protection';
export const volumeFinalizer = 'kubernetes.io/pv-protection';

/** An index of Pods by the claims that they use. */
const byClaim = (pod: ApiObject): readonly string[] => claimsOf(pod as Pod);

/** Returns the keys of the claims that a Pod uses. */
export const claimsOf = ({ metadata, spec }: Pod): string[] =>
  (spec?.volumes ?? []).flatMap(({ name, persistentVolumeClaim, ephemeral }) => {
    if (persistentVolumeClaim !== undefined) {
      return [`${metadata.namespace}/${persistentVolumeClaim.claimName}`];
    }
    return ephemeral === undefined ? [] : [`${metadata.namespace}/${metadata.name}-${name}`];
  });

export const claimProtection = defineController({
  name: 'pvc-protection-controller',
  workers: 1,
  watches: { PersistentVolumeClaim: enqueueSelf, Pod: byClaim },
  indexes: { Pod: { byClaim } },
  reconcile: (view: ReconcileView, key: string): ReconcileResult => {
    const claim = view.get('PersistentVolumeClaim', key);
    if (claim === undefined) return nothingToDo;
    // An unscheduled Pod does not count: it cannot start with a claim that is being deleted.
    const isUsed = () =>
      view
        .of('Pod')
        .byIndex('byClaim', key)
        .some(({ spec }) => !!spec.nodeName);
    const result = protect('PersistentVolumeClaim', claim, claimFinalizer, isUsed);
    return result === nothingToDo && releaseHas(view.release, 'unusedClaimCondition')
      ? reportUse(view, claim)
      : result;
  },
});

/** Keeps a bound claim's condition Unused up to date. A Pod that has finished does not count. */
function reportUse(view: ReconcileView, claim: PersistentVolumeClaim): ReconcileResult {
  const { metadata, status } = claim;
  if (status?.phase !== 'Bound' || metadata.deletionTimestamp !== undefined) return nothingToDo;
  const key = keyOf(claim);
  const isUnused = view.of('Pod').byIndex('byClaim', key).every(isPodFinished);
  const condition = {
    type: 'Unused',
    status: isUnused ? 'True' : 'False',
    reason: isUnused ? 'NoPodsUsingPVC' : 'PodUsingPVC',
    message: `${isUnused ? 'No pods are' : 'A pod is'} currently referencing this PVC`,
    lastTransitionTime: formatTime(view.nowMs),
  };
  if (findCondition(status.conditions, 'Unused')?.status === condition.status) return nothingToDo;
  const conditions = [...withoutCondition(status.conditions, 'Unused'), condition];
  return {
    writes: [
      {
        verb: 'update',
        kind: 'PersistentVolumeClaim',
        key,
        subresource: 'status',
        body: { ...claim, status: { ...status, conditions } },
        because: isUnused ? ['no Pod uses {}', metadata.name] : ['a Pod uses {}', metadata.name],
      },
    ],
  };
}

export const volumeProtection = defineController({
  name: 'pv-protection-controller',
  workers: 1,
  watches: { PersistentVolume: enqueueSelf },
  reconcile: (view: ReconcileView, key: string): ReconcileResult => {
    const volume = view.get('PersistentVolume', key);
    if (volume === undefined) return nothingToDo;
    const isUsed = () => volume.status?.phase === 'Bound';
    return protect('PersistentVolume', volume, volumeFinalizer, isUsed);
  },
});

function protect(
  kind: 'PersistentVolume' | 'PersistentVolumeClaim',
  object: ApiObject,
  finalizer: string,
  isUsed: () => boolean,
): ReconcileResult {
  const { finalizers = [], name, deletionTimestamp } = object.metadata;
  const hasIt = finalizers.includes(finalizer);
  const isDeleting = deletionTimestamp !== undefined;
  if (hasIt !== isDeleting || (isDeleting && isUsed())) return nothingToDo;
  const next = isDeleting
    ? finalizers.filter((one) => one !== finalizer)
    : [...finalizers, finalizer];
  return {
    writes: [
      {
        verb: 'update',
        kind,
        key: keyOf(object),
        body: { ...object, metadata: { ...object.metadata, finalizers: next } },
        accepts: isDeleting ? [404] : [],
        because: isDeleting ? ['nobody uses {} any more', name] : ['{} is to be protected', name],
      },
    ],
  };
}
