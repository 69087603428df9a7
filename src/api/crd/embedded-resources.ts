/**
 * Validates the resources inside a custom resource. The rules are those of apiextensions-apiserver
 * pkg/apiserver/schema/objectmeta/validation.go.
 */
import { type Json, type JsonObject, isObject } from '../../lib/json.ts';
import { type FieldError, child, invalid, required } from '../field.ts';
import { isDns1035Label, nameIsPathSegment } from '../names.ts';
import type { ObjectMeta } from '../object.ts';
import { type Findings, collectErrors } from '../validation/findings.ts';
import { validateObjectMeta } from '../validation/object-meta.ts';
import { isEmbeddedResource } from './json-schema.ts';
import { type ValueNode, createNodeSelector, pathOf } from './value-tree.ts';

const resources = createNodeSelector(isEmbeddedResource);

export const embeddedResourceErrors = (top: ValueNode): readonly FieldError[] =>
  collectErrors(
    resources
      .select(top)
      .map((node) => isObject(node.value) && checkResource(node.value, pathOf(node))),
  );

const checkResource = ({ apiVersion, kind, metadata }: JsonObject, path: string): Findings => [
  checkText(apiVersion, child(path, 'apiVersion')),
  checkText(kind, child(path, 'kind')) || checkKind(kind as string, child(path, 'kind')),
  isObject(metadata) && checkMetadata(metadata, child(path, 'metadata')),
];

function checkText(value: Json | undefined, path: string): FieldError | false {
  if (value === undefined) return required(path, 'must not be empty');
  if (value === '') return invalid(path, value, 'must not be empty');
  return typeof value !== 'string' && invalid(path, value, 'must be a string');
}

function checkKind(kind: string, path: string): Findings {
  const problems = isDns1035Label(kind.toLowerCase()).join(',');
  return (
    problems !== '' &&
    invalid(path, kind, `may have mixed case, but should otherwise match: ${problems}`)
  );
}

/** Checks metadata in which the name and the namespace are optional. */
function checkMetadata(metadata: JsonObject, path: string): Findings {
  const meta = { name: 'unnamed', ...metadata } as ObjectMeta;
  return validateObjectMeta(meta, { namespaced: !!meta.namespace, name: nameIsPathSegment }, path);
}
