/**
 * Validates a custom resource. The rules are those of apiextensions-apiserver
 * pkg/registry/customresource.
 */
import { type FieldError, invalid } from '../field.ts';
import type { Kind } from '../kind.ts';
import type { ApiObject } from '../object.ts';
import type { Json } from '../../lib/json.ts';
import type { CustomResourceSubresourceScale } from '../types.gen.ts';
import { nameIsDnsSubdomain } from '../names.ts';
import { collectErrors } from '../validation/findings.ts';
import { validateObjectMeta, validateObjectMetaUpdate } from '../validation/object-meta.ts';
import { duplicateItemErrors } from './duplicate-items.ts';
import { embeddedResourceErrors } from './embedded-resources.ts';
import { hasRules, ruleErrors } from './evaluate-rules.ts';
import { type JsonSchema, declaredSchema } from './json-schema.ts';
import { type ValueNode, memberNode, topNode } from './value-tree.ts';
import { findAll } from './simple-path.ts';
import { validateValue } from './validate-value.ts';

type Validate = NonNullable<Kind['validate']>;
type Gvk = Pick<Kind, 'group' | 'version' | 'kind'>;

export function customValidation(
  schema: JsonSchema,
  gvk: Gvk,
  namespaced: boolean,
  scale: CustomResourceSubresourceScale | undefined,
): Validate {
  const metaRules = { namespaced, name: nameIsDnsSubdomain };
  return (next, previous, part) => {
    const wrongType = typeErrors(next, gvk);
    if (wrongType.length > 0) return wrongType;
    const top = topNode(schema, next as unknown as Json, previous as Json | undefined);
    const errors = collectErrors([
      previous
        ? validateObjectMetaUpdate(next.metadata, previous.metadata)
        : validateObjectMeta(next.metadata, metaRules),
      part === 'status'
        ? statusErrors(top)
        : [validateValue(schema, top.value, top.old), scaleErrors(next, scale?.specReplicasPath)],
      scaleErrors(next, scale?.statusReplicasPath),
      embeddedResourceErrors(top),
      newDuplicateErrors(top),
    ]);
    if (!hasRules(schema)) return errors;
    return errors.concat(
      errors.some(({ type }) => blocking.has(type)) ? notChecked : ruleErrors(top, true),
    );
  };
}

function statusErrors(top: ValueNode): readonly FieldError[] {
  const status = declaredSchema(top.schema, 'status') && memberNode(top, 'status');
  return status ? validateValue(status.schema, status.value, status.old, 'status') : [];
}

/** Returns the errors for repeated items, unless the old object already had any. */
function newDuplicateErrors({ schema, value, old = null }: ValueNode): readonly FieldError[] {
  const errors = duplicateItemErrors(topNode(schema, value));
  return errors.length > 0 && duplicateItemErrors(topNode(schema, old)).length > 0 ? [] : errors;
}

/** After these errors the CEL rules are skipped, because they would see unexpected data. */
const blocking: ReadonlySet<string> = new Set([
  'FieldValueNotSupported',
  'FieldValueRequired',
  'FieldValueTooLong',
  'FieldValueTooMany',
  'FieldValueTypeInvalid',
]);

const notChecked: FieldError = invalid(
  '<nil>',
  null,
  'some validation rules were not checked because the object was invalid; ' +
    'correct the existing errors to complete validation',
);

function typeErrors({ kind, apiVersion }: ApiObject, gvk: Gvk): readonly FieldError[] {
  const version = `${gvk.group}/${gvk.version}`;
  return [
    ...(kind === gvk.kind ? [] : [invalid('kind', kind, `must be ${gvk.kind}`)]),
    ...(apiVersion === version ? [] : [invalid('apiVersion', apiVersion, `must be ${version}`)]),
  ];
}

const int32Max = 2_147_483_647;

function scaleErrors(object: ApiObject, path: string | undefined): readonly FieldError[] {
  if (path === undefined) return [];
  const value = findAll(path, object as unknown as Json)[0];
  if (value === undefined) return [];
  if (typeof value !== 'number' || !Number.isInteger(value)) {
    const type = typeof value === 'number' ? 'float64' : goTypeOf(value);
    const detail = `${path} accessor error: ${JSON.stringify(value)} is of the type ${type}, expected int64`;
    return [invalid(path, 0, detail.replace(JSON.stringify(value), String(value)))];
  }
  if (value < 0) return [invalid(path, value, 'should be a non-negative integer')];
  if (value <= int32Max) return [];
  return [invalid(path, value, `should be less than or equal to ${int32Max}`)];
}

const goTypeOf = (value: Json): string => {
  if (typeof value === 'boolean') return 'bool';
  if (typeof value === 'string') return 'string';
  return Array.isArray(value) ? '[]interface {}' : 'map[string]interface {}';
};
