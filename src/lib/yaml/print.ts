/**
 * YAML as kubectl prints it: keys in go-yaml's natural order, lists not indented, long lines
 * folded after 80 columns, `|` blocks, quotes where a plain text would be read as something else.
 * The rules are those of go-yaml v2's emitterc.go and sorter.go.
 */
import { goNumber } from '../go/text.ts';
import type { Json, JsonObject } from '../json.ts';
import { digitsAt } from '../long-integers.ts';
import { namedEscapes } from './escapes.ts';

/**
 * Formats one document, ending with a newline.
 * @param foldAfter the column after which a long text continues on the next line.
 */
export function yamlText(value: Json, foldAfter = 80): string {
  const lines: string[] = [];
  if (hasMembers(value)) addMembers(lines, value, '', '', foldAfter);
  else lines.push(formatLeaf(value, '', '  ', foldAfter));
  return `${lines.join('\n')}\n`;
}

const isDefined = (value: unknown): boolean => value !== undefined;
const hasMembers = (value: Json): value is JsonObject | readonly Json[] =>
  typeof value === 'object' &&
  value !== null &&
  (Array.isArray(value) ? value.length > 0 : Object.values(value).some(isDefined));

/**
 * Appends the lines of a list or a map.
 * @param firstIndent replaces `indent` on the first line, where it has the dashes of outer lists.
 */
function addMembers(
  lines: string[],
  holder: JsonObject | readonly Json[],
  firstIndent: string,
  indent: string,
  foldAfter: number,
): void {
  const deeper = `${indent}  `;
  let start = firstIndent;
  for (const key of Array.isArray(holder) ? holder.keys() : naturalKeys(holder as JsonObject)) {
    const value = (holder as JsonObject)[key] as Json;
    const label = typeof key === 'number' ? `${start}-` : `${start}${quote(key, styleOf(key))}:`;
    const digits = typeof value === 'number' ? digitsAt(holder, key) : undefined;
    if (digits !== undefined) lines.push(`${label} ${digits}`);
    else if (!hasMembers(value)) lines.push(formatLeaf(value, `${label} `, deeper, foldAfter));
    else if (typeof key === 'number') addMembers(lines, value, `${label} `, deeper, foldAfter);
    else {
      const below = Array.isArray(value) ? indent : deeper;
      lines.push(label);
      addMembers(lines, value, below, below, foldAfter);
    }
    start = indent;
  }
}

/** Formats a scalar or an empty collection after `start`. Further lines get `indent`. */
function formatLeaf(value: Json, start: string, indent: string, foldAfter: number): string {
  if (typeof value === 'number') return start + goNumber(value);
  if (typeof value !== 'string') return start + JSON.stringify(value);
  const style = styleOf(value);
  if (style === 'literal') return start + formatLiteral(value, indent);
  const text = quote(value, style);
  if (start.length + text.length <= foldAfter) return start + text;
  // The offset in `text` that is in column 0 of the current line.
  let margin = -start.length;
  return (
    start +
    text.replaceAll(foldPoints[style], (space, offset: number) => {
      if (offset - margin <= foldAfter) return space;
      const lead = text[offset + 1] === ' ' ? `${indent}\\` : indent;
      margin = offset + 1 - lead.length;
      return `\n${lead}`;
    })
  );
}

type Style = 'plain' | 'single' | 'double' | 'literal';

/** The spaces at which a formatted scalar may continue on the next line. */
const foldPoints = {
  plain: /(?<! ) (?! )/g,
  single: /(?<! |^') (?! |'$)/g,
  double: /(?<! |^") (?!"$)/g,
};

const unprintable = /[^\n -~\xa0-\ud7ff\ue000-\ufefe\uff00-\ufffd\u{10000}-\u{10ffff}]/u;
const needsEscape = new RegExp(`[\\n"\\\\\\xa0\\u2028\\u2029]|${unprintable.source}`, 'gu');
const looksLikeSyntax = /^(?:---|\.\.\.|[\s#,[\]{}&*!|>'"%@`]|[?-](?!\S))|:(?!\S)|\s(?:#|$)/;
const escapeNames = new Map(Array.from(namedEscapes, ([name, char]) => [char, name]));

function styleOf(text: string): Style {
  if (unprintable.test(text)) return 'double';
  if (text.includes('\n')) return / (?:\n|$)/.test(text) ? 'double' : 'literal';
  if (resolvesToNonString(text)) return 'double';
  return looksLikeSyntax.test(text) ? 'single' : 'plain';
}

/** Formats a string on one line, where double quotes replace the literal style. */
function quote(text: string, style: Style): string {
  if (style === 'plain') return text;
  if (style === 'single') return `'${text.replaceAll("'", "''")}'`;
  return `"${text.replaceAll(needsEscape, escapeChar)}"`;
}

function escapeChar(char: string): string {
  const hex = char.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0');
  return `\\${escapeNames.get(char) ?? (hex.length === 2 ? 'x' : 'u') + hex}`;
}

function formatLiteral(text: string, indent: string): string {
  const lines = text.split('\n').map((line) => line && indent + line);
  const endsLine = text.endsWith('\n');
  if (endsLine) lines.pop();
  const chomping = !endsLine ? '-' : lines.at(-1) === '' ? '+' : '';
  return `|${/^[ \n]/.test(text) ? '2' : ''}${chomping}\n${lines.join('\n')}`;
}

const reservedWords = new Set([
  '',
  '~',
  'null',
  'Null',
  'NULL',
  'y',
  'Y',
  'yes',
  'Yes',
  'YES',
  'true',
  'True',
  'TRUE',
  'on',
  'On',
  'ON',
  'n',
  'N',
  'no',
  'No',
  'NO',
  'false',
  'False',
  'FALSE',
  'off',
  'Off',
  'OFF',
  '.nan',
  '.NaN',
  '.NAN',
  '.inf',
  '.Inf',
  '.INF',
  '+.inf',
  '+.Inf',
  '+.INF',
  '-.inf',
  '-.Inf',
  '-.INF',
  '<<',
]);
const yamlFloat = /^[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?$/;
const goInt = /^[-+]?(0[xX][0-9a-fA-F]+|0[oO]?[0-7]+|0[bB][01]+|0|[1-9][0-9]*)$/;
const base60 = /^[-+]?[0-9][0-9_]*(?::[0-5]?[0-9])+(?:\.[0-9_]*)?$/;
const timestamp =
  /^\d{4}-\d\d?-\d\d?(?:(?:[Tt]|\s+)\d\d?:\d\d?:\d\d?(?:\.\d+)?(?:[Zz]|\s*[-+]\d\d?(?::\d\d)?)?)?$/;

/** Whether YAML would parse the unquoted string as null, a boolean, a number or a timestamp. */
function resolvesToNonString(value: string): boolean {
  if (reservedWords.has(value)) return true;
  if (!/^[-+.0-9]/.test(value)) return false;
  const digits = value.replaceAll('_', '');
  return (
    goInt.test(digits) || yamlFloat.test(digits) || base60.test(value) || timestamp.test(value)
  );
}

/** Returns the keys in go-yaml's order: numbers by value, and letters after other characters. */
export function naturalKeys(map: JsonObject): readonly string[] {
  return Object.keys(map)
    .filter((key) => map[key] !== undefined)
    .sort(compareKeys);
}

function compareKeys(a: string, b: string): number {
  let at = 0;
  while (at < a.length && a[at] === b[at]) at += 1;
  // After a non-zero digit, a zero is no leading zero. A 1 in front of both keeps its weight.
  const lead = (a[at] === '0' || b[at] === '0') && /[1-9]0*$/.test(a.slice(0, at)) ? '1' : '';
  const x = rankAt(a, at, lead);
  const y = rankAt(b, at, lead);
  return (
    x.group - y.group ||
    x.value - y.value ||
    x.digits - y.digits ||
    a.charCodeAt(at) - b.charCodeAt(at)
  );
}

/** The sort criteria for the rest of a key, most significant first. */
interface Rank {
  readonly group: number;
  readonly value: number;
  readonly digits: number;
}
const endRank: Rank = { group: 0, value: 0, digits: 0 };
const letterRank: Rank = { group: 2, value: 0, digits: 0 };

function rankAt(key: string, at: number, lead: string): Rank {
  if (at === key.length) return endRank;
  if (/\p{L}/u.test(key.charAt(at))) return letterRank;
  const digits = key.slice(at).search(/\D|$/);
  return { group: 1, value: Number(lead + key.slice(at, at + digits)), digits };
}
