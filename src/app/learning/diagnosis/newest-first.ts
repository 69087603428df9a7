import type { RootCause } from '../../../worker/protocol.ts';

/** Puts new causes before those that were already shown, since they follow from the last action. */
export function newestFirst(
  causes: readonly RootCause[],
  shown: readonly RootCause[],
): RootCause[] {
  const places = new Map(shown.map(({ id }, index) => [id, index]));
  const placeOf = ({ id, cause, mayBeIntended }: RootCause): number =>
    cause.is === 'unknown' || mayBeIntended ? shown.length : (places.get(id) ?? -1);
  return causes.toSorted((a, b) => placeOf(a) - placeOf(b));
}
