/** Go's formats for values in error messages: `%q`, `%v` and `%#v`. */
import type { Json, JsonObject } from '../json.ts';
import { keysOf } from './json.ts';

const short: Readonly<Record<string, string>> = {
  '\x07': '\\a',
  '\b': '\\b',
  '\f': '\\f',
  '\n': '\\n',
  '\r': '\\r',
  '\t': '\\t',
  '\v': '\\v',
  '\\': '\\\\',
  '"': '\\"',
};

// Fast path: strings that match need no escaping.
const plain = /^[ !#-[\]-~]*$/;

/** `%q`: a double-quoted Go string literal (strconv.Quote). */
export function goQuote(text: string): string {
  if (plain.test(text)) return `"${text}"`;
  let quoted = '"';
  for (const char of text) quoted += quoteChar(char);
  return `${quoted}"`;
}

function quoteChar(char: string): string {
  const known = short[char];
  if (known !== undefined) return known;
  const code = char.codePointAt(0) ?? 0;
  if (code < 0x20 || code === 0x7f) return `\\x${hex(code, 2)}`;
  if (code <= 0x7e || printable.test(char)) return char;
  return code > 0xffff ? `\\U${hex(code, 8)}` : `\\u${hex(code, 4)}`;
}

// The characters that unicode.IsPrint accepts: letters, marks, numbers, punctuation, symbols.
const printable = /^[\p{L}\p{M}\p{N}\p{P}\p{S}]$/u;

const hex = (code: number, digits: number): string => code.toString(16).padStart(digits, '0');

/** `%#v` of a `[]string`: `[]string{"a", "b"}`. */
export const goStrings = (values: readonly string[]): string =>
  `[]string{${values.map(goQuote).join(', ')}}`;

/** `%v` of decoded JSON: `map[a:1 b:[x y]]`, `<nil>`, keys in order. */
export function goPlain(value: Json | undefined): string {
  if (value === null || value === undefined) return '<nil>';
  if (typeof value === 'number') return goNumber(value);
  if (typeof value !== 'object') return String(value);
  if (Array.isArray(value)) return `[${value.map(goPlain).join(' ')}]`;
  const map = value as JsonObject;
  return `map[${keysOf(map)
    .map((key) => `${key}:${goPlain(map[key])}`)
    .join(' ')}]`;
}

/** `%v` of a float64 or an integer. */
export function goNumber(value: number): string {
  if (Number.isInteger(value) && Math.abs(value) < 1e21) return String(value);
  return String(value).replace(/e([+-])(\d)$/, 'e$10$2');
}

/** `%#v` of decoded JSON. */
export function goSyntax(value: Json | undefined): string {
  if (value === null || value === undefined) return 'interface {}(nil)';
  if (typeof value === 'string') return goQuote(value);
  if (typeof value !== 'object') return String(value);
  if (Array.isArray(value)) return `[]interface {}{${value.map(goSyntax).join(', ')}}`;
  const map = value as JsonObject;
  const fields = keysOf(map).map((key) => `${goQuote(key)}:${goSyntax(map[key])}`);
  return `map[string]interface {}{${fields.join(', ')}}`;
}

/** Converts RFC 3339 to the format of Go's `Time.String()`: `2025-01-01 00:00:00 +0000 UTC`. */
export const goTimeText = (time: string): string =>
  time.replace('T', ' ').replace('Z', ' +0000 UTC');

/** Text that is put into a message without quoting, such as the `%#v` of a struct. */
export interface GoText {
  readonly goText: string;
  /** Returns the same value as a release marshals it. Without this, it is a string. */
  readonly toJson?: (release: string) => Json;
}
export const goText = (text: string): GoText => ({ goText: text });

export type FieldErrorValue = Json | undefined | GoText;

/**
 * Formats a value as `field.Error` does: strings quoted, numbers and booleans plain, nil as
 * `"null"` (upstream treats it as a string). Lists of strings use Go syntax. Other structures use
 * JSON, because their Go types are unknown here.
 */
export function showValue(value: FieldErrorValue): string {
  if (value === null || value === undefined) return '"null"';
  if (typeof value === 'string') return goQuote(value);
  if (typeof value !== 'object') return String(value);
  if (isGoText(value)) return value.goText;
  if (Array.isArray(value) && value.every((item) => typeof item === 'string')) {
    return goStrings(value as readonly string[]);
  }
  return JSON.stringify(value);
}

export const isGoText = (value: FieldErrorValue & object): value is GoText =>
  typeof (value as JsonObject | GoText)['goText'] === 'string';
