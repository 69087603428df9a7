/** JSON as Go writes it: sorted keys, `<`, `>` and `&` escaped, and an indent of four spaces. */
import { compactJson, goJsonString, keysOf } from '../../../lib/go/json.ts';
import { digitsAt } from '../../../lib/long-integers.ts';
import { type Json, type JsonObject, isList } from '../../../lib/json.ts';

/** Formats indented JSON with sorted keys. */
export const prettyJson = (value: Json): string => indented(value, '', keysOf);

/** Formats indented JSON in the object's own field order, as Go marshals a struct. */
export const typedJson = (value: Json): string =>
  indented(value, '', (object) => Object.keys(object).filter((key) => object[key] !== undefined));

function indented(
  value: Json,
  outer: string,
  keys: (object: JsonObject) => readonly string[],
): string {
  if (value === null || typeof value !== 'object') return compactJson(value);
  const inner = `${outer}    `;
  const [open, close] = isList(value) ? ['[', ']'] : ['{', '}'];
  const parts = isList(value)
    ? value.map((item, i) => digitsAt(value, i) ?? indented(item, inner, keys))
    : keys(value).map(
        (key) =>
          `${goJsonString(key)}: ${digitsAt(value, key) ?? indented(value[key] ?? null, inner, keys)}`,
      );
  if (parts.length === 0) return open + close;
  return `${open}\n${parts.map((part) => inner + part).join(',\n')}\n${outer}${close}`;
}
