/**
 * Object schemas from the Kubernetes OpenAPI: types, required fields, list and map types, merge
 * keys. tools/schema/generate.mjs generates `schema/structure.json`, in which each field is
 * `TYPE;OPTION;…`, with `*` after its name if it is required.
 *
 * TYPE: s string, y bytes, i int32, l int64, d number, b boolean, t time, m micro-time, q quantity,
 * x int-or-string, o any object, a anything, `[…` list of, `{…` map of, `@name` a definition.
 *
 * OPTION: A atomic, S set, k=a,b list keyed by a and b, p=… patch strategies, m=… merge key, d=…
 * default; s z e: see Presence; g=… the Go type; n=a|b the values of an enumeration; f=a,b
 * the feature gates that the field needs.
 */
import { type Minor, minorOf } from '../lib/kubernetes/releases.ts';
import { definitionAddedIn, definitionSource } from './schema/history.ts';
import type { Json } from '../lib/json.ts';
import { isGateOn } from './schema/field-gates.ts';

export type SchemaType =
  | 'object'
  | 'list'
  | 'map'
  | 'string'
  | 'bytes'
  | 'integer'
  | 'number'
  | 'boolean'
  | 'time'
  | 'micro-time'
  | 'quantity'
  | 'int-or-string'
  | 'free'
  | 'any';

/**
 * How Go serializes an unset field. `optional`: omitted, but an explicit zero is kept (a pointer).
 * `omit-zero`: omitted, and so is an explicit zero. `always`: written as its zero value. `struct`:
 * written as a zero struct.
 */
export type Presence = 'optional' | 'omit-zero' | 'always' | 'struct';

/** The type of one field or value. Shared and frozen, so it can be compared by reference. */
export interface Schema {
  readonly type: SchemaType;
  /** For objects: returns the fields. Lazy, because definitions can be recursive. */
  readonly definition?: () => Definition;
  /** For lists and maps: the schema of the items. */
  readonly item?: Schema;
  /** For lists: how server-side apply merges them. */
  readonly listType?: 'atomic' | 'set' | 'map';
  readonly listKeys?: readonly string[];
  /** For objects and maps: whether they are owned and replaced as a whole. */
  readonly atomic?: boolean;
  /** The strategic merge patch strategy. Lists merge by `mergeKey`, or as sets without one. */
  readonly strategy?: 'merge' | 'replace';
  readonly retainKeys?: boolean;
  readonly mergeKey?: string;
  readonly required?: boolean;
  readonly presence: Presence;
  readonly bits?: 32 | 64;
  /** The Go type, if it is a named type such as `v1.Protocol`. */
  readonly goType?: string;
  readonly preset?: Json;
  /** For enumerations: the known values. Each kind's validation enforces them, not the schema. */
  readonly values?: readonly string[];
  /** The feature gates without which the API server drops the field. */
  readonly gates?: readonly string[];
  /** Whether one of those gates is off in the schema's release. */
  readonly isDisabled?: boolean;
}

export interface Definition {
  /** The short name: `core.v1.Pod`, `meta.v1.ObjectMeta`. */
  readonly name: string;
  readonly fields: ReadonlyMap<string, Schema>;
  readonly atomic: boolean;
  /** Top-level kinds only. */
  readonly group?: string;
  readonly version?: string;
  readonly kind?: string;
}

/** Object schemas by release and name. */
const schemas = new Map<string | undefined, Map<string, ObjectSchema>>();
type ObjectSchema = Schema & Required<Pick<Schema, 'definition'>>;

const prefixes = [
  'io.k8s.api.',
  'io.k8s.apimachinery.pkg.apis.',
  'io.k8s.apiextensions-apiserver.pkg.apis.',
  'io.k8s.kube-aggregator.pkg.apis.',
];

/** `io.k8s.api.apps.v1.ReplicaSet` → `apps.v1.ReplicaSet`. A short name is returned unchanged. */
export function shortName(name: string): string {
  const prefix = prefixes.find((one) => name.startsWith(one));
  return prefix === undefined ? name : name.slice(prefix.length);
}

/** `apps.v1.ReplicaSet` → `io.k8s.api.apps.v1.ReplicaSet`. */
export function longName(name: string): string {
  if (name.startsWith('meta.')) return `${prefixes[1]}${name}`;
  if (name.startsWith('apiextensions.')) return `${prefixes[2]}${name}`;
  return name.startsWith('apiregistration.') ? `${prefixes[3]}${name}` : `${prefixes[0]}${name}`;
}

/**
 * Returns the schema of a definition, by its long or short name. Throws if there is none.
 * @param release a component's release. Without it, the schema has the fields of all releases.
 */
export function schemaOf(name: string, release?: string): ObjectSchema {
  const cached = schemas.get(release)?.get(name);
  if (cached !== undefined) return cached;
  const short = shortName(name);
  const minor = release === undefined ? undefined : minorOf(release);
  const schema =
    short === name && minor === release ? objectSchema(short, minor) : schemaOf(short, minor);
  schemas.set(release, (schemas.get(release) ?? new Map<string, ObjectSchema>()).set(name, schema));
  return schema;
}

/** Returns the schema itself, or looks it up by definition name. */
export const toSchema = (schema: Schema | string): Schema =>
  typeof schema === 'string' ? schemaOf(schema) : schema;

export const hasDefinition = (name: string): boolean =>
  definitionAddedIn(shortName(name)) !== undefined;

/** A definition by its name, long or short. Throws if there is none. */
export const definitionOf = (name: string, release?: string): Definition =>
  schemaOf(name, release).definition();

const noFields: ReadonlyMap<string, Schema> = new Map();

/** Returns the fields of an object schema, or an empty map for other types. */
export const fieldsOf = (schema: Schema): ReadonlyMap<string, Schema> =>
  schema.definition?.().fields ?? noFields;

/** Returns the schema of `key` in an object or map, or undefined if the key is not allowed. */
export function childOf(schema: Schema | undefined, key: string): Schema | undefined {
  if (schema === undefined) return undefined;
  if (schema.type === 'object') return fieldsOf(schema).get(key);
  return schema.type === 'map' ? schema.item : undefined;
}

/** Returns the schema at a path of field names, where `[]` selects a list's items. */
export function schemaAt(schema: Schema, path: readonly string[]): Schema | undefined {
  let here: Schema | undefined = schema;
  for (const part of path) {
    while (here?.type === 'list' && part !== '[]') here = here.item;
    here = part === '[]' ? here?.item : childOf(here, part);
  }
  return here;
}

function readDefinition(name: string, minor: Minor | undefined): Definition {
  const source = definitionSource(name, minor);
  const fields = new Map<string, Schema>();
  for (const [key, { text, isRequired }] of source)
    if (key !== '=' && key !== '~') fields.set(key, readField(text, isRequired, minor));
  const [group, version, kind] = source.get('=')?.text.split('/') ?? [];
  return Object.freeze({
    name,
    fields,
    atomic: source.has('~'),
    ...(group === undefined || version === undefined || kind === undefined
      ? {}
      : { group, version, kind }),
  });
}

function readField(text: string, required: boolean, minor: Minor | undefined): Schema {
  const [code = 'a', ...options] = text.split(';');
  if (options.length === 0 && !required) return readType(code, minor);
  const field: { -readonly [K in keyof Schema]: Schema[K] } = { ...readType(code, minor) };
  if (required) field.required = true;
  for (const option of options) readOption(field, option);
  if (minor && field.gates?.some((gate) => !isGateOn(minor, gate))) field.isDisabled = true;
  return Object.freeze(field);
}

const presences: Readonly<Record<string, Presence>> = { s: 'struct', z: 'omit-zero', e: 'always' };

function readOption(field: { -readonly [K in keyof Schema]: Schema[K] }, option: string): void {
  const presence = presences[option];
  const value = option.slice(2);
  if (presence !== undefined) field.presence = presence;
  else if (option === 'A' && field.type !== 'list') field.atomic = true;
  else if (option === 'S') field.listType = 'set';
  else if (option.startsWith('k=')) {
    field.listType = 'map';
    field.listKeys = value.split(',');
  } else if (option.startsWith('m=')) field.mergeKey = value;
  else if (option.startsWith('d=')) field.preset = value;
  else if (option.startsWith('f=')) field.gates = value.split(',');
  else if (option.startsWith('g=')) field.goType = value;
  else if (option.startsWith('n=')) field.values = value.split('|');
  else if (option.startsWith('p=')) {
    const strategies = value.split(',');
    if (strategies.includes('retainKeys')) field.retainKeys = true;
    if (strategies.includes('merge')) field.strategy = 'merge';
    if (strategies.includes('replace')) field.strategy = 'replace';
  }
}

export const scalar = (type: SchemaType, bits?: 32 | 64): Schema =>
  Object.freeze({ type, presence: 'optional', ...(bits === undefined ? {} : { bits }) });

const scalars: Readonly<Record<string, Schema>> = {
  s: scalar('string'),
  y: scalar('bytes'),
  i: scalar('integer', 32),
  l: scalar('integer', 64),
  d: scalar('number'),
  b: scalar('boolean'),
  t: scalar('time'),
  m: scalar('micro-time'),
  q: scalar('quantity'),
  x: scalar('int-or-string'),
  o: scalar('free'),
  a: scalar('any'),
};

function readType(code: string, minor: Minor | undefined): Schema {
  const rest = code.slice(1);
  if (code.startsWith('@')) return schemaOf(rest, minor);
  if (code.startsWith('[')) {
    return Object.freeze({
      type: 'list',
      item: readType(rest, minor),
      listType: 'atomic',
      presence: 'optional',
    });
  }
  if (code.startsWith('{')) {
    return Object.freeze({ type: 'map', item: readType(rest, minor), presence: 'optional' });
  }
  return scalars[code] ?? scalar('any');
}

function objectSchema(name: string, minor: Minor | undefined): ObjectSchema {
  if (!hasDefinition(name)) throw new Error(`no definition ${name}`);
  const atomic = definitionSource(name, minor).has('~');
  let definition: Definition | undefined;
  return Object.freeze({
    type: 'object',
    definition: () => (definition ??= readDefinition(name, minor)),
    presence: 'optional',
    ...(atomic ? { atomic } : {}),
  });
}
