/**
 * Returns the items that fit, in their order, leaving one place for the number of the others.
 * It takes one of each sort first, so that an exception is never folded away.
 * @param sortOf a small number. The lowest comes first.
 */
export function sampleOf<T>(
  items: readonly T[],
  places: number,
  sortOf: (item: T) => number,
): readonly T[] {
  if (items.length <= places) return items;
  const sorts: T[][] = [];
  for (const item of items) (sorts[sortOf(item)] ??= []).push(item);
  const inTurns = Array.from({ length: places }, (_, turn) =>
    sorts.flatMap((sort) => sort.slice(turn, turn + 1)),
  );
  const kept = new Set(inTurns.flat().slice(0, Math.max(1, places - 1)));
  return items.filter((item) => kept.has(item));
}
