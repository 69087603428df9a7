/**
 * Says that a claim which asks for more than its capacity waits for its driver's resizer. Upstream:
 * pkg/controller/volume/expand.
 */
import { quantityValue } from '../../../api/quantity.ts';
import { keyOf } from '../../../api/object.ts';
import type { PersistentVolumeClaim } from '../../../api/types.gen.ts';
import { type Controller, defineController, nothingToDo, objectEvent } from '../../client/index.ts';

const requestOf = ({ spec }: PersistentVolumeClaim): string =>
  spec.resources?.requests?.['storage'] ?? '0';

export const wantsExpansion = (claim: PersistentVolumeClaim): boolean =>
  claim.status?.phase === 'Bound' &&
  quantityValue(requestOf(claim)) > quantityValue(claim.status.capacity?.['storage'] ?? '0');

export function expandController(): Controller {
  /** The request that was last seen, for each claim that waits. */
  const requests = new Map<string, number>();
  return defineController({
    name: 'volume_expand',
    watches: { PersistentVolumeClaim: (claim) => (wantsExpansion(claim) ? [keyOf(claim)] : []) },
    reconcile(view, key) {
      const claim = view.get('PersistentVolumeClaim', key);
      const before = requests.get(key) ?? 0;
      requests.delete(key);
      if (claim === undefined || !wantsExpansion(claim)) return nothingToDo;
      const request = quantityValue(requestOf(claim));
      requests.set(key, request);
      if (request <= before) return nothingToDo;
      const message = 'waiting for an external controller to expand this PVC';
      return { writes: [], events: [objectEvent(claim, 'Normal', 'ExternalExpanding', message)] };
    },
  });
}
