/**
 * Creates strategic merge patches. The rules are those of apimachinery
 * pkg/util/strategicpatch/patch.go.
 */
import { type Json, type JsonObject, isList, isObject } from '../../lib/json.ts';
import { isDeepEqual, isZero } from '../equal.ts';
import { type Schema, childOf, toSchema } from '../schema.ts';
import { type List, arrange, holdMaps, idOf, requireId } from './list-items.ts';
import { combinePatches } from './strategic-merge.ts';

/** Returns the patch that turns `original` into `modified`. */
export function createTwoWayPatch(
  definition: Schema | string,
  original: JsonObject,
  modified: JsonObject,
): JsonObject {
  return describeMap(original, modified, toSchema(definition), 'everything');
}

/** Returns `kubectl apply`'s patch, from the last applied object, the file and the live object. */
export function strategicDiff(
  definition: Schema | string,
  original: JsonObject,
  modified: JsonObject,
  current: JsonObject,
): JsonObject {
  const schema = toSchema(definition);
  const updates = describeMap(current, modified, schema, 'updates');
  return combinePatches(schema, describeMap(original, modified, schema, 'removals'), updates);
}

/** The changes that a patch includes. */
type Scope = 'everything' | 'updates' | 'removals';

const hasValue = (map: JsonObject, name: string): boolean => (map[name] ?? null) !== null;

/** @param holder the schema of the map, or of the list that it is an item of. */
function describeMap(
  before: JsonObject,
  after: JsonObject,
  holder: Schema | undefined,
  scope: Scope,
): JsonObject {
  const schema = holder?.type === 'list' ? holder.item : holder;
  const patch: Record<string, Json> = {};
  const names = Object.keys(after);
  for (const name of names) {
    const old = before[name];
    const value = after[name];
    if (value === undefined || value === old) continue;
    const field = childOf(schema, name);
    if (isObject(old) && isObject(value) && field?.strategy !== 'replace') {
      const inner = describeMap(old, value, field, scope);
      if (!isZero(inner)) patch[name] = inner;
    } else if (isList(old) && old.length > 0 && isList(value) && field?.strategy === 'merge') {
      const { items, subtracted, order } = describeList(old, value, field, scope);
      if (items.length > 0) patch[name] = items;
      if (subtracted.length > 0) patch[`$deleteFromPrimitiveList/${name}`] = subtracted;
      if (order !== undefined) patch[`$setElementOrder/${name}`] = order;
    } else if (scope !== 'removals' && !isDeepEqual(old, value)) patch[name] = value;
  }

  const removed = Object.keys(before).filter(
    (name) => after[name] === undefined && before[name] !== undefined,
  );
  if (scope !== 'updates') for (const name of removed) patch[name] = null;
  if (holder?.retainKeys && (!isZero(patch) || removed.some((name) => hasValue(before, name)))) {
    const retained = names.filter((name) => hasValue(after, name));
    if (retained.length > 0) patch['$retainKeys'] = retained.sort();
  }
  return patch;
}

/** The change of a merged list: the patch's own list, and the values of its two directives. */
interface ListChange {
  readonly items: List;
  readonly subtracted: List;
  readonly order: List | undefined;
}

function describeList(before: List, after: List, schema: Schema, scope: Scope): ListChange {
  const key = holdMaps(before, after) ? (schema.mergeKey ?? '') : undefined;
  // An applied `imagePullSecrets: []` is no error if the live list is `[{}]`.
  if (scope !== 'updates' || before.length + after.length > 1) checkIds(before, after, key);
  const reference = (item: Json): Json => (key === undefined ? item : { [key]: idOf(item, key) });

  const updated: Json[] = [];
  const removed: Json[] = [];
  for (const { olds, news } of joinById(before, after, key))
    while (olds.length + news.length > 0) {
      const old = olds.pop();
      const item = news.pop();
      if (isObject(old) && isObject(item)) {
        const patch = old === item ? {} : describeMap(old, item, schema, scope);
        if (!isZero(patch)) updated.push(Object.assign(patch, reference(item)));
      } else if (old === undefined && scope !== 'removals') updated.push(item as Json);
      else if (item === undefined && scope !== 'updates') removed.push(reference(old as Json));
    }
  const items = arrange(updated, after, [], key);

  const idsOf = (list: List) => list.map((item) => idOf(item, key));
  const needsOrder =
    updated.length + removed.length > 0 ||
    (scope !== 'removals' && !isDeepEqual(idsOf(before), idsOf(after)));
  const order = needsOrder ? after.map(reference) : undefined;
  if (key === undefined) return { items, subtracted: [...new Set(removed)], order };
  const deletions = removed.map((item) => ({ $patch: 'delete', ...(item as JsonObject) }));
  return { items: [...items, ...deletions], subtracted: [], order };
}

/** Throws if items lack the merge key. The order decides which of them the error names. */
function checkIds(before: List, after: List, key: string | undefined): void {
  const hasId = (item: Json) => idOf(item, key) !== undefined;
  if (before.every(hasId) && after.every(hasId)) return;
  for (const list of before.length === 1 && after.length > 1 ? [after, before] : [before, after])
    for (const item of [...list.slice(-2), ...list.slice(0, -2).reverse()]) requireId(item, key);
}

/** The items of the old and the new list that share an id. They pair from the back. */
interface Group {
  readonly id: string;
  readonly olds: Json[];
  readonly news: Json[];
}

/** Returns the outer join of two lists, sorted by id. */
function joinById(before: List, after: List, key: string | undefined): readonly Group[] {
  const groups = new Map<string, Group>();
  const groupOf = (item: Json): Group => {
    const id = String(idOf(item, key));
    let group = groups.get(id);
    if (group === undefined) groups.set(id, (group = { id, olds: [], news: [] }));
    return group;
  };
  before.forEach((item) => groupOf(item).olds.push(item));
  after.forEach((item) => groupOf(item).news.push(item));
  return [...groups.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
}
