/**
 * Converts API objects to CEL values with Go's semantics. An omitted field has its zero value, so
 * expressions need no guards. Only fields that are pointers in Go can be absent.
 */
import { toCel } from '../../api/cel/index.ts';
import { kindByGvk } from '../../api/kinds/index.ts';
import type { ApiObject } from '../../api/object.ts';
import { isObject, type Json, type JsonObject } from '../../lib/json.ts';
import { type Schema, fieldsOf, schemaOf } from '../../api/schema.ts';
import { shortenImage, shortenImages } from './image-names.ts';

type Value = unknown;

/** A cache of converted objects. Objects are immutable. */
const converted = new WeakMap<object, Value>();
const originals = new WeakMap<object, ApiObject>();

/** Returns an API object as a CEL value. */
export function toCelObject(object: ApiObject): Value {
  const cached = converted.get(object);
  if (cached !== undefined) return cached;
  const name = kindByGvk(object.apiVersion, object.kind)?.schema;
  const value = read(name ? schemaOf(name) : undefined, object as unknown as Json);
  converted.set(object, value);
  originals.set(value as object, object);
  return value;
}

/** Reverses `toCelObject`. Returns a document of `fromYaml` as it is, and throws for other values. */
export function toApiObject(value: Value): ApiObject {
  if (!isObject(value) || !isObject(value['metadata'])) throw new Error('not an API object');
  return originals.get(value) ?? (value as unknown as ApiObject);
}

function read(schema: Schema | undefined, value: Json): Value {
  switch (schema?.type) {
    case 'object':
      return readObject(schema, (value ?? {}) as JsonObject);
    case 'list':
      return ((value ?? []) as readonly Json[]).map((item) => read(schema.item, item));
    case 'map':
      return readMap(schema.item, (value ?? {}) as JsonObject);
    case 'time':
    case 'micro-time':
      return toCel({ type: 'string', format: 'date-time' }, value);
    case 'number':
      return value;
    default:
      return toCel(undefined, shortenImages(value));
  }
}

function readMap(item: Schema | undefined, map: JsonObject): Value {
  const found: Record<string, Value> = {};
  for (const key in map) found[key] = read(item, map[key] as Json);
  return found;
}

function readObject(schema: Schema, object: JsonObject): Value {
  const found: Record<string, Value> = {};
  for (const [key, field] of fieldsOf(schema)) {
    const value = object[key];
    const shown =
      value === undefined || value === null ? zeroOf(field) : read(field, shortenImage(key, value));
    if (shown !== undefined) found[key] = shown;
  }
  return found;
}

/** Returns Go's zero value for a field; undefined for nil pointers and zero times. */
function zeroOf(field: Schema): Value {
  if (field.type === 'list') return [];
  if (field.type === 'map') return {};
  if (field.presence === 'optional') return undefined;
  switch (field.type) {
    case 'object':
      return readObject(field, {});
    case 'string':
      return '';
    case 'integer':
    case 'int-or-string':
      return 0n;
    case 'number':
      return 0;
    case 'boolean':
      return false;
    default:
      return undefined;
  }
}
