/** The functions for YAML, JSON, TOML, base64, URLs and digests. */
import { bytesOf, textOf } from '../../../kernel/bytes.ts';
import { checkNesting } from '../../../kernel/limits.ts';
import { decodeBase64, encodeBase64 } from '../../../lib/formats/base64.ts';
import { parseJsonWithinDepth } from '../../../lib/depth.ts';
import { sha1 } from '../../../lib/hashes/digests.ts';
import { percentEncode } from '../../../lib/go-template/builtins.ts';
import { formatValue } from '../../../lib/go-template/format.ts';
import { fail, fn } from '../../../lib/go-template/function.ts';
import {
  type FunctionTable,
  type GoMap,
  type Value,
  integerOf,
  isMap,
  isNil,
  kindOf,
  sortedKeys,
  deeper,
} from '../../../lib/go-template/value.ts';
import { goJsonError } from '../../../lib/go/json-syntax.ts';
import { goJsonString, jsonKind, keysOf } from '../../../lib/go/json.ts';
import { goQuote } from '../../../lib/go/text.ts';
import { type Json, isList, isObject } from '../../../lib/json.ts';
import { digitsAt } from '../../../lib/long-integers.ts';
import { hexDigest } from '../../../lib/hashes/sha256.ts';
import { TomlError, parseToml } from '../../../lib/toml/parse.ts';
import { naturalKeys, yamlText } from '../../../lib/yaml/print.ts';
import { ChartError } from '../chart/chart.ts';
import { type Shape, unmarshalYaml } from '../chart/unmarshal.ts';
import { jsonOf } from '../values/values.ts';

export const toYaml = (value: Value): string =>
  String(integerOf(value) ?? yamlText(jsonOf(value)).replace(/\n$/, ''));

/** Writes YAML with indented lists, as go-yaml v3 does. */
function prettyYaml(value: Json): string {
  const indent = (text: string) => text.replace(/\n(?=.)/g, '\n  ');
  const isNested = (item: Json) =>
    typeof item === 'object' && item !== null && Object.keys(item).length > 0;
  const scalar = (item: Json) => yamlText(item, Infinity).replace(/\n$/, '');
  if (!isNested(value)) return scalar(value);
  if (isList(value))
    return value
      .map((item) => `- ${isNested(item) ? indent(prettyYaml(item)) : scalar(item)}`)
      .join('\n');
  const map = value as Record<string, Json>;
  return naturalKeys(map)
    .map((key) => [scalar(key), map[key] ?? null] as const)
    .map(
      ([key, item]) =>
        `${key}:${isNested(item) ? indent(`\n${prettyYaml(item)}`) : ` ${scalar(item)}`}`,
    )
    .join('\n');
}

/** @param line the line break and indentation before an item of `value`, or '' for one line. */
function jsonText(value: Json, quote: (text: string) => string, line = ''): string {
  if (typeof value === 'string') return quote(value);
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const inner = line && `${line}  `;
  const item = (key: string) =>
    digitsAt(value, key) ?? jsonText((value as Record<string, Json>)[key] ?? null, quote, inner);
  const items = isList(value)
    ? Object.keys(value).map(item)
    : keysOf(value).map((key) => `${quote(key)}:${line && ' '}${item(key)}`);
  const body = items.length === 0 ? '' : `${inner}${items.join(`,${inner}`)}${line}`;
  return isList(value) ? `[${body}]` : `{${body}}`;
}

const toJson = (quote: (text: string) => string, line = '') =>
  fn('a', (value) => String(integerOf(value) ?? jsonText(jsonOf(value), quote, line)));

function parseJson(text: string): Json {
  try {
    return parseJsonWithinDepth(text);
  } catch (error) {
    throw error instanceof SyntaxError ? new ChartError(goJsonError(text)) : error;
  }
}

function parseJsonAs(text: string, isMapWanted: boolean): Json {
  const json = parseJson(text);
  if (json === null || (isMapWanted ? isObject(json) : isList(json))) return json;
  const type = isMapWanted ? 'map[string]interface {}' : '[]interface {}';
  throw new ChartError(`json: cannot unmarshal ${jsonKind(json)} into Go value of type ${type}`);
}

/** Helm's parsers never fail: they return the error as the key `Error`, or as the only item. */
const lenient = (isMapWanted: boolean, parse: (text: string) => Json) =>
  fn('s', (text) => {
    try {
      return (parse(text) ?? (isMapWanted ? {} : [])) as Value;
    } catch (error) {
      if (!(error instanceof ChartError)) throw error;
      return isMapWanted ? { Error: error.message } : [error.message];
    }
  });

const anyList: Shape = { type: '[]interface {}', items: 'any' };

const tomlKey = (key: string): string => (/^[\w-]+$/.test(key) ? key : JSON.stringify(key));

function tomlValue(value: Value, depth: number): string {
  const inner = (item: Value) => tomlValue(item, deeper(depth));
  if (Array.isArray(value)) return `[${value.map(inner).join(', ')}]`;
  if (isMap(value))
    return `{${sortedKeys(value)
      .map((key) => `${tomlKey(key)} = ${inner(value[key])}`)
      .join(', ')}}`;
  if (typeof value === 'number') return formatValue(value).replace(/^-?\d+$/, '$&.0');
  return String(integerOf(value) ?? JSON.stringify(jsonOf(value)));
}

/** Writes a table as BurntSushi/toml does: its values first, then its tables, indented. */
function tomlLines(table: GoMap, path: readonly string[]): string[] {
  const indent = '  '.repeat(path.length);
  const tablesOf = (value: Value) =>
    isMap(value) ? [value] : Array.isArray(value) && value.every(isMap) ? value : [];
  const keys = sortedKeys(table).filter((key) => !isNil(table[key]));
  const values = keys
    .filter((key) => tablesOf(table[key]).length === 0)
    .map((key) => `${indent}${tomlKey(key)} = ${tomlValue(table[key], deeper(path.length))}\n`);
  const tables = keys.flatMap((key) => {
    const below = [...path, tomlKey(key)];
    const isArray = Array.isArray(table[key]);
    const header = `${isArray || path.length === 0 ? '\n' : ''}${indent}${isArray ? `[[${below.join('.')}]]` : `[${below.join('.')}]`}\n`;
    checkNesting(below.length);
    return tablesOf(table[key]).flatMap((each) => [header, ...tomlLines(each, below)]);
  });
  return [...values, ...tables];
}

function fromToml(text: string): Value {
  const parsed = parseToml(text);
  if (parsed instanceof TomlError) return { Error: parsed.message };
  const withIntegers = (_: string, item: unknown) =>
    Number.isInteger(item) ? BigInt(item as number) : item;
  return JSON.parse(JSON.stringify(parsed.table), withIntegers) as Value;
}

const base32Letters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';

/** Regroups numbers of `from` bits into numbers of `to` bits. The last is filled with zeros. */
const regroup = (numbers: readonly number[], from: number, to: number): number[] =>
  (
    numbers
      .map((each) => each.toString(2).padStart(from, '0'))
      .join('')
      .match(new RegExp(`.{1,${to}}`, 'g')) ?? []
  ).map((bits) => parseInt(bits.padEnd(to, '0'), 2));

function encodeBase32(text: string): string {
  const letters = regroup([...bytesOf(text)], 8, 5)
    .map((index) => base32Letters[index])
    .join('');
  return letters.padEnd(Math.ceil(letters.length / 8) * 8, '=');
}

function decodeBase32(text: string): string {
  const problem = encodingProblem(text, /[^A-Z2-7=]/, 8);
  if (problem !== undefined) return `illegal base32 data at input byte ${problem}`;
  const indexes = [...text.replaceAll('=', '')].map((letter) => base32Letters.indexOf(letter));
  return textOf(
    Uint8Array.from(regroup(indexes, 5, 8).slice(0, Math.floor((indexes.length * 5) / 8))),
  );
}

/** Returns the position of the first foreign character, or of an incomplete last group. */
function encodingProblem(text: string, foreign: RegExp, group: number): number | undefined {
  const at = text.search(foreign);
  if (at >= 0) return at;
  return text.length % group === 0 ? undefined : text.length - (text.length % group);
}

function decodeBase64OrProblem(wrapped: string): string {
  const text = wrapped.replace(/[\r\n]/g, '');
  const problem = encodingProblem(text, /[^A-Za-z\d+/=]/, 4);
  return (
    (problem === undefined ? decodeBase64(text) : undefined) ??
    `illegal base64 data at input byte ${problem ?? text.indexOf('=')}`
  );
}

function adler32(text: string): string {
  let [a, b] = [1, 0];
  for (const byte of bytesOf(text)) {
    a = (a + byte) % 65521;
    b = (b + a) % 65521;
  }
  return String(b * 65536 + a);
}

function parseUrl(text: string): GoMap {
  const pattern =
    /^(?:([a-z][a-z\d+.-]*):)?(?:\/\/(?:([^/?#]*)@)?([^/?#]*))?([^?#]*)(?:\?([^#]*))?(?:#([^]*))?$/i;
  const [, scheme = '', userinfo = '', host = '', rest = '', query = '', fragment = ''] =
    pattern.exec(text) ?? [];
  const problem = urlProblem(host, rest);
  if (problem !== undefined) fail(`unable to parse url: parse ${goQuote(text)}: ${problem}`);
  const isOpaque = scheme !== '' && rest !== '' && !rest.startsWith('/');
  const [opaque, path] = isOpaque ? [rest, ''] : ['', rest];
  const hostname = host.replace(/:\d*$/, '').replace(/^\[(.*)\]$/, '$1');
  return {
    scheme: scheme.toLowerCase(),
    userinfo,
    host,
    hostname,
    path: unescapeUrl(path),
    opaque,
    query,
    fragment: unescapeUrl(fragment),
  };
}

function urlProblem(host: string, path: string): string | undefined {
  const [port = ''] = /:[^:\]]*$/.exec(host) ?? [];
  if (/[^:\d]/.test(port)) return `invalid port ${goQuote(port)} after host`;
  const [char] = /[ \\^`{|}]/.exec(host) ?? [];
  if (char !== undefined) return `invalid character ${goQuote(char)} in host name`;
  const [escape] = /%(?![\da-f]{2}).{0,2}/i.exec(path) ?? [];
  return escape && `invalid URL escape ${goQuote(escape)}`;
}

const unescapeUrl = (text: string): string =>
  text.replace(/(?:%[\da-f]{2})+/gi, (run) =>
    textOf(Uint8Array.from(run.slice(1).split('%'), (hex) => parseInt(hex, 16))),
  );

function joinUrl(parts: GoMap): string {
  const part = (key: string, before = '', after = '') => {
    const value = parts[key] ?? '';
    if (typeof value !== 'string')
      return fail(`unable to parse ${key} key, must be of type string, but ${kindOf(value)} found`);
    return value && `${before}${value}${after}`;
  };
  const authority = part('userinfo', '', '@') + part('host');
  const path = part('path').replace(/[^\w$&+,./:;=@~-]/gu, percentEncode);
  const fragment = part('fragment').replace(/[^\w$&+,./:;=?@~!()*-]/gu, percentEncode);
  const slash = authority !== '' && /^[^/]/.test(path) ? '/' : '';
  const address = `${authority !== '' || (part('scheme') && path) ? '//' : ''}${authority}${slash}${path}`;
  return `${part('scheme', '', ':')}${part('opaque') || address}${part('query', '?')}${fragment && `#${fragment}`}`;
}

export const encodingFunctions: FunctionTable = {
  toYaml: fn('a', toYaml),
  toYamlPretty: fn('a', (value) => prettyYaml(jsonOf(value))),
  fromYaml: lenient(true, (text) => unmarshalYaml(text, 'map')),
  fromYamlArray: lenient(false, (text) => unmarshalYaml(text, anyList)),
  toJson: toJson(goJsonString),
  toPrettyJson: toJson(goJsonString, '\n'),
  toRawJson: toJson((text) => JSON.stringify(text)),
  fromJson: lenient(true, (text) => parseJsonAs(text, true)),
  fromJsonArray: lenient(false, (text) => parseJsonAs(text, false)),
  mustFromJson: fn('s', (text) => {
    try {
      return parseJson(text) as Value;
    } catch (error) {
      if (error instanceof ChartError) fail(error.message);
      throw error;
    }
  }),
  toToml: fn('a', (value) =>
    isMap(value) ? tomlLines(value, []).join('').replace(/^\n/, '') : tomlValue(value, 0),
  ),
  fromToml: fn('s', fromToml),
  b64enc: fn('s', encodeBase64),
  b64dec: fn('s', decodeBase64OrProblem),
  b32enc: fn('s', encodeBase32),
  b32dec: fn('s', decodeBase32),
  sha1sum: fn('s', (text) => sha1(bytesOf(text))),
  sha256sum: fn('s', (text) => hexDigest(bytesOf(text))),
  adler32sum: fn('s', adler32),
  urlParse: fn('s', parseUrl),
  urlJoin: fn('m', joinUrl),
};
