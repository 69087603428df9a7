/** Sprig's functions for strings and paths. */
import { normalizePath } from '../../../host/index.ts';
import { byteLength } from '../../../kernel/bytes.ts';
import { checkTextLength } from '../../../kernel/limits.ts';
import { formatValue } from '../../../lib/go-template/format.ts';
import { fail, fn, sliceBytes } from '../../../lib/go-template/function.ts';
import {
  type FunctionTable,
  isNil,
  stringList,
  stringMap,
} from '../../../lib/go-template/value.ts';
import { goQuote } from '../../../lib/go/text.ts';
import { toText, toTexts } from './convert.ts';

function repeat(count: number, text: string): string {
  if (count < 0) fail('strings: negative Repeat count');
  checkTextLength(count * text.length);
  return text.repeat(count);
}

/** Joins texts. Checks the limit before it builds the result. */
export function join(parts: readonly string[], separator: string): string {
  checkTextLength(parts.reduce((sum, part) => sum + part.length + separator.length, 0));
  return parts.join(separator);
}

const split = (separator: string, text: string): string[] =>
  separator === '' ? [...text] : text.split(separator);

function indent(count: number, text: string): string {
  const pad = repeat(count, ' ');
  return pad + join(text.split('\n'), `\n${pad}`);
}

function trimAll(characters: string, text: string): string {
  const chars = [...text];
  const isKept = (char: string) => !characters.includes(char);
  return chars
    .slice(Math.max(chars.findIndex(isKept), 0), chars.findLastIndex(isKept) + 1)
    .join('');
}

function truncate(count: number, text: string): string {
  const length = byteLength(text);
  if (Math.abs(count) >= length) return text;
  return count < 0 ? sliceBytes(text, length + count) : sliceBytes(text, 0, count);
}

function splitIntoMap(separator: string, limit: number, text: string) {
  const parts = split(separator, text);
  if (limit >= 0 && parts.length > limit)
    parts.splice(
      Math.max(limit - 1, 0),
      Infinity,
      ...(limit === 0 ? [] : [parts.slice(limit - 1).join(separator)]),
    );
  return stringMap(Object.fromEntries(parts.map((part, i) => [`_${i}`, part])));
}

/** Shortens a text to `width` with `...`, so that the part at `left` stays visible. */
function abbreviate(left: number, width: number, text: string): string {
  if (text.length <= width || width < (left > 0 ? 7 : 4)) return text;
  const keepsHead = left <= 4 || text.length <= width + 1;
  const shown = keepsHead ? text : `...${text.slice(Math.min(left, text.length - width + 3))}`;
  return shown.length > width ? `${shown.slice(0, width - 3)}...` : shown;
}

/** Breaks lines at spaces. With `breaksWords`, also inside a word that is longer than a line. */
function wrap(
  text: string,
  { width, newline, breaksWords }: { width: number; newline: string; breaksWords: boolean },
): string {
  // From this index on, the rest fits in one line, and keeps all its spaces.
  const fitsFrom = text.length - width;
  if (fitsFrom <= 0) return text;
  const wholeWords = `[^ ].{0,${width - 1}}(?= )`;
  const longWord = breaksWords ? `[^ ]{1,${width}}` : '[^ ]+';
  const lines: string[] = [];
  let end = 0;
  for (const { 0: line, index } of text.matchAll(new RegExp(`${wholeWords}|${longWord}`, 'gs'))) {
    if (index >= fitsFrom) break;
    lines.push(line);
    end = index + line.length;
  }
  if (end < text.length) lines.push(text.slice(end).replace(/^ /, '').slice(-width));
  return join(lines, newline || '\n');
}

/** Turns `HTTPServer` and `http server` into `http_server`. */
const separateWords = (text: string, separator: string): string =>
  text
    .replace(
      /(?<=[\p{Ll}\d])(?=\p{Lu})|(?<=\p{Lu})(?=\p{Lu}\p{Ll})|[-_\s]|(?<=\p{L})(?=\d+\p{Ll})(?<!\d\p{Ll}+)/gu,
      separator,
    )
    .toLowerCase();

/** Joins words with a capital letter each. A run of capitals that starts a word is lowered. */
const camelCase = (text: string): string =>
  text.replace(
    /(?:(?<=^[-_\s]{0,9})|(?<=[^-_\s][-_\s]{0,9})[-_\s])(\p{Lu}+|[^-_\s])/gu,
    (_, [first = '', ...rest]: string) => first.toUpperCase() + rest.join('').toLowerCase(),
  );

const swapCase = (char: string): string =>
  char === char.toUpperCase() ? char.toLowerCase() : char.toUpperCase();

/** Like Go's path.Clean. */
export function cleanPath(path: string): string {
  if (path.startsWith('/')) return normalizePath(path);
  const parts: string[] = [];
  for (const part of path.split('/')) {
    if (part === '..' && parts.length > 0 && parts.at(-1) !== '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return parts.join('/') || '.';
}

/** Like Go's path.Base. */
export const baseOf = (path: string): string =>
  path.split('/').findLast((part) => part !== '') ?? (path === '' ? '.' : '/');

const pathFunctions: FunctionTable = {
  base: fn('s', baseOf),
  dir: fn('s', (path) => cleanPath(path.slice(0, path.lastIndexOf('/') + 1))),
  clean: fn('s', cleanPath),
  ext: fn('s', (path) => /\.[^./]*$/.exec(path)?.[0] ?? ''),
  isAbs: fn('s', (path) => path.startsWith('/')),
};

export const stringFunctions: FunctionTable = {
  ...pathFunctions,
  ...Object.fromEntries(
    Object.entries(pathFunctions).map(([name, each]) => [
      `os${name.charAt(0).toUpperCase()}${name.slice(1)}`,
      each,
    ]),
  ),
  hello: fn('', () => 'Hello!'),
  toString: fn('a', toText),
  toStrings: fn('a', (value) => stringList(toTexts(value))),
  quote: fn('a*', (values) => toTexts(values).map(goQuote).join(' ')),
  squote: fn('a*', (values) =>
    values.flatMap((value) => (isNil(value) ? [] : `'${formatValue(value)}'`)).join(' '),
  ),
  cat: fn('a*', (values) => join(values.filter((value) => !isNil(value)).map(formatValue), ' ')),
  indent: fn('is', indent),
  nindent: fn('is', (count, text) => `\n${indent(count, text)}`),
  repeat: fn('is', repeat),
  trim: fn('s', (text) => text.trim()),
  trimAll: fn('ss', trimAll),
  trimall: fn('ss', trimAll),
  trimPrefix: fn('ss', (prefix, text) =>
    text.startsWith(prefix) ? text.slice(prefix.length) : text,
  ),
  trimSuffix: fn('ss', (suffix, text) =>
    text.endsWith(suffix) ? text.slice(0, text.length - suffix.length) : text,
  ),
  nospace: fn('s', (text) => text.replace(/\s/g, '')),
  trunc: fn('is', truncate),
  substr: fn('iis', (from, to, text) =>
    from < 0
      ? sliceBytes(text, 0, to)
      : sliceBytes(text, from, to < 0 || to > byteLength(text) ? undefined : to),
  ),
  abbrev: fn('is', (width, text) => abbreviate(0, width, text)),
  abbrevboth: fn('iis', abbreviate),
  wrap: fn('is', (width, text) =>
    wrap(text, { width: Math.max(width, 1), newline: '', breaksWords: false }),
  ),
  wrapWith: fn('iss', (width, newline, text) =>
    wrap(text, { width: Math.max(width, 1), newline, breaksWords: true }),
  ),
  upper: fn('s', (text) => text.replace(/[^ß]+/g, (part) => part.toUpperCase())),
  lower: fn('s', (text) => text.toLowerCase()),
  title: fn('s', (text) => text.replace(/(?<![\p{L}\d_])\p{Ll}/gu, (char) => char.toUpperCase())),
  untitle: fn('s', (text) => text.replace(/(?<!\S)\S/gu, (char) => char.toLowerCase())),
  initials: fn('s', (text) => text.match(/(?<!\S)\S/gu)?.join('') ?? ''),
  swapcase: fn('s', (text) => text.replace(/\p{L}/gu, swapCase)),
  snakecase: fn('s', (text) => separateWords(text, '_')),
  kebabcase: fn('s', (text) => separateWords(text, '-')),
  camelcase: fn('s', camelCase),
  contains: fn('ss', (part, text) => text.includes(part)),
  hasPrefix: fn('ss', (prefix, text) => text.startsWith(prefix)),
  hasSuffix: fn('ss', (suffix, text) => text.endsWith(suffix)),
  replace: fn('sss', (old, next, text) =>
    join(old === '' ? ['', ...text, ''] : text.split(old), next),
  ),
  plural: fn('ssi', (one, many, count) => (count === 1 ? one : many)),
  join: fn('sa', (separator, list) => join(toTexts(list), separator)),
  splitList: fn('ss', (separator, text) => stringList(split(separator, text))),
  split: fn('ss', (separator, text) => splitIntoMap(separator, -1, text)),
  splitn: fn('sis', splitIntoMap),
};
