/**
 * Preserves integers of more than 53 bits, which Go keeps exactly and JavaScript rounds. The
 * containing map or list stores the exact digits under a symbol. Computations see an ordinary
 * number, and printers look up the digits here.
 */
import type { Json, JsonObject } from './json.ts';

const digitsKey = Symbol('digits');

interface Holder {
  [digitsKey]?: Map<string, bigint>;
}

/** Records the exact value of `holder[key]`. */
export function keepDigits(holder: object, key: string | number, exact: bigint): void {
  const all = ((holder as Holder)[digitsKey] ??= new Map());
  all.set(String(key), exact);
}

/** Returns the exact digits of `holder[key]`, or undefined if there are none or it has changed. */
export function digitsAt(holder: object, key: string | number): string | undefined {
  const exact = (holder as Holder)[digitsKey]?.get(String(key));
  return exact !== undefined && Number(exact) === (holder as JsonObject)[key]
    ? String(exact)
    : undefined;
}

/**
 * Strips the digits from data sent to another machine. Symbols do not cross threads, and results
 * must not depend on which thread a machine runs on.
 */
export const withoutDigits = (value: Json): Json =>
  hasDigits(value) ? (JSON.parse(JSON.stringify(value)) as Json) : value;

const hasDigits = (value: unknown): boolean =>
  typeof value === 'object' &&
  value !== null &&
  (digitsKey in value || Object.values(value).some(hasDigits));
