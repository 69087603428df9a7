/**
 * The JSON Schema that the editor uses to complete and describe fields. It is derived from the
 * kinds and Kubernetes' OpenAPI.
 */
import { apiVersionOf, type Kind } from '../../api/kind.ts';
import { kinds } from '../../api/kinds/index.ts';
import type { Json, JsonObject } from '../../lib/json.ts';
import { type Schema, schemaOf } from '../../api/schema.ts';
import { type Descriptions, describeField } from '../../api/schema/descriptions.ts';
import { kindsIn } from '../../api/schema/availability.ts';

/** Fields that the server writes. A manifest may contain them; they are not validated. */
const serverFields = new Set(['status', 'managedFields']);

export interface EditorSchema {
  readonly release: string;
  readonly schema: unknown;
}

/** Returns a release's schema, unless the editor has it already. */
export const changedEditorSchema = (
  descriptions: Descriptions,
  release: string,
  knownRelease: string | undefined,
): EditorSchema | undefined =>
  release === knownRelease ? undefined : { release, schema: editorSchema(descriptions, release) };

/** Returns a draft 7 schema for monaco-yaml: exactly one of the kinds, with no unknown fields. */
export function editorSchema(descriptions: Descriptions, release: string): JsonObject {
  const writer = new SchemaWriter(descriptions, release);
  const roots = kindsIn(release, kinds)
    .filter(isStored)
    .map((kind) => writer.root(kind));
  return {
    $schema: 'http://json-schema.org/draft-07/schema#',
    oneOf: [...roots.map(reference), listOf(roots)],
    definitions: writer.definitions,
  };
}

/** Whether objects of a kind are stored, so that a manifest makes sense. Reviews are not. */
const isStored = ({ verbs }: Kind): boolean => verbs.includes('create') && verbs.includes('get');

const reference = (name: string): JsonObject => ({ $ref: `#/definitions/${name}` });

/** `kind: List`: kubectl takes its items one by one. */
const listOf = (roots: readonly string[]): JsonObject => ({
  type: 'object',
  additionalProperties: false,
  required: ['apiVersion', 'kind', 'items'],
  properties: {
    apiVersion: { type: 'string', const: 'v1' },
    kind: { type: 'string', const: 'List' },
    metadata: { type: 'object' },
    items: { type: 'array', items: { oneOf: roots.map(reference) } },
  },
});

const scalars: Readonly<Partial<Record<Schema['type'], JsonObject>>> = {
  string: { type: 'string' },
  bytes: { type: 'string' },
  integer: { type: 'integer' },
  number: { type: 'number' },
  boolean: { type: 'boolean' },
  // kubectl itself writes `creationTimestamp: null`.
  time: { type: ['string', 'null'] },
  'micro-time': { type: ['string', 'null'] },
  quantity: { type: ['string', 'number'] },
  'int-or-string': { type: ['integer', 'string'] },
  free: { type: 'object' },
  any: {},
};

class SchemaWriter {
  readonly definitions: Record<string, Json> = {};
  private readonly descriptions: Descriptions;
  private readonly release: string;

  constructor(descriptions: Descriptions, release: string) {
    this.release = release;
    this.descriptions = descriptions;
  }

  /** Adds the definition for exactly this version and kind. Returns its name. */
  root(kind: Kind): string {
    const name = `${apiVersionOf(kind).replace('/', '.')}.${kind.kind}`;
    const body = this.body(schemaOf(kind.schema, this.release));
    const properties: JsonObject = {
      ...(body['properties'] as JsonObject),
      apiVersion: { type: 'string', const: apiVersionOf(kind) },
      kind: { type: 'string', const: kind.kind },
    };
    const required = new Set([...((body['required'] as string[]) ?? []), 'apiVersion', 'kind']);
    this.definitions[name] = { ...body, properties, required: [...required] };
    return name;
  }

  private body(schema: Schema): JsonObject {
    const definition = schema.definition?.();
    if (definition === undefined) return { type: 'object' };
    const prose = (key: string) => describeField(this.descriptions, definition, key, this.release);
    const properties: Record<string, Json> = {};
    const required: string[] = [];
    for (const [key, field] of definition.fields) {
      const type = serverFields.has(key) ? {} : this.type(field);
      properties[key] = {
        ...type,
        ...extras(field),
        ...described(prose(key)),
        ...(field.isDisabled && { doNotSuggest: true }),
      };
      if (field.required === true) required.push(key);
    }
    return {
      type: 'object',
      ...described(prose('')),
      properties,
      additionalProperties: false,
      ...(required.length === 0 ? {} : { required }),
    };
  }

  private type(schema: Schema): JsonObject {
    if (schema.type === 'list') return { type: 'array', items: this.item(schema.item) };
    if (schema.type === 'map') {
      return { type: 'object', additionalProperties: this.item(schema.item) };
    }
    const scalar = scalars[schema.type];
    return scalar ?? this.object(schema);
  }

  private item(item: Schema | undefined): JsonObject {
    return item === undefined ? {} : { ...this.type(item), ...extras(item) };
  }

  private object(schema: Schema): JsonObject {
    const name = schema.definition?.().name;
    if (name === undefined) return { type: 'object' };
    if (!Object.hasOwn(this.definitions, name)) {
      this.definitions[name] = {}; // Definitions may refer to themselves.
      this.definitions[name] = this.body(schema);
    }
    // Draft 7 ignores the siblings of `$ref`, so it is wrapped.
    return { allOf: [reference(name)] };
  }
}

/** A hostPath's type may also be empty, which is its default. */
const extras = ({ values, preset, goType }: Schema): JsonObject => ({
  ...(values === undefined
    ? {}
    : { enum: goType === 'v1.HostPathType' ? [...values, ''] : values }),
  ...(preset === undefined || isEmptyObject(preset) ? {} : { default: preset }),
});

const isEmptyObject = (value: Json): boolean =>
  typeof value === 'object' && value !== null && Object.keys(value).length === 0;

const described = (prose: string | undefined): JsonObject =>
  prose === undefined ? {} : { description: prose };
