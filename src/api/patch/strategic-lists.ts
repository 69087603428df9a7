/**
 * Orders merged lists. Items in the patch keep the patch's order, items that only the server has
 * keep the server's, and the two are interleaved. Follows normalizeElementOrder of apimachinery
 * pkg/util/strategicpatch/patch.go.
 */
import { type Json, isObject, isList } from '../../lib/json.ts';
import { PatchError } from './patch-error.ts';
import { goPlain } from '../../lib/go/text.ts';

export type List = readonly Json[];

export const patchDirective = '$patch';
export const retainKeysDirective = '$retainKeys';
export const deleteListPrefix = '$deleteFromPrimitiveList';
export const orderPrefix = '$setElementOrder';

/** Returns the value that identifies an item: that of its merge key, or the item itself. */
export const identity = (item: Json, mergeKey: string): Json | undefined =>
  mergeKey !== '' && isObject(item) ? item[mergeKey] : item;

export const indexOf = (list: List, item: Json, mergeKey: string): number => {
  const wanted = identity(item, mergeKey);
  return list.findIndex((one) => identity(one, mergeKey) === wanted);
};

/** Interleaves the patch's items with those that only the server has. */
export function normalizeOrder(
  merged: List,
  patchOrder: List,
  serverOrder: List,
  mergeKey: string,
): List {
  const ofPatch = (item: Json): boolean => indexOf(patchOrder, item, mergeKey) >= 0;
  const patch = sortLike(merged.filter(ofPatch), patchOrder, mergeKey);
  const serverOnly = sortLike(
    merged.filter((item) => !ofPatch(item)),
    serverOrder,
    mergeKey,
  );
  return interleave(serverOnly, patch, serverOrder, mergeKey);
}

/** Sorts by position in `order`. Delete directives go last. */
export function sortLike(list: List, order: List, mergeKey: string): List {
  const place = new Map(list.map((item) => [item, indexOf(order, item, mergeKey)]));
  const kept = list
    .filter((item) => !isDeletion(item))
    .sort((a, b) => (place.get(a) ?? 0) - (place.get(b) ?? 0));
  return [...kept, ...list.filter(isDeletion)];
}

export const isDeletion = (item: Json): boolean =>
  isObject(item) && item[patchDirective] === 'delete';

function interleave(left: List, right: List, serverOrder: List, mergeKey: string): List {
  const result: Json[] = [];
  let [i, j] = [0, 0];
  while (i < left.length || j < right.length) {
    const [l, r] = [left[i], right[j]];
    const takeLeft =
      l !== undefined && (r === undefined || comesBefore(l, r, serverOrder, mergeKey));
    if (takeLeft) result.push(l);
    else if (r !== undefined) result.push(r);
    if (takeLeft) i++;
    else j++;
  }
  return result;
}

function comesBefore(l: Json, r: Json, serverOrder: List, mergeKey: string): boolean {
  const [li, ri] = [indexOf(serverOrder, l, mergeKey), indexOf(serverOrder, r, mergeKey)];
  return li >= 0 && ri >= 0 && li < ri;
}

/** Whether the items are maps. Throws if the lists contain lists, or mix maps with scalars. */
export function areMaps(...lists: readonly List[]): boolean {
  const items = lists.flat();
  if (items.some((item) => isList(item))) {
    throw new PatchError(422, 'lists of lists are not supported');
  }
  const maps = items.filter((item) => isObject(item)).length;
  if (maps !== 0 && maps !== items.length) {
    throw new PatchError(500, `list element types are not identical: ${JSON.stringify(items)}`);
  }
  return maps > 0;
}

/** Returns the value of the item's merge key. Throws if it has none. */
export function keyOfItem(item: Json, mergeKey: string): Json {
  const key = isObject(item) ? item[mergeKey] : undefined;
  if (key !== undefined) return key;
  throw new PatchError(
    500,
    `map: ${goPlain(item)} does not contain declared merge key: ${mergeKey}`,
  );
}
