/**
 * The schema of a CustomResourceDefinition's version (`openAPIV3Schema`), as its author wrote it.
 * Follows apiextensions-apiserver pkg/apis/apiextensions/v1/types_jsonschema.go.
 */
import type { Json } from '../../lib/json.ts';

/** One rule of `x-kubernetes-validations`. */
export interface ValidationRule {
  readonly rule: string;
  readonly message?: string;
  readonly messageExpression?: string;
  readonly reason?: string;
  readonly fieldPath?: string;
  readonly optionalOldSelf?: boolean;
}

export interface JsonSchema {
  readonly type?: string;
  readonly format?: string;
  readonly title?: string;
  readonly description?: string;
  readonly default?: Json;
  readonly enum?: readonly Json[];
  readonly nullable?: boolean;
  readonly maximum?: number;
  readonly minimum?: number;
  readonly exclusiveMaximum?: boolean;
  readonly exclusiveMinimum?: boolean;
  readonly maxLength?: number;
  readonly minLength?: number;
  readonly pattern?: string;
  readonly maxItems?: number;
  readonly minItems?: number;
  readonly uniqueItems?: boolean;
  readonly multipleOf?: number;
  readonly maxProperties?: number;
  readonly minProperties?: number;
  readonly required?: readonly string[];
  readonly items?: JsonSchema;
  readonly allOf?: readonly JsonSchema[];
  readonly oneOf?: readonly JsonSchema[];
  readonly anyOf?: readonly JsonSchema[];
  readonly not?: JsonSchema;
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly additionalProperties?: JsonSchema | boolean;
  readonly 'x-kubernetes-preserve-unknown-fields'?: boolean;
  readonly 'x-kubernetes-embedded-resource'?: boolean;
  readonly 'x-kubernetes-int-or-string'?: boolean;
  readonly 'x-kubernetes-list-map-keys'?: readonly string[];
  readonly 'x-kubernetes-list-type'?: string;
  readonly 'x-kubernetes-map-type'?: string;
  readonly 'x-kubernetes-validations'?: readonly ValidationRule[];
}

/** Returns the schema of a map's values, or undefined if `additionalProperties` is not a schema. */
export const mapValueSchema = ({
  additionalProperties: values,
}: JsonSchema): JsonSchema | undefined => (typeof values === 'object' ? values : undefined);

/** Returns the schema for `key`: a named property, or else the map's values. */
export const propertySchema = (schema: JsonSchema, key: string): JsonSchema | undefined =>
  declaredSchema(schema, key) ?? mapValueSchema(schema);

/** Fields that every resource has, whatever its schema says. */
export const resourceFields: ReadonlySet<string> = new Set(['apiVersion', 'kind', 'metadata']);

/** Returns the schema of a named property, or undefined if `properties` does not list it. */
export const declaredSchema = ({ properties }: JsonSchema, key: string): JsonSchema | undefined =>
  properties && Object.hasOwn(properties, key) ? properties[key] : undefined;

export const isEmbeddedResource = (schema: JsonSchema): boolean =>
  schema['x-kubernetes-embedded-resource'] === true;

/** Caches a function of a schema for as long as that schema exists. */
export function cacheBySchema<T>(compute: (schema: JsonSchema) => T): (schema: JsonSchema) => T {
  const results = new WeakMap<JsonSchema, T>();
  return (schema) => {
    let result = results.get(schema);
    // `Object` makes a valid key of a scalar that an author wrote in place of a schema.
    if (result === undefined) results.set(Object(schema), (result = compute(schema)));
    return result;
  };
}
