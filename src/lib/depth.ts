import type { Json } from './json.ts';

/**
 * The maximum nesting of external data. Real objects stay far below it, and recursion can handle
 * it.
 */
export const maxDepth = 1_000;

/** Whether data is nested deeper than `levels`. That is also true for cyclic data. */
export function isTooDeep(value: Json, levels = maxDepth): boolean {
  if (typeof value !== 'object' || value === null) return false;
  if (levels === 0) return true;
  const inner = Array.isArray(value) ? value : Object.values(value);
  return inner.some((each: Json) => isTooDeep(each, levels - 1));
}
