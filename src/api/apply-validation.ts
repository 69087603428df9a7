/**
 * Checks a server-side applied configuration against its schema: types, unknown fields, and
 * duplicate items in keyed lists. Follows sigs.k8s.io/structured-merge-diff typed/validate.go.
 */
import { goNumber, goPlain, goQuote } from '../lib/go/text.ts';
import { type Json, isObject } from '../lib/json.ts';
import { elementText } from './field-sets.ts';
import { itemElement } from './field-walk.ts';
import { childOf, type Schema } from './schema.ts';

/**
 * Returns a message for each problem: `.spec.ports: duplicate entries for key [port=80]`.
 * @param isOpen whether unknown fields pass, because a custom resource may preserve them.
 */
export function appliedConfigErrors(schema: Schema, config: Json, isOpen: boolean): string[] {
  const errors: string[] = [];
  const visit = (here: Schema | undefined, value: Json | undefined, path: string): void => {
    if (here === undefined || value === undefined || value === null) return;
    const problem = typeProblem(here, value);
    if (problem !== undefined) errors.push(`${path}: ${problem}`);
    else if (here.type === 'list') visitItems(here, value as readonly Json[], path);
    else if (isObject(value)) {
      for (const [key, inner] of Object.entries(value)) {
        const field = childOf(here, key);
        if (field === undefined && here.type === 'object' && !isOpen)
          errors.push(`${path}.${key}: field not declared in schema`);
        visit(field, inner, `${path}.${key}`);
      }
    }
  };
  const visitItems = (list: Schema, items: readonly Json[], path: string): void => {
    const isKeyed = list.listType === 'map' || list.listType === 'set';
    const seen = new Set<string>();
    for (const [index, item] of items.entries()) {
      if (list.listType === 'map' && item !== null && !isObject(item)) {
        const problem = 'associative list with keys may not have non-map elements';
        return void errors.push(`${path}: element ${index}: ${problem}`);
      }
      const element = isKeyed ? elementText(itemElement(list, item)) : `[${index}]`;
      if (seen.has(element)) errors.push(`${path}: duplicate entries for key ${element}`);
      seen.add(element);
      visit(list.item, item, path + element);
    }
  };
  visit(schema, config, '');
  return errors;
}

function typeProblem({ type }: Schema, value: Json): string | undefined {
  const expected = (name: string) => `expected ${name}, got &{${goPlain(value)}}`;
  switch (type) {
    case 'object':
    case 'map':
      return isObject(value) ? undefined : expected('map');
    case 'list':
      return Array.isArray(value) ? undefined : expected('list');
    case 'boolean':
      return typeof value === 'boolean' ? undefined : expected('boolean');
    case 'string':
    case 'bytes':
      return typeof value === 'string'
        ? undefined
        : `expected string, got &value.valueUnstructured{Value:${goSyntax(value)}}`;
    case 'integer':
    case 'number':
      return typeof value === 'number'
        ? undefined
        : `expected numeric (int or float), got ${goTypeName(value)}`;
    case 'quantity':
    case 'int-or-string':
      return typeof value === 'object' ? expected('any scalar') : undefined;
    default:
      return undefined;
  }
}

function goTypeName(value: Json): string {
  if (Array.isArray(value)) return '[]interface {}';
  if (isObject(value)) return 'map[string]interface {}';
  return typeof value === 'boolean' ? 'bool' : 'string';
}

/** Formats decoded JSON as `%#v` does. */
function goSyntax(value: Json | undefined): string {
  if (value === null || value === undefined) return 'interface {}(nil)';
  if (typeof value === 'string') return goQuote(value);
  if (typeof value === 'number') return goNumber(value);
  if (typeof value === 'boolean') return String(value);
  const parts = isObject(value)
    ? Object.keys(value)
        .toSorted()
        .map((key) => `${goQuote(key)}:${goSyntax(value[key])}`)
    : (value as readonly Json[]).map(goSyntax);
  return `${goTypeName(value)}{${parts.join(', ')}}`;
}
