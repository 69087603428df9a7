/**
 * Decodes a client's object as the API server does: checks types, reports and drops unknown fields,
 * canonicalizes quantities and times, and adds or omits zero values as Go's structs do. Follows
 * apimachinery pkg/runtime/serializer/json and sigs.k8s.io/json (v0.33).
 */
import { formatMicroTime, formatTime, parseTime } from '../kernel/calendar.ts';
import { goQuote } from '../lib/go/text.ts';
import { type Json, type JsonObject, isObject } from '../lib/json.ts';
import { ParseError } from '../lib/parse-error.ts';
import { canonicalQuantity } from './quantity.ts';
import { definitionOf, hasDefinition, toSchema, type Definition, type Schema } from './schema.ts';
import { goTimeError, goTypeOf, converterError } from './go/types.ts';
import { zeroFields, zeroOf } from './go/zero-values.ts';
import type { FieldUse } from './schema/availability.ts';

/** How unknown fields are handled (`fieldValidation`). */
export type FieldValidation = 'Strict' | 'Warn' | 'Ignore';

export interface DecodeResult {
  /** The decoded object. It is the input itself if nothing had to change. */
  readonly object: JsonObject;
  /** Up to 100 messages such as `unknown field "spec.x"`. Empty in Ignore mode. */
  readonly problems: readonly string[];
  /**
   * The error that makes the object undecodable, such as `json: cannot unmarshal string into Go …`.
   */
  readonly fatal?: string;
  /** The fields that the schema's release lacks or disables, if there are any. */
  readonly unavailable?: readonly UnavailableField[];
}

export interface UnavailableField extends FieldUse {
  readonly path: readonly (string | number)[];
  /** Whether the schema has it. It then stays in the object, although its feature gate is off. */
  readonly isKnown: boolean;
}

/**
 * Decodes a value by a schema or the name of a definition. Never throws on bad input.
 * @param source `json` for a text, or `map` for a patch's result, for which Go has other messages.
 */
export function decode(
  schema: Schema | string,
  value: Json,
  mode: FieldValidation = 'Strict',
  source: 'json' | 'map' = 'json',
): DecodeResult {
  const walk: Walk = {
    source,
    path: [],
    goPath: [],
    struct: '',
    problems: mode === 'Ignore' ? undefined : [],
    fatal: undefined,
    unavailable: undefined,
  };
  const object = read(walk, toSchema(schema), value) as JsonObject;
  const problems = walk.problems?.length ? [...new Set(walk.problems)] : [];
  const { fatal, unavailable } = walk;
  if (fatal !== undefined) return { object, problems, fatal };
  return unavailable === undefined ? { object, problems } : { object, problems, unavailable };
}

/** Formats errors as `strict decoding error: unknown field "a", unknown field "b"`. */
export const strictDecodingError = (problems: readonly string[]): string =>
  `strict decoding error: ${problems.join(', ')}`;

/** Returns the BadRequest message for an object that could not be decoded. */
export const cannotHandle = (kind: string, version: string, reason: string): string =>
  `${kind} in version ${goQuote(version)} cannot be handled as a ${kind}: ${reason}`;

interface Walk {
  readonly source: 'json' | 'map';
  /**
   * The current path, such as `spec`, `containers`, 0. It is formatted only for an unknown field.
   */
  readonly path: (string | number)[];
  /** The current path with field names only, for type errors. */
  readonly goPath: string[];
  /** The innermost struct's definition, such as `core.v1.PodSpec`. */
  struct: string;
  /** Undefined if unknown fields are not to be reported. */
  readonly problems: string[] | undefined;
  fatal: string | undefined;
  unavailable: UnavailableField[] | undefined;
}

function read(walk: Walk, schema: Schema, value: Json): Json {
  switch (schema.type) {
    case 'object':
      return isObject(value) ? readObject(walk, schema, value) : typeError(walk, schema, value);
    case 'list':
      return Array.isArray(value) ? readList(walk, schema, value) : typeError(walk, schema, value);
    case 'map':
      return isObject(value) ? readMap(walk, schema, value) : typeError(walk, schema, value);
    case 'string':
      return typeof value === 'string' ? value : typeError(walk, schema, value);
    case 'boolean':
      return typeof value === 'boolean' ? value : typeError(walk, schema, value);
    case 'number':
      return typeof value === 'number' ? value : typeError(walk, schema, value);
    case 'integer':
      return isInteger(value, schema.bits) ? value : typeError(walk, schema, value);
    case 'int-or-string':
      return typeof value === 'string' || isInteger(value, 32)
        ? value
        : typeError(walk, schema, value);
    case 'bytes':
      return readBytes(walk, schema, value);
    case 'quantity':
      return readQuantity(walk, value);
    case 'time':
    case 'micro-time':
      return readTime(walk, schema, value);
    case 'free':
      return isObject(value) ? value : typeError(walk, schema, value);
    case 'any':
      return value;
  }
}

const isInteger = (value: Json, bits: 32 | 64 = 64): value is number =>
  typeof value === 'number' &&
  Number.isInteger(value) &&
  (bits === 64 ? Math.abs(value) <= 2 ** 63 : value >= -(2 ** 31) && value < 2 ** 31);

function readObject(walk: Walk, schema: Schema, value: JsonObject): JsonObject {
  const definition = schema.definition?.();
  if (definition === undefined) return value;
  const outer = walk.struct;
  let copy: Record<string, Json> | undefined;
  for (const key in value) {
    const before = value[key];
    const field = definition.fields.get(key);
    walk.struct = definition.name;
    const after =
      field === undefined ? reportUnknownField(walk, key) : readField(walk, field, key, before);
    if (field?.isDisabled && after !== undefined)
      reportUnavailable(walk, definition.name, key, true);
    if (after === before) continue;
    copy ??= { ...value } as Record<string, Json>;
    if (after === undefined) delete copy[key];
    else copy[key] = after;
  }
  walk.struct = outer;
  const isRootMetadata = walk.goPath.length === 1 && definition.name === metadataName;
  return isRootMetadata ? (copy ?? value) : fill(definition, value, copy);
}

// Root metadata gets no zero values: Go would add the creation time, which the server sets.
const metadataName = 'meta.v1.ObjectMeta';

function reportUnknownField(walk: Walk, key: string): undefined {
  const { struct, problems } = walk;
  if (hasDefinition(struct) && definitionOf(struct).fields.has(key))
    reportUnavailable(walk, struct, key, false);
  if (problems !== undefined && problems.length < 100)
    problems.push(`unknown field ${goQuote(pathText(walk, key))}`);
}

function reportUnavailable(walk: Walk, definition: string, key: string, isKnown: boolean): void {
  const path = [...walk.path, key];
  (walk.unavailable ??= []).push({ definition, key, path, shown: pathText(walk, key), isKnown });
}

function pathText(walk: Walk, key: string): string {
  let path = '';
  for (const part of walk.path) path += typeof part === 'number' ? `[${part}]` : `.${part}`;
  return `${path}.${key}`.slice(1);
}

function readField(
  walk: Walk,
  field: Schema,
  key: string,
  value: Json | undefined,
): Json | undefined {
  if (value === undefined || value === null) return undefined;
  walk.path.push(key);
  walk.goPath.push(key);
  const after = read(walk, field, value);
  walk.path.pop();
  walk.goPath.pop();
  return isLeftOut(field, after) ? undefined : after;
}

/** Go's omitempty: whether a list or map is empty, or a non-pointer scalar is zero. */
function isLeftOut(field: Schema, value: Json): boolean {
  if (field.presence === 'omit-zero') return value === '' || value === 0 || value === false;
  if (field.presence !== 'optional') return false;
  if (field.type === 'list') return (value as readonly Json[]).length === 0;
  if (field.type !== 'map') return false;
  for (const _ in value as JsonObject) return false;
  return true;
}

/** Adds the zero values that Go writes for unset fields. */
function fill(
  definition: Definition,
  value: JsonObject,
  changed: Record<string, Json> | undefined,
): JsonObject {
  let copy = changed;
  for (const [key, zero] of zeroFields(definition)) {
    if ((copy ?? value)[key] !== undefined) continue;
    copy ??= { ...value } as Record<string, Json>;
    copy[key] = zero;
  }
  return copy ?? value;
}

/** Lists of more items than this, such as endpoints, are mostly written with one item changed. */
const longList = 16;
/** The frozen items of long lists that were read without a change or an error, with their schema. */
const cleanItems = new WeakMap<object, Schema>();

const isClean = ({ fatal, unavailable }: Walk): boolean =>
  fatal === undefined && unavailable === undefined;

function readList(walk: Walk, schema: Schema, list: readonly Json[]): Json {
  const item = schema.item;
  if (item === undefined) return list;
  let copy: Json[] | undefined;
  for (let i = 0; i < list.length; i++) {
    const before = list[i] as Json;
    const isCached = list.length > longList && isObject(before);
    if (isCached && cleanItems.get(before) === item) continue;
    walk.path.push(i);
    const after = before === null ? (zeroOf(item) ?? null) : read(walk, item, before);
    walk.path.pop();
    if (isCached && after === before && isClean(walk) && Object.isFrozen(before))
      cleanItems.set(before, item);
    if (after === before) continue;
    copy ??= [...list];
    copy[i] = after;
  }
  return copy ?? list;
}

function readMap(walk: Walk, schema: Schema, map: JsonObject): Json {
  const item = schema.item;
  if (item === undefined) return map;
  let copy: Record<string, Json> | undefined;
  for (const key in map) {
    const before = map[key];
    if (before === undefined) continue;
    walk.path.push(key);
    const after = before === null ? (zeroOf(item) ?? null) : read(walk, item, before);
    walk.path.pop();
    if (after === before) continue;
    copy ??= { ...map } as Record<string, Json>;
    copy[key] = after;
  }
  return copy ?? map;
}

function readQuantity(walk: Walk, value: Json): Json {
  const text =
    typeof value === 'string' || typeof value === 'number'
      ? String(value).trim()
      : JSON.stringify(value);
  try {
    return canonicalQuantity(text);
  } catch (problem) {
    if (!(problem instanceof ParseError)) throw problem;
    walk.fatal ??= problem.message;
    return value;
  }
}

function readTime(walk: Walk, schema: Schema, value: Json): Json {
  if (typeof value !== 'string') return typeError(walk, schema, value);
  if (schema.type === 'time' && canonicalTimes.has(value)) return value;
  const ms = parseTime(value);
  if (ms === undefined) {
    walk.fatal ??= goTimeError(value, schema.type === 'micro-time');
    return value;
  }
  if (schema.type === 'time') return canonicalTime(value, ms);
  // Keep six decimals as they are, because a float of milliseconds may lose precision.
  return /\.\d{6}Z$/.test(value) ? value : formatMicroTime(ms);
}

/** Returns a time's canonical text. Recent ones are cached, because they recur in every update. */
function canonicalTime(value: string, ms: number): string {
  const text = formatTime(ms);
  if (canonicalTimes.size >= canonicalTimesMax) canonicalTimes.clear();
  if (text === value) canonicalTimes.add(text);
  return text;
}
const canonicalTimes = new Set<string>();
const canonicalTimesMax = 500;

const base64 = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/;

function readBytes(walk: Walk, schema: Schema, value: Json): Json {
  if (typeof value !== 'string') return typeError(walk, schema, value);
  const text = value.replace(/[\r\n]/g, '');
  if (base64.test(text)) return text;
  const bad = text.search(/[^A-Za-z0-9+/]/);
  const at = bad < 0 || text[bad] === '=' ? text.length - (text.length % 4) : bad;
  walk.fatal ??= `illegal base64 data at input byte ${at}`;
  return value;
}

/** Records a type error. Only the first one is reported. */
function typeError(walk: Walk, schema: Schema, value: Json): Json {
  if (walk.source === 'map') {
    walk.fatal ??= converterError(schema, value);
    return value;
  }
  const where =
    walk.goPath.length === 0
      ? 'Go value'
      : `Go struct field ${lastPart(walk.struct)}.${walk.goPath.join('.')}`;
  walk.fatal ??= `json: cannot unmarshal ${valueName(schema, value)} into ${where} of type ${goTypeOf(schema)}`;
  return value;
}

const lastPart = (name: string): string => name.slice(name.lastIndexOf('.') + 1);

function valueName(schema: Schema, value: Json): string {
  if (Array.isArray(value)) return 'array';
  if (typeof value === 'boolean') return 'bool';
  if (typeof value !== 'number') return typeof value;
  const isNumeric = schema.type === 'integer' || schema.type === 'int-or-string';
  return isNumeric ? `number ${value}` : 'number';
}
