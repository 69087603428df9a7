/** jq's builtins that compute one value from values, keyed by `name/arity`. The first parameter is the input. */
import { checkWhole } from './limits.ts';
import { checkDepth } from '../../../lib/depth.ts';
import { checkListLength } from '../../../kernel/limits.ts';
import { type Json, type JsonObject, isObject, isList } from '../../../lib/json.ts';
import { isDeepEqual } from '../../../api/equal.ts';
import { formatTime, parseTime } from '../../../kernel/calendar.ts';
import { byteLength } from '../../../kernel/bytes.ts';
import { largest } from '../../../kernel/lists.ts';
import { formatDate } from '../date-format.ts';
import { valuesOf } from './members.ts';
import {
  type Path,
  JqError,
  calculate,
  child,
  compare,
  isTrue,
  deletePaths,
  setPath,
  describeValue,
  typeOf,
} from './values.ts';

type Function = (value: Json, ...args: readonly Json[]) => Json;

export function textOf(value: Json, problem: (value: Json) => string): string {
  if (typeof value !== 'string') throw new JqError(problem(value));
  return value;
}

const keysOf = (value: Json): readonly Json[] => {
  if (isList(value)) return value.map((_, index) => index);
  if (isObject(value)) return Object.keys(value);
  throw new JqError(`${describeValue(value)} has no keys`);
};

function length(value: Json): number {
  if (value === null) return 0;
  if (typeof value === 'boolean') throw new JqError(`${describeValue(value)} has no length`);
  if (typeof value === 'number') return Math.abs(value);
  return typeof value === 'string' ? [...value].length : keysOf(value).length;
}

function contains(a: Json, b: Json): boolean {
  if (typeof a === 'string' && typeof b === 'string') return a.includes(b);
  if (isList(a) && isList(b)) return b.every((one) => a.some((other) => contains(other, one)));
  if (isObject(a) && isObject(b)) {
    return Object.keys(b).every((key) => key in a && contains(a[key] as Json, b[key] as Json));
  }
  if (typeOf(a) === typeOf(b)) return isDeepEqual(a, b);
  throw new JqError(
    `${describeValue(a)} and ${describeValue(b)} cannot have their containment checked`,
  );
}

function toNumber(value: Json): Json {
  if (typeof value === 'number') return value;
  if (typeof value !== 'string')
    throw new JqError(`${describeValue(value)} cannot be parsed as a number`);
  if (!/^\s*[-+]?(\d+\.?\d*|\.\d+)([eE][-+]?\d+)?\s*$/.test(value)) {
    throw new JqError(`${describeValue(value)} cannot be parsed as a number`);
  }
  return Number(value);
}

function flatten(value: Json, depth: Json): Json {
  if (!isList(value)) throw new JqError(`Cannot iterate over ${describeValue(value)}`);
  return value.flatMap((one) =>
    isList(one) && (depth as number) > 0 ? (flatten(one, (depth as number) - 1) as Json[]) : [one],
  );
}

const trimmed =
  (edge: 'startsWith' | 'endsWith'): Function =>
  (value, part) => {
    if (typeof value !== 'string' || typeof part !== 'string' || !value[edge](part)) return value;
    return edge === 'startsWith'
      ? value.slice(part.length)
      : value.slice(0, value.length - part.length);
  };
const maths =
  (apply: (n: number) => number): Function =>
  (value) => {
    if (typeof value !== 'number') throw new JqError(`${describeValue(value)} number required`);
    return apply(value);
  };
const edges =
  (edge: 'startsWith' | 'endsWith'): Function =>
  (value, part) => {
    if (typeof value === 'string' && typeof part === 'string') return value[edge](part);
    throw new JqError(`${edge.toLowerCase()}() requires string inputs`);
  };

/** `add`. Copies each element once, rather than once for every element that follows. */
export function sum(value: Json): Json {
  const all = isObject(value) ? (Object.values(value) as readonly Json[]) : value;
  if (!isList(all)) throw new JqError(`Cannot iterate over ${describeValue(value)}`);
  if (all.length > 1 && all.every(isList)) return (all as readonly (readonly Json[])[]).flat();
  if (all.length > 1 && all.every(isObject)) return Object.assign({}, ...all) as Json;
  return all.reduce<Json>((total, one) => calculate('+', total, one), null);
}

function has(value: Json, key: Json): boolean {
  if (isObject(value) && typeof key === 'string') return value[key] !== undefined;
  if (isList(value) && typeof key === 'number') return key >= 0 && key < value.length;
  throw new JqError(
    `Cannot check whether ${typeOf(value)} has a ${typeof key === 'string' ? 'string' : typeOf(key)} key`,
  );
}

function indices(value: Json, part: Json): number[] {
  const places: number[] = [];
  if (isList(value))
    value.forEach((one, at) => {
      if (isDeepEqual(one, part)) places.push(at);
    });
  else
    for (
      let at = String(value).indexOf(String(part));
      at >= 0 && part !== '';
      at = String(value).indexOf(String(part), at + 1)
    )
      places.push(at);
  return places;
}

function fromDate(value: Json): number {
  const ms = parseTime(String(value));
  if (ms === undefined)
    throw new JqError(`date "${String(value)}" does not match format "%Y-%m-%dT%H:%M:%SZ"`);
  return Math.floor(ms / 1000);
}

const toDate: Function = (seconds) => formatTime((seconds as number) * 1000);

export const toText = (value: Json): string =>
  typeof value === 'string' ? value : JSON.stringify(checkWhole(value));

export const toEntries = (value: Json): readonly Json[] =>
  keysOf(value).map((key) => ({ key, value: child(value, key as string) }));

/** The fields that can hold an entry's key, and its value. Earlier ones take precedence. */
const keyFields = ['key', 'k', 'name', 'Name', 'Key'];
const valueFields = ['value', 'v', 'Value'];

export const fromEntries = (entries: Json): Json =>
  Object.fromEntries(
    valuesOf(entries).map((entry) => {
      const key = keyFields.map((field) => child(entry, field)).find((one) => one !== null) ?? null;
      const valueField = valueFields.find((field) => has(entry, field));
      return [toText(key), child(entry, valueField ?? 'value')];
    }),
  );

function join(value: Json, separator: Json): Json {
  const texts = valuesOf(value).map((one) => toText(one ?? ''));
  if (texts.length > 1 && typeof separator !== 'string') {
    throw new JqError(
      `${describeValue(texts[0] ?? null)} and ${describeValue(separator)} cannot be added`,
    );
  }
  return texts.join(String(separator));
}

export const functions: Readonly<Record<string, Function>> = {
  'add/0': sum,
  'not/0': (value) => !isTrue(value),
  'to_entries/0': toEntries,
  'from_entries/0': fromEntries,
  'join/1': join,
  'length/0': length,
  'utf8bytelength/0': (value) =>
    byteLength(textOf(value, (one) => `${describeValue(one)} only strings have UTF-8 byte length`)),
  'keys/0': (value) => keysOf(value).toSorted(compare),
  'keys_unsorted/0': (value) => keysOf(value),
  'has/1': has,
  'in/1': (key, value) => has(value, key),
  'inside/1': (part, value) => contains(value, checkWhole(part)),
  'contains/1': (value, part) => contains(value, checkWhole(part)),
  'type/0': typeOf,
  'tostring/0': toText,
  'tojson/0': (value) => JSON.stringify(checkWhole(value)),
  'fromjson/0': (value) => {
    try {
      return checkDepth(JSON.parse(String(value)) as Json);
    } catch (problem) {
      if (!(problem instanceof SyntaxError)) throw problem;
      throw new JqError(`${String(value)} (while parsing '${String(value)}')`);
    }
  },
  'tonumber/0': toNumber,
  'flatten/0': (value) => flatten(checkWhole(value), Infinity),
  'flatten/1': (value, depth) => flatten(checkWhole(value), depth),
  'reverse/0': (value) =>
    typeof value === 'string'
      ? [...value].toReversed().join('')
      : ((value as readonly Json[] | null) ?? []).toReversed(),
  'sort/0': (value) => {
    if (!isList(value))
      throw new JqError(`${describeValue(value)} cannot be sorted, as it is not an array`);
    return value.toSorted(compare);
  },
  'floor/0': maths(Math.floor),
  'ceil/0': maths(Math.ceil),
  'round/0': maths(Math.round),
  'fabs/0': maths(Math.abs),
  'abs/0': maths(Math.abs),
  'sqrt/0': maths(Math.sqrt),
  'pow/2': (_, base, power) => (base as number) ** (power as number),
  'startswith/1': edges('startsWith'),
  'endswith/1': edges('endsWith'),
  'ltrimstr/1': trimmed('startsWith'),
  'rtrimstr/1': trimmed('endsWith'),
  'trim/0': (value) => String(value).trim(),
  'ltrim/0': (value) => String(value).trimStart(),
  'rtrim/0': (value) => String(value).trimEnd(),
  'ascii_downcase/0': (value) =>
    textOf(value, () => 'ascii_downcase input must be a string').toLowerCase(),
  'ascii_upcase/0': (value) =>
    textOf(value, () => 'ascii_upcase input must be a string').toUpperCase(),
  'explode/0': (value) => {
    checkListLength(String(value).length);
    return [...String(value)].map((c) => c.codePointAt(0) ?? 0);
  },
  'implode/0': (value) =>
    (value as readonly number[]).map((code) => String.fromCodePoint(code)).join(''),
  'split/1': (value, separator) => {
    if (typeof value !== 'string' || typeof separator !== 'string')
      throw new JqError('split input and separator must be strings');
    return value === '' ? [] : value.split(separator);
  },
  'setpath/2': (value, path, next) => setPath(value, path as unknown as Path, next as Json),
  'delpaths/1': (value, paths) => deletePaths(value, paths as unknown as readonly Path[]),
  'to_array/0': (value) => (isList(value) ? value : [value]),
  'toarray/0': (value) => (isList(value) ? value : [value]),
  'transpose/0': (value) => {
    const rows = value as readonly (readonly Json[])[];
    const width = largest(
      rows.map((row) => row.length),
      0,
    );
    return Array.from({ length: width }, (_, at) => rows.map((row) => row[at] ?? null));
  },
  'indices/1': indices,
  'index/1': (value, part) => indices(value, part)[0] ?? null,
  'rindex/1': (value, part) => indices(value, part).at(-1) ?? null,
  'infinite/0': () => Number.MAX_VALUE,
  'isinfinite/0': (value) => Math.abs(value as number) === Infinity,
  'isnan/0': (value) => Number.isNaN(value),
  'fromdateiso8601/0': fromDate,
  'fromdate/0': fromDate,
  'todateiso8601/0': toDate,
  'todate/0': toDate,
  'date/0': toDate,
  'strftime/1': (value, format) =>
    format === '%Y-%m-%dT%H:%M:%SZ'
      ? formatTime((value as number) * 1000)
      : formatDate((value as number) * 1000, String(format)),
  'ascii/0': (value) => {
    if (typeof value !== 'number' || !(value >= 0 && value < 128))
      throw new JqError('ascii only takes integers in 0..127');
    return String.fromCharCode(value);
  },
  'tojson_sorted/0': (value) =>
    JSON.stringify(value, Object.keys((value ?? {}) as JsonObject).toSorted()),
};
