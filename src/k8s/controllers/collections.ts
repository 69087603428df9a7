/** Sums, groups and sorts the lists that reconcilers work on. */

export function sumBy<T>(items: readonly T[], amountOf: (item: T) => number | undefined): number {
  let sum = 0;
  for (const item of items) sum += amountOf(item) ?? 0;
  return sum;
}

export function countBy<T>(items: readonly T[], isCounted: (item: T) => boolean): number {
  let count = 0;
  for (const item of items) if (isCounted(item)) count++;
  return count;
}

/** Groups items by a key. The groups are in the order of their first items. */
export function groupBy<T, K>(items: readonly T[], keyOf: (item: T) => K): Map<K, T[]> {
  const groups = new Map<K, T[]>();
  for (const item of items) {
    const key = keyOf(item);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [item]);
    else group.push(item);
  }
  return groups;
}

/** Returns the first items of a list, or none if `count` is negative. */
export const take = <T>(items: readonly T[], count: number): T[] =>
  items.slice(0, Math.max(0, count));

/** Compares names or timestamps for an ascending sort. */
export const compareText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
