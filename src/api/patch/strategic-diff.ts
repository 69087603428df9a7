/**
 * Creates strategic merge patches: two-way, and three-way as `kubectl apply` does. Follows
 * apimachinery pkg/util/strategicpatch/patch.go.
 */
import { isDeepEqual } from '../equal.ts';
import { type Json, type JsonObject, isObject, isList } from '../../lib/json.ts';
import { childOf, toSchema, type Schema } from '../schema.ts';
import {
  areMaps,
  deleteListPrefix,
  keyOfItem,
  orderPrefix,
  patchDirective,
  retainKeysDirective,
  sortLike,
  type List,
} from './strategic-lists.ts';
import { mergeMaps } from './strategic-merge.ts';

interface DiffOptions {
  readonly additions: boolean;
  readonly deletions: boolean;
}

type Draft = Record<string, Json>;

/** Returns the patch that turns `original` into `modified` (CreateTwoWayMergePatch). */
export const createTwoWayPatch = (
  definition: Schema | string,
  original: JsonObject,
  modified: JsonObject,
): JsonObject =>
  diffMaps(original, modified, toSchema(definition), { additions: true, deletions: true }, false);

/**
 * Returns the patch that `kubectl apply` sends: the changes from `current` (the live object) to
 * `modified` (the file), plus the deletion of fields that only `original` (the last applied
 * configuration) has. Follows CreateThreeWayMergePatch with overwrite.
 */
export function strategicDiff(
  definition: Schema | string,
  original: JsonObject,
  modified: JsonObject,
  current: JsonObject,
): JsonObject {
  const schema = toSchema(definition);
  const changes = diffMaps(current, modified, schema, { additions: true, deletions: false }, false);
  const deletions = diffMaps(
    original,
    modified,
    schema,
    { additions: false, deletions: true },
    false,
  );
  return mergeMaps(deletions, changes, schema, 'join');
}

function diffMaps(
  original: JsonObject,
  modified: JsonObject,
  schema: Schema | undefined,
  options: DiffOptions,
  retainKeys: boolean,
): JsonObject {
  const patch: Draft = {};
  for (const key of Object.keys(modified)) {
    const after = modified[key];
    if (after !== undefined) diffField(patch, key, original[key], after, schema, options);
  }
  let hasDropped = false;
  for (const key of Object.keys(original)) {
    if (original[key] === undefined || modified[key] !== undefined) continue;
    hasDropped ||= original[key] !== null;
    if (options.deletions) patch[key] = null;
  }
  if (retainKeys && (hasDropped || Object.keys(patch).length > 0)) {
    const kept = Object.keys(modified).filter(
      (key) => modified[key] !== null && modified[key] !== undefined,
    );
    if (kept.length > 0) patch[retainKeysDirective] = kept.sort();
  }
  return patch;
}

function diffField(
  patch: Draft,
  key: string,
  before: Json | undefined,
  after: Json,
  schema: Schema | undefined,
  options: DiffOptions,
): void {
  if (before === after) return;
  const field = childOf(schema, key);
  if (isObject(before) && isObject(after) && field?.strategy !== 'replace') {
    const below = diffMaps(before, after, field, options, field?.retainKeys === true);
    if (Object.keys(below).length > 0) patch[key] = below;
  } else if (isList(before) && isList(after) && field?.strategy === 'merge') {
    diffLists(patch, key, before, after, field, options);
  } else if (options.additions && !isDeepEqual(before, after)) patch[key] = after;
}

function diffLists(
  patch: Draft,
  key: string,
  before: List,
  after: List,
  field: Schema,
  options: DiffOptions,
): void {
  if (before.length === 0) {
    if (after.length > 0 && options.additions) patch[key] = after;
  } else if (areMaps(before, after)) diffMapLists(patch, key, before, after, field, options);
  else diffScalarLists(patch, key, before, after, options);
}

function diffMapLists(
  patch: Draft,
  key: string,
  before: List,
  after: List,
  field: Schema,
  options: DiffOptions,
): void {
  const { mergeKey = '' } = field;
  const found = diffItems(before, after, field, options);
  const changes = sortLike(found.changes, after, mergeKey);
  const deletions = found.gone.map((key) => ({ [patchDirective]: 'delete', [mergeKey]: key }));
  const list = [...changes, ...deletions];
  if (list.length > 0) patch[key] = list;
  const isReordered = options.additions && !isSameOrder(before, after, mergeKey);
  if (list.length === 0 && !isReordered) return;
  patch[`${orderPrefix}/${key}`] = after.map((item) => ({ [mergeKey]: keyOfItem(item, mergeKey) }));
}

/**
 * Walks both lists sorted by merge key. If a key occurs more often in `before` than in `after`, the
 * extra item becomes a delete directive, which removes every item with that key.
 */
function diffItems(before: List, after: List, field: Schema, options: DiffOptions) {
  const { mergeKey = '', item: schema, retainKeys = false } = field;
  const changes: JsonObject[] = [];
  const gone: Json[] = [];
  const [olds, news] = [sortByKey(before, mergeKey), sortByKey(after, mergeKey)];
  for (let [i, j] = [0, 0]; i < olds.length || j < news.length;) {
    const [old, item] = [olds[i] as JsonObject | undefined, news[j] as JsonObject | undefined];
    const order =
      old === undefined ? 1 : item === undefined ? -1 : compareKeys(old, item, mergeKey);
    if (order <= 0) i += 1;
    if (order >= 0) j += 1;
    if (order < 0 && options.deletions) gone.push(keyOfItem(old as JsonObject, mergeKey));
    if (order > 0 && options.additions) changes.push(item as JsonObject);
    if (order !== 0 || old === undefined || item === undefined) continue;
    const below = diffMaps(old, item, schema, options, retainKeys);
    if (Object.keys(below).length > 0) {
      changes.push({ ...below, [mergeKey]: keyOfItem(item, mergeKey) });
    }
  }
  return { changes, gone };
}

/** Reverses first, because upstream's `Less` is true for equal keys and so swaps their items. */
const sortByKey = (list: List, mergeKey: string): List =>
  list.toReversed().sort((a, b) => compareKeys(a, b, mergeKey));

const compareKeys = (a: Json, b: Json, mergeKey: string): number =>
  compare(String(keyOfItem(a, mergeKey)), String(keyOfItem(b, mergeKey)));

const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

const isSameOrder = (before: List, after: List, mergeKey: string): boolean =>
  before.length === after.length &&
  after.every(
    (item, index) => keyOfItem(item, mergeKey) === keyOfItem(before[index] ?? null, mergeKey),
  );

function diffScalarLists(
  patch: Draft,
  key: string,
  before: List,
  after: List,
  options: DiffOptions,
): void {
  const added = options.additions ? countedDifference(after, before) : [];
  const deleted = options.deletions
    ? [...new Set(countedDifference(before, after))].sort((a, b) => compare(String(a), String(b)))
    : [];
  if (added.length > 0) patch[key] = sortLike(added, after, '');
  if (deleted.length > 0) patch[`${deleteListPrefix}/${key}`] = deleted;
  const isReordered = options.additions && !isDeepEqual(before, after);
  if (deleted.length > 0 || isReordered) patch[`${orderPrefix}/${key}`] = after;
}

/** Returns the multiset difference `list` minus `other`. */
function countedDifference(list: List, other: List): Json[] {
  const rest = [...other];
  return list.filter((item) => {
    const at = rest.indexOf(item);
    if (at >= 0) rest.splice(at, 1);
    return at < 0;
  });
}
