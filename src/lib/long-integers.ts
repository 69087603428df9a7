/**
 * Whole numbers of more than 53 bits, which Go has exactly and JavaScript rounds. The map or list that
 * holds one keeps its digits under a symbol: whoever computes sees a number, whoever prints asks here.
 */
import type { Json, JsonObject } from './json.ts';

const kept = Symbol('digits');

interface Holder {
  [kept]?: Map<string, bigint>;
}

/** Notes the exact value of what `holder` has under a key. */
export function keepDigits(holder: object, key: string | number, exact: bigint): void {
  const all = ((holder as Holder)[kept] ??= new Map());
  all.set(String(key), exact);
}

/** Undefined for all that is no such number, or has been changed since. */
export function digitsAt(holder: object, key: string | number): string | undefined {
  const exact = (holder as Holder)[kept]?.get(String(key));
  return exact !== undefined && Number(exact) === (holder as JsonObject)[key]
    ? String(exact)
    : undefined;
}

/** For another machine: symbols do not pass between threads, and placement must change nothing. */
export const withoutDigits = (value: Json): Json =>
  hasDigits(value) ? (JSON.parse(JSON.stringify(value)) as Json) : value;

const hasDigits = (value: unknown): boolean =>
  typeof value === 'object' &&
  value !== null &&
  (kept in value || Object.values(value).some(hasDigits));
