/** Converts part of an object to the JSON of the API server's internal types, which have no tags. */
import { keysOf } from '../../lib/go/json.ts';
import { type Json, type JsonObject, isObject } from '../../lib/json.ts';
import { marshalledFieldsOf } from './diff/types.ts';

/** @param type a Go type in the notation of `structs.ts`. */
export function marshal(type: string, json: Json | undefined, release: string): Json {
  if (json === undefined || json === null) {
    if (/^(\*|\[|map\[|ResourceList$)/.test(type)) return null;
  } else if (type.startsWith('*')) return marshal(type.slice(1), json, release);
  if (Array.isArray(json)) return json.map((item) => marshal(type.slice(2), item, release));
  if (type === 'v1.Time') return json ?? null;
  const fields = marshalledFieldsOf(type, release);
  if (fields === undefined) return isObject(json) ? sortKeys(json) : (json ?? zeroOf(type));
  const object = isObject(json) ? json : {};
  // The types of apimachinery do have JSON tags, with `omitempty`.
  const hasTags = type.startsWith('v1.');
  const result: Record<string, Json> = {};
  for (const field of fields) {
    const given = field.isInline ? object : object[field.key];
    if (hasTags && (given === undefined || given === null)) continue;
    const value = marshal(field.type, given, release);
    if (field.isInline || field.type === 'v1.ObjectMeta') Object.assign(result, value);
    else result[hasTags ? field.key : field.name] = value;
  }
  return result;
}

const sortKeys = (map: JsonObject): JsonObject =>
  Object.fromEntries(keysOf(map).map((key) => [key, map[key] ?? null]));

function zeroOf(type: string): Json {
  if (type === 'bool') return false;
  if (type === 'resource.Quantity') return '0';
  return type.startsWith('int') ? 0 : '';
}
