/** Operations on jq values: ordering, arithmetic, paths and errors. */
import { maxDepth } from '../../../lib/depth.ts';
import { checkWhole } from './limits.ts';
import {
  checkListLength,
  checkTextLength,
  checkLimit,
  StepBudget,
} from '../../../kernel/limits.ts';
import { isDeepEqual } from '../../../api/equal.ts';
import { type Json, type JsonObject, isObject, isList } from '../../../lib/json.ts';

const compareText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

/** A runtime error, which `error` throws and `try` catches. */
export class JqError extends Error {
  readonly value: Json;
  constructor(value: Json) {
    super(
      typeof value === 'string' ? value : `${JSON.stringify(checkWhole(value))} (not a string)`,
    );
    this.value = value;
  }
}

export type Step = string | number | { readonly from?: number; readonly to?: number };
export type Path = readonly Step[];

export const isTrue = (value: Json): boolean => value !== null && value !== false;

export const typeOf = (value: Json): string =>
  value === null ? 'null' : isList(value) ? 'array' : typeof value;

/** Describes a value for an error message. */
export function describeValue(value: Json): string {
  const text = JSON.stringify(checkWhole(value));
  return `${typeOf(value)} (${text.length > 11 ? `${text.slice(0, 10)}...` : text})`;
}

const ranks = ['null', 'false', 'true', 'number', 'string', 'array', 'object'];
const rankOf = (value: Json) =>
  ranks.indexOf(typeof value === 'boolean' ? String(value) : typeOf(value));

const maxComparisons = 25_000_000;

export const compare = (a: Json, b: Json): number =>
  compareAt(a, b, 0, new StepBudget(maxComparisons));

function compareAt(a: Json, b: Json, depth: number, budget: StepBudget): number {
  budget.spend();
  checkLimit(depth, maxDepth, 'levels of nesting');
  if (a === b) return 0;
  if (typeof a === 'number' && typeof b === 'number') return a - b;
  if (typeof a === 'string' && typeof b === 'string') return compareText(a, b);
  if (isList(a) && isList(b)) {
    for (let i = 0; i < Math.min(a.length, b.length); i++) {
      const order = compareAt(a[i] as Json, b[i] as Json, depth + 1, budget);
      if (order !== 0) return order;
    }
    return a.length - b.length;
  }
  if (isObject(a) && isObject(b)) {
    const [x, y] = [a, b].map((one) => Object.keys(one).toSorted(compareText)) as [
      string[],
      string[],
    ];
    return (
      compare(x, y) ||
      compareAt(
        x.map((key) => a[key] as Json),
        y.map((key) => b[key] as Json),
        depth + 1,
        budget,
      )
    );
  }
  return rankOf(a) - rankOf(b);
}

function add(a: Json, b: Json): Json {
  if (a === null) return b;
  if (b === null) return a;
  if (typeof a === 'number' && typeof b === 'number') return a + b;
  if (typeof a === 'string' && typeof b === 'string') return a + b;
  if (isList(a) && isList(b)) return a.concat(b);
  if (isObject(a) && isObject(b)) return { ...a, ...b };
  throw new JqError(`${describeValue(a)} and ${describeValue(b)} cannot be added`);
}

function merge(a: JsonObject, b: JsonObject): JsonObject {
  const result: Record<string, Json | undefined> = { ...a };
  for (const key in b) {
    const [old, next] = [a[key] ?? null, b[key] as Json];
    result[key] = isObject(old) && isObject(next) ? merge(old, next) : next;
  }
  return result as JsonObject;
}

const repeated = (text: string, times: number): string =>
  checkTextLength(text.length * times) === 0 ? '' : text.repeat(times);

const operations: Readonly<Record<string, (a: Json, b: Json) => Json | undefined>> = {
  '+': add,
  '-': (a, b) => {
    if (typeof a === 'number' && typeof b === 'number') return a - b;
    if (!isList(a) || !isList(b)) return undefined;
    const isPlain = (one: Json) => typeof one !== 'object';
    const plain = new Set<Json>(b.filter(isPlain));
    const others = b.filter((one) => !isPlain(one));
    checkLimit(a.length * others.length, maxComparisons, 'comparisons');
    return a.filter((one) => !plain.has(one) && !others.some((other) => isDeepEqual(one, other)));
  },
  '*': (a, b) => {
    if (typeof a === 'number' && typeof b === 'number') return a * b;
    if (typeof a === 'string' && typeof b === 'number')
      return b <= 0 ? null : repeated(a, Math.max(1, b));
    return isObject(a) && isObject(b) ? merge(a, checkWhole(b) as JsonObject) : undefined;
  },
  '/': (a, b) => {
    if (typeof a === 'string' && typeof b === 'string') return a === '' ? [] : a.split(b);
    if (typeof a !== 'number' || typeof b !== 'number') return undefined;
    if (b === 0)
      throw new JqError(
        `${describeValue(a)} and ${describeValue(b)} cannot be divided because the divisor is zero`,
      );
    return a / b;
  },
  '%': (a, b) => {
    if (typeof a !== 'number' || typeof b !== 'number') return undefined;
    if (Math.trunc(b) === 0)
      throw new JqError(
        `${describeValue(a)} and ${describeValue(b)} cannot be divided because the divisor is zero`,
      );
    return Math.trunc(a) % Math.abs(Math.trunc(b));
  },
  '==': (a, b) => compare(a, b) === 0,
  '!=': (a, b) => compare(a, b) !== 0,
  '<': (a, b) => compare(a, b) < 0,
  '<=': (a, b) => compare(a, b) <= 0,
  '>': (a, b) => compare(a, b) > 0,
  '>=': (a, b) => compare(a, b) >= 0,
};
const participles: Readonly<Record<string, string>> = { '-': 'subtracted', '*': 'multiplied' };

export function calculate(operator: string, a: Json, b: Json): Json {
  const result = operations[operator]?.(a, b);
  if (result !== undefined) return result;
  throw new JqError(
    `${describeValue(a)} and ${describeValue(b)} cannot be ${participles[operator] ?? 'divided'}`,
  );
}

const bounds = (length: number, { from = 0, to = length }: { from?: number; to?: number }) =>
  [from, to].map((at) => Math.min(Math.max(at < 0 ? length + at : at, 0), length)) as [
    number,
    number,
  ];

/** `.[key]`. */
export function child(value: Json, step: Step): Json {
  if (typeof step === 'object') {
    if (value === null) return null;
    if (!isList(value) && typeof value !== 'string')
      throw new JqError(`Cannot index ${typeOf(value)} with object`);
    const [from, to] = bounds(value.length, step);
    return value.slice(from, Math.max(from, to));
  }
  if (value === null) return null;
  if (isObject(value) && typeof step === 'string') return value[step] ?? null;
  if (isList(value) && typeof step === 'number') {
    return value[Math.floor(step) < 0 ? value.length + Math.floor(step) : Math.floor(step)] ?? null;
  }
  const key = typeof step === 'string' ? `string "${step}"` : typeOf(step);
  throw new JqError(`Cannot index ${typeOf(value)} with ${key}`);
}

export const getPath = (value: Json, path: Path): Json =>
  path.reduce<Json>((now, step) => child(now, step), value);

/** The arrays and objects that an assignment has already copied, and so may change in place. */
export type MutableCopies = WeakSet<object>;

/** Returns the value with `next` at a path. Missing parents are created. */
export function setPath(
  value: Json,
  path: Path,
  next: Json,
  own: MutableCopies = new WeakSet(),
): Json {
  checkLimit(path.length, maxDepth, 'levels of nesting');
  const [step, ...rest] = path;
  if (step === undefined) return next;
  const inner = setPath(child(value, step), rest, next, own);
  if (typeof step === 'string') {
    const object = copied(value, own, () => ({ ...(value as JsonObject | null) }));
    Object.defineProperty(object, step, {
      value: inner,
      configurable: true,
      enumerable: true,
      writable: true,
    });
    return object as Json;
  }
  const list = copied(value, own, () => [...((value as readonly Json[] | null) ?? [])]) as Json[];
  if (typeof step === 'object') {
    const [from, to] = bounds(list.length, step);
    list.splice(from, Math.max(0, to - from), ...(inner as readonly Json[]));
    return list;
  }
  const at = step < 0 ? list.length + step : step;
  if (at < 0) throw new JqError('Out of bounds negative array index');
  checkListLength(at);
  while (list.length < at) list.push(null);
  list[at] = inner;
  return list;
}

function copied(value: Json, own: MutableCopies, copy: () => object): object {
  if (value !== null && typeof value === 'object' && own.has(value)) return value;
  const made = copy();
  own.add(made);
  return made;
}

/** `+`, which appends to a list in place once that has been copied. */
export function addInPlace(a: Json, b: Json, own: MutableCopies): Json {
  if (!isList(a) || !isList(b)) return add(a, b);
  checkListLength(a.length + b.length);
  const list = copied(a, own, () => [...a]) as Json[];
  for (const item of b) list.push(item);
  return list;
}

export function deletePaths(value: Json, paths: readonly Path[]): Json {
  const latest = paths.toSorted((a, b) => -compare(a as unknown as Json, b as unknown as Json));
  const own: MutableCopies = new WeakSet();
  return latest.reduce<Json>((now, path) => deletePath(now, path, own), value);
}

function deletePath(value: Json, path: Path, own: MutableCopies): Json {
  const [step, ...rest] = path;
  if (step === undefined || value === null) return null;
  if (rest.length > 0) {
    const inner = child(value, step);
    return inner === null ? value : setPath(value, [step], deletePath(inner, rest, own), own);
  }
  if (isObject(value) && typeof step === 'string') {
    const object = copied(value, own, () => ({ ...value }));
    Reflect.deleteProperty(object, step);
    return object as Json;
  }
  if (!isList(value) || typeof step === 'string')
    throw new JqError(
      `Cannot delete field at ${typeof step === 'string' ? 'object' : 'array'} index of ${typeOf(value)}`,
    );
  const [from, to] =
    typeof step === 'object'
      ? bounds(value.length, step)
      : [step < 0 ? value.length + step : step, (step < 0 ? value.length + step : step) + 1];
  const list = copied(value, own, () => [...value]) as Json[];
  const first = Math.max(0, Math.ceil(from));
  list.splice(first, Math.max(0, Math.ceil(to) - first));
  return list;
}
