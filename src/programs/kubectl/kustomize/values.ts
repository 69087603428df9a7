/** Reads and updates JSON that no schema has checked. A value of the wrong type counts as empty. */
import { type Json, type JsonObject, isList, isObject } from '../../../lib/json.ts';

export const asMap = (value: Json | undefined): JsonObject => (isObject(value) ? value : {});
export const asList = (value: Json | undefined): readonly Json[] => (isList(value) ? value : []);
export const asText = (value: Json | undefined): string => (typeof value === 'string' ? value : '');

export const propertyOf = (value: Json | undefined, key: string): Json | undefined =>
  (value as JsonObject | null | undefined)?.[key];

export const labelsOf = (object: JsonObject): JsonObject =>
  asMap(propertyOf(object['metadata'], 'labels'));

export const annotationsOf = (object: JsonObject): JsonObject =>
  asMap(propertyOf(object['metadata'], 'annotations'));

export const isEmpty = (map: JsonObject): boolean => Object.keys(map).length === 0;

export const unlessEmpty = (map: JsonObject): JsonObject | undefined =>
  isEmpty(map) ? undefined : map;

export function mapValues(map: JsonObject, change: (value: Json, key: string) => Json): JsonObject {
  const result = { ...map };
  for (const key of Object.keys(map)) result[key] = change(map[key] ?? null, key);
  return result;
}

/** Returns a copy of a map with some fields set. Undefined removes a field. */
export function withFields(map: JsonObject, fields: JsonObject): JsonObject {
  const result = { ...map };
  for (const key of Object.keys(fields)) {
    if (fields[key] === undefined) delete result[key];
    else result[key] = fields[key];
  }
  return result;
}

export const withMetadata = (object: JsonObject, fields: JsonObject): JsonObject => ({
  ...object,
  metadata: withFields(asMap(object['metadata']), fields),
});
