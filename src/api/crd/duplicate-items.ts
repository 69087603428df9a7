/**
 * Finds repeated items in lists of the types `set` and `map`. The rules are those of
 * apiextensions-apiserver pkg/apiserver/schema/listtype/validation.go.
 */
import { type Json, type JsonObject, isList, isObject } from '../../lib/json.ts';
import { type FieldError, at, duplicate, invalid } from '../field.ts';
import { type Findings, collectErrors } from '../validation/findings.ts';
import { type ValueNode, createNodeSelector, pathOf } from './value-tree.ts';

const uniqueLists = createNodeSelector(
  ({ 'x-kubernetes-list-type': type }) => type === 'set' || type === 'map',
);

export const duplicateItemErrors = (top: ValueNode): readonly FieldError[] =>
  collectErrors(uniqueLists.select(top).map(checkList));

function checkList(list: ValueNode): Findings {
  const { schema, value: items } = list;
  if (!isList(items)) return false;
  const keys =
    schema['x-kubernetes-list-type'] === 'map' && (schema['x-kubernetes-list-map-keys'] ?? []);
  const wrong = keys ? items.findIndex((item) => item !== null && !isObject(item)) : -1;
  if (wrong >= 0) {
    return invalid(
      at(pathOf(list), wrong),
      items[wrong],
      'must be an object for an array of list-type map',
    );
  }
  const counts = new Map<string, number>();
  return items.map((item, index) => {
    const identity = keys ? pickKeys(item as JsonObject | null, keys) : item;
    const text = JSON.stringify(identity);
    const count = (counts.get(text) ?? 0) + 1;
    counts.set(text, count);
    return count === 2 && duplicate(at(pathOf(list), index), identity);
  });
}

function pickKeys(item: JsonObject | null, keys: readonly string[]): JsonObject {
  const picked: Record<string, Json> = {};
  for (const key of keys) if (item?.[key] !== undefined) picked[key] = item[key];
  return picked;
}
