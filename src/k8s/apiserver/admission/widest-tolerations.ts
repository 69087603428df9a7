/** Removes redundant tolerations. The rules are those of pkg/util/tolerations/tolerations.go. */
import { isDeepEqual } from '../../../api/equal.ts';
import type { Toleration } from '../../../api/types.gen.ts';

/** Whether `wide` tolerates at least as much as `other`: in value, key, effect and time. */
const dimensions: readonly ((wide: Toleration, other: Toleration) => boolean)[] = [
  (wide, { operator = 'Equal', value = '' }) =>
    wide.operator === 'Exists' || (operator === 'Equal' && value === (wide.value ?? '')),
  (wide, { key = '' }) => (!wide.key && wide.operator === 'Exists') || key === (wide.key ?? ''),
  (wide, { effect }) => !wide.effect || effect === wide.effect,
  (wide, { tolerationSeconds = Infinity }) =>
    wide.effect !== 'NoExecute' || tolerationSeconds <= (wide.tolerationSeconds ?? Infinity),
];

const includes = (wide: Toleration, other: Toleration): boolean =>
  dimensions.every((covers) => covers(wide, other)) || isDeepEqual(wide, other);

/**
 * Returns the tolerations that no other one exceeds, in order. Among equivalent ones, the first
 * stays that is followed only by exact copies.
 */
export function widestTolerations(all: readonly Toleration[]): Toleration[] {
  const maximal = all.filter((one) =>
    all.every((other) => !includes(other, one) || includes(one, other)),
  );
  return maximal.filter((one, index) => {
    const lastVariant = maximal.findLastIndex(
      (other) => includes(other, one) && !isDeepEqual(other, one),
    );
    return index === maximal.findIndex((other, at) => at > lastVariant && isDeepEqual(other, one));
  });
}
