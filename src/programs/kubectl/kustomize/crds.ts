/**
 * Derives field specs from the OpenAPI definitions in `crds`. The rules are those of kustomize
 * api/internal/accumulator/loadconfigfromcrds.go.
 */
import type { Json, JsonObject } from '../../../lib/json.ts';
import type { FieldSpec } from './field-spec.ts';
import type { NameReference, TransformerConfig } from './field-tables.ts';
import { asMap, propertyOf } from './values.ts';
import { StepBudget } from '../../../kernel/limits.ts';

/** The limit on the parts of a path, which ends recursive types. */
const maxDepth = 20;

interface Property {
  readonly spec: FieldSpec;
  readonly schema: JsonObject;
}

/** Lists the marked properties of every kind, also those of the types that it refers to. */
function listProperties(types: JsonObject): readonly Property[] {
  const fieldsOf = (type: Json | undefined): JsonObject =>
    typeof type === 'string'
      ? asMap(propertyOf(propertyOf(types[type], 'Schema'), 'properties'))
      : {};
  const found: Property[] = [];
  const budget = new StepBudget(5_000_000, 'properties in `crds`');
  const visit = (kind: string, type: Json | undefined, keys: readonly string[]): void => {
    for (const [key, value] of Object.entries(keys.length < maxDepth ? fieldsOf(type) : {})) {
      budget.spend();
      const schema = asMap(value);
      if (Object.keys(schema).some((name) => name.startsWith('x-kubernetes-')))
        found.push({ spec: { kind, path: [...keys, key].join('/') }, schema });
      visit(kind, schema['$ref'], [...keys, key]);
    }
  };
  for (const type of Object.keys(types)) {
    if (['apiVersion', 'kind', 'metadata'].every((key) => key in fieldsOf(type)))
      visit(type.slice(type.lastIndexOf('.') + 1), type, []);
  }
  return found;
}

function referencesOf({ spec, schema }: Property): readonly NameReference[] {
  const version = schema['x-kubernetes-object-ref-api-version'];
  const kind = schema['x-kubernetes-object-ref-kind'];
  if (typeof version !== 'string' || typeof kind !== 'string') return [];
  const key = String(schema['x-kubernetes-object-ref-name-key'] ?? 'name');
  return [{ version, kind, fieldSpecs: [{ ...spec, path: `${spec.path}/${key}` }] }];
}

/** Returns the field specs that a file of definitions adds. */
export function tablesOfCrds(types: JsonObject): Partial<TransformerConfig> {
  const properties = listProperties(types);
  const markedWith = (key: string): FieldSpec[] =>
    properties.filter(({ schema }) => key in schema).map(({ spec }) => spec);
  return {
    commonAnnotations: markedWith('x-kubernetes-annotation'),
    commonLabels: markedWith('x-kubernetes-label-selector'),
    namePrefix: markedWith('x-kubernetes-identity'),
    nameReference: properties.flatMap(referencesOf),
  };
}
