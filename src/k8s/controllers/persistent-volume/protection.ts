/**
 * Storage object protection: claims that Pods use, and volumes that are bound, keep a finalizer
 * until they are free. Upstream: pkg/controller/volume/pvcprotection,
 * pkg/controller/volume/pvprotection.
 */
import { type ApiObject, keyOf } from '../../../api/object.ts';
import type { Pod } from '../../../api/types.gen.ts';
import {
  defineController,
  enqueueSelf,
  type ReconcileResult,
  nothingToDo,
  type ReconcileView,
} from '../../client/index.ts';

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
    return protect('PersistentVolumeClaim', claim, claimFinalizer, isUsed);
  },
});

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
