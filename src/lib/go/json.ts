/** Encodes JSON as Go does: keys sorted, `<`, `>` and `&` escaped. */
import type { Json, JsonObject } from '../json.ts';

const escapes: Readonly<Record<string, string>> = {
  '<': '\\u003c',
  '>': '\\u003e',
  '&': '\\u0026',
  '\u2028': '\\u2028',
  '\u2029': '\\u2029',
};

/** Encodes a string as a JSON literal. */
export const goJsonString = (text: string): string => orderedJson(text);

/** Encodes with the keys in their given order, as Go does for a struct. */
export const orderedJson = (value: Json, indent = ''): string =>
  JSON.stringify(value, null, indent).replace(
    /[<>&\u2028\u2029]/g,
    (char) => escapes[char] ?? char,
  );

export const keysOf = (object: JsonObject): readonly string[] =>
  Object.keys(object)
    .filter((key) => object[key] !== undefined)
    .sort();

/** Encodes on one line without spaces, the format of the last-applied annotation. */
export function compactJson(value: Json): string {
  if (typeof value === 'string') return goJsonString(value);
  if (value === null || typeof value !== 'object') return JSON.stringify(value);
  if (Array.isArray(value)) return `[${(value as Json[]).map(compactJson).join(',')}]`;
  const map = value as JsonObject;
  const fields = keysOf(map).map((key) => `${goJsonString(key)}:${compactJson(map[key] ?? null)}`);
  return `{${fields.join(',')}}`;
}

/** The name that encoding/json uses for a value's type in its error messages. */
export const jsonKind = (value: Json): string =>
  Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value;
