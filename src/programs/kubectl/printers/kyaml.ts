/** Writes KYAML: YAML with braces, brackets and quoted strings. Follows sigs.k8s.io/yaml/kyaml. */
import { compactJson, keysOf } from '../../../lib/go/json.ts';
import { type Json, isList } from '../../../lib/json.ts';
import { digitsAt } from '../../../lib/long-integers.ts';

/** Formats one document. With `isTyped`, objects keep their field order. */
export const kyamlText = (value: Json, isTyped = false): string =>
  `---\n${render(value, '', isTyped)}\n`;

/** The fields of generated objects that are maps in Go, so their keys are sorted. */
const mapFields = new Set(['annotations', 'data', 'hard', 'labels', 'matchLabels', 'selector']);

function render(value: Json, outer: string, isTyped: boolean): string {
  const inner = `${outer}  `;
  if (typeof value === 'string') return stringText(value, inner);
  if (value === null || typeof value !== 'object') return compactJson(value);
  const block = (lines: readonly string[]) =>
    lines.length === 0 ? '' : `\n${lines.map((line) => `${inner}${line},\n`).join('')}${outer}`;
  if (!isList(value)) {
    const keys = isTyped
      ? Object.keys(value).filter((key) => value[key] !== undefined)
      : keysOf(value);
    const fields = keys.map(
      (key) =>
        `${keyText(key)}: ${digitsAt(value, key) ?? render(value[key] ?? null, inner, isTyped && !mapFields.has(key))}`,
    );
    return `{${block(fields)}}`;
  }
  return value.every((item) => item !== null && typeof item === 'object')
    ? `[${value.map((item) => render(item, outer, isTyped)).join(', ')}]`
    : `[${block(value.map((item, i) => digitsAt(value, i) ?? render(item, inner, isTyped)))}]`;
}

/** Quotes a string. Each of several lines ends with a backslash, which YAML folds away. */
function stringText(text: string, indent: string): string {
  if (!text.includes('\n')) return `"${escapeText(text)}"`;
  const lines = (text.match(/[^\n]*\n|[^\n]+/g) ?? []).map(
    (line) => `${indent}${/^[ \t]/.test(line) ? '\\' : ' '}${escapeText(line)}\\\n`,
  );
  return `"\\\n${lines.join('')}${indent}"`;
}

/** Quotes a key only if it has special characters, or YAML could read it as another type. */
function keyText(key: string): string {
  const isPlain = /^[\p{L}\p{N}_./-]+$/u.test(key) && !/^[./-]|[./-]$/.test(key);
  const isAmbiguous =
    /^(null|true|false|yes|no|on|off|[tfyn]|inf|infinity|nan|\d{4}-\d\d?-\d\d?)$/i.test(key) ||
    (/\d/.test(key) && !Number.isNaN(Number(key.replaceAll('_', ''))));
  return isPlain && !isAmbiguous ? key : `"${escapeText(key).replaceAll('\t', '\\t')}"`;
}

/** The characters that have a short escape, and its letter at the same index. */
const shortEscapes = [
  '"\\\u0007\b\f\n\r\v\0\u001b\u0085\u00a0\u2028\u2029',
  '"\\abfnrv0eN_LP',
] as const;

const escapeText = (text: string): string =>
  text.replace(/["\\]|[^\p{L}\p{M}\p{N}\p{P}\p{S} \t]/gu, (char) => {
    const letter = shortEscapes[1][shortEscapes[0].indexOf(char)];
    if (letter !== undefined) return `\\${letter}`;
    const code = char.codePointAt(0) ?? 0;
    const [prefix, width] = code < 0x80 ? ['x', 2] : code < 0x10000 ? ['u', 4] : ['U', 8];
    return `\\${prefix}${code.toString(16).padStart(width, '0')}`;
  });
