/** A Go value: JSON data together with its type in the Kubernetes structs. */
import type { Json, JsonObject } from '../../lib/json.ts';
import { type FieldsOf, fieldsOf as clientFieldsOf } from './structs.ts';

export type GoValue =
  | { readonly is: 'plain'; readonly type: string; readonly json: string | number | boolean }
  | { readonly is: 'quantity'; readonly type: string; readonly text: string }
  | { readonly is: 'struct'; readonly type: string; readonly fields: readonly NamedValue[] }
  | { readonly is: 'list'; readonly type: string; readonly items: readonly GoValue[] | undefined }
  | {
      readonly is: 'map';
      readonly type: string;
      readonly entries: readonly NamedValue[] | undefined;
    }
  | { readonly is: 'pointer'; readonly type: string; readonly to: GoValue | undefined };

export interface NamedValue {
  readonly name: string;
  readonly value: GoValue;
}

const mapTypes: Readonly<Record<string, string>> = { ResourceList: 'map[s]resource.Quantity' };

/**
 * Converts JSON to a Go value.
 * @param type a Go type in the notation of `structs.ts`.
 */
export function valueOf(
  type: string,
  json: Json | undefined,
  fieldsOf: FieldsOf = clientFieldsOf,
): GoValue {
  if (type.startsWith('*')) {
    const isNil = json === undefined || json === null;
    return { is: 'pointer', type, to: isNil ? undefined : valueOf(type.slice(1), json, fieldsOf) };
  }
  if (type.startsWith('[]')) {
    const element = type.slice(2);
    const items = Array.isArray(json)
      ? json.map((one) => valueOf(element, one, fieldsOf))
      : undefined;
    return { is: 'list', type, items };
  }
  const map = mapTypes[type] ?? type;
  if (map.startsWith('map[')) return mapOf(type, map.slice(map.indexOf(']') + 1), json);
  if (type === 'resource.Quantity') return { is: 'quantity', type, text: String(json ?? '0') };
  if (type === 'intstr.IntOrString') return intOrString(json);
  const fields = fieldsOf(type);
  if (fields === undefined) return plainOf(type, json);
  const object = (json ?? {}) as JsonObject;
  return {
    is: 'struct',
    type,
    fields: fields.map((field) => ({
      name: field.name,
      value: valueOf(field.type, field.isInline ? object : object[field.key], fieldsOf),
    })),
  };
}

function mapOf(type: string, element: string, json: Json | undefined): GoValue {
  if (json === undefined || json === null) return { is: 'map', type, entries: undefined };
  const object = json as JsonObject;
  const keys = Object.keys(object).sort();
  return {
    is: 'map',
    type,
    entries: keys.map((name) => ({ name, value: valueOf(element, object[name]) })),
  };
}

const numbers = new Set(['int', 'int32', 'int64', 'uint64', 'intstr.Type']);

function plainOf(type: string, json: Json | undefined): GoValue {
  const zero = type === 'bool' ? false : numbers.has(type) ? 0 : '';
  const isPlain = typeof json === 'string' || typeof json === 'number' || typeof json === 'boolean';
  return { is: 'plain', type, json: isPlain ? json : zero };
}

function intOrString(json: Json | undefined): GoValue {
  const isText = typeof json === 'string';
  const field = (name: string, type: string, value: Json) => ({
    name,
    value: plainOf(type, value),
  });
  return {
    is: 'struct',
    type: 'intstr.IntOrString',
    fields: [
      field('Type', 'intstr.Type', isText ? 1 : 0),
      field('IntVal', 'int32', isText ? 0 : (json ?? 0)),
      field('StrVal', 'string', isText ? json : ''),
    ],
  };
}

/**
 * Formats a type as Go does: `[]v1.Container`, `v1.ResourceList`, `map[string]string`.
 * @param home the package name to use for Kubernetes API types.
 */
export function typeName(type: string, home: string): string {
  if (type.startsWith('[]')) return `[]${typeName(type.slice(2), home)}`;
  if (type.startsWith('*')) return `*${typeName(type.slice(1), home)}`;
  const isForeign =
    type.includes('.') || type.startsWith('map[') || /^(u?int\d*|string|bool)$/.test(type);
  return isForeign ? type : `${home}.${type}`;
}
