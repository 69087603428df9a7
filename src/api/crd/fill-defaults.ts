/**
 * Applies a schema's defaults, and removes the null members that it does not allow. The rules are
 * those of apiextensions-apiserver pkg/apiserver/schema/defaulting.
 */
import { type Json, type JsonObject, isList } from '../../lib/json.ts';
import { mapItems } from '../kinds/path-copy.ts';
import { type JsonSchema, cacheBySchema, declaredSchema, mapValueSchema } from './json-schema.ts';

/** Returns the value with its defaults, or the same value if nothing changes. */
export function fillDefaults(schema: JsonSchema | undefined, value: Json): Json {
  if (!schema || typeof value !== 'object' || value === null) return value;
  if (!isList(value)) return fillMembers(schema, value);
  const { items } = schema;
  return items ? mapItems(value, (item) => valueOrDefault(items, item) ?? null) : value;
}

const isPresent = (schema: JsonSchema, value: Json | undefined): value is Json =>
  value === null ? schema.nullable === true : value !== undefined;

/** Returns the first present one of the value and the default, with the defaults inside it. */
function valueOrDefault(schema: JsonSchema, value: Json | undefined): Json | undefined {
  const chosen = isPresent(schema, value) ? value : schema.default;
  return isPresent(schema, chosen) ? fillDefaults(schema, chosen) : undefined;
}

/** Returns the new value of an object's member, or undefined if the object should not have it. */
function resolveMember(schema: JsonSchema, key: string, value: Json | undefined): Json | undefined {
  const declared = declaredSchema(schema, key);
  if (declared) return valueOrDefault(declared, value);
  const values = mapValueSchema(schema);
  if (!values) return value;
  return isPresent(values, value) ? fillDefaults(values, value) : values.default;
}

const keysWithDefault = cacheBySchema(({ properties }) =>
  Object.keys(properties ?? {}).filter((key) => properties?.[key]?.default !== undefined),
);

function fillMembers(schema: JsonSchema, object: JsonObject): JsonObject {
  let copy: Record<string, Json | undefined> | undefined;
  for (const key in object) {
    const value = object[key];
    if (typeof value !== 'object') continue;
    const resolved = resolveMember(schema, key, value);
    if (resolved !== value) setMember((copy ??= { ...object }), key, resolved);
  }
  for (const key of keysWithDefault(schema)) {
    if (Object.hasOwn(object, key)) continue;
    setMember((copy ??= { ...object }), key, resolveMember(schema, key, undefined));
  }
  return copy ?? object;
}

function setMember(object: Record<string, unknown>, key: string, value: Json | undefined): void {
  if (value === undefined) delete object[key];
  else object[key] = value;
}
