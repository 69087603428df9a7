/** The identity and order of list items in strategic merge patches. */
import { goPlain } from '../../lib/go/text.ts';
import { type Json, isList, isObject } from '../../lib/json.ts';
import { PatchError } from './patch-error.ts';

export type List = readonly Json[];
export type Id = Json | undefined;
type MergeKey = string | undefined;

/** Returns the value of an item's merge key. An item of a list without one is its own id. */
export const idOf = (item: Json, key: MergeKey): Id =>
  key !== undefined && isObject(item) ? item[key] : item;

/** Returns an item's id. Throws a PatchError if it has none. */
export function requireId(item: Json, key: MergeKey): Json {
  const id = idOf(item, key);
  if (id !== undefined && (key === undefined || isObject(item))) return id;
  throw new PatchError(500, `map: ${goPlain(item)} does not contain declared merge key: ${key}`);
}

/** Returns a map's `$patch` directive. */
export const actionOf = (value: Json | undefined): Json | undefined =>
  isObject(value) ? value['$patch'] : undefined;

export const isOrdinary = (value: Json | undefined): boolean => actionOf(value) === undefined;

/** Whether two lists hold maps rather than scalars. Throws a PatchError if neither is true. */
export function holdMaps(first: List, second: List): boolean {
  const items = [...first, ...second];
  if (items.some(isList)) throw new PatchError(422, 'lists of lists are not supported');
  if (!items.some(isObject)) return false;
  if (items.every(isObject)) return true;
  throw new PatchError(500, `list element types are not identical: ${JSON.stringify(items)}`);
}

/** Returns the position of the first item with each id. */
export function positionsIn(list: List, key: MergeKey): Map<Id, number> {
  const positions = new Map<Id, number>();
  for (let i = list.length - 1; i >= 0; i--) positions.set(idOf(list[i] as Json, key), i);
  return positions;
}

/**
 * Sorts the items that `wanted` names into its order. The others keep their `previous` order, and
 * each goes ahead of the first named item that it used to precede.
 */
export function arrange(items: List, wanted: List, previous: List, key: MergeKey): List {
  if (items.length < 2) return items;
  const [wantedAt, previousAt] = [positionsIn(wanted, key), positionsIn(previous, key)];
  const ranked = items
    .map((item) => {
      const id = idOf(item, key);
      const was = previousAt.get(id) ?? -1;
      const rank =
        actionOf(item) === 'delete' ? Number.MAX_SAFE_INTEGER : (wantedAt.get(id) ?? was);
      return { item, was, rank, isNamed: wantedAt.has(id) };
    })
    .sort((a, b) => a.rank - b.rank);

  const named = ranked.filter(({ isNamed }) => isNamed);
  if (named.length === items.length) return named.map(({ item }) => item);
  // Slot n holds the n-th named item, after those that go ahead of it. The last slot has the rest.
  const placed = named.map(({ item }, slot) => ({ item, place: slot + 0.5 }));
  let slot = 0;
  for (const { item, was, isNamed } of ranked) {
    if (isNamed) continue;
    if (was < 0) slot = named.length;
    while ((named[slot]?.was ?? Infinity) <= was) slot++;
    placed.push({ item, place: slot });
  }
  return placed.sort((a, b) => a.place - b.place).map(({ item }) => item);
}
