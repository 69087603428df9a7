/**
 * The quota usage of PersistentVolumeClaims, in total and by storage class. Follows
 * pkg/quota/v1/evaluator/core/persistent_volume_claims.go.
 */
import { type Quantity, compareQuantities, parseQuantity, quantityOf } from '../quantity.ts';
import type { PersistentVolumeClaim } from '../types.gen.ts';
import type { Evaluator } from './evaluator.ts';
import { storageClassOf } from '../storage.ts';
import { isOfClass } from './pods.ts';

const count = 'count/persistentvolumeclaims';
const plain = ['persistentvolumeclaims', 'requests.storage'];
const byClass = '.storageclass.storage.k8s.io/';
const billion = 1_000_000_000n;

export const claimEvaluator: Evaluator = {
  countsUpdates: true,
  matching: (requested) =>
    requested.filter(
      (name) =>
        name === count ||
        plain.includes(name) ||
        plain.some((each) => name.endsWith(`${byClass}${each}`)),
    ),
  isInScope: ({ scopeName, operator, values = [] }, object) =>
    scopeName === 'VolumeAttributesClass' &&
    isOfClass(
      (object as PersistentVolumeClaim).spec?.volumeAttributesClassName ?? '',
      operator,
      values,
    ),
  usage(object) {
    const claim = object as PersistentVolumeClaim;
    const storageClass = storageClassOf(claim);
    const storage = storageOf(claim);
    const used: Record<string, Quantity> = { [count]: quantityOf(1) };
    for (const prefix of storageClass === '' ? [''] : ['', `${storageClass}${byClass}`]) {
      used[`${prefix}persistentvolumeclaims`] = quantityOf(1);
      if (storage !== undefined) used[`${prefix}requests.storage`] = storage;
    }
    return used;
  },
};

/**
 * Returns the larger of the requested and allocated storage, in whole bytes. The allocated size is
 * larger after a failed expansion.
 */
function storageOf({ spec, status }: PersistentVolumeClaim): Quantity | undefined {
  const requested = spec?.resources?.requests?.['storage'];
  if (requested === undefined) return undefined;
  const wanted = roundUpToBytes(parseQuantity(requested));
  const allocated = status?.allocatedResources?.['storage'];
  if (allocated === undefined) return wanted;
  const set = roundUpToBytes(parseQuantity(allocated));
  return compareQuantities(set, wanted) > 0 ? set : wanted;
}

function roundUpToBytes(quantity: Quantity): Quantity {
  const rest = quantity.nanos % billion;
  return rest === 0n ? quantity : { ...quantity, nanos: quantity.nanos - rest + billion };
}
