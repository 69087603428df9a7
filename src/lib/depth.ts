import { LimitError } from '../kernel/limits.ts';
import type { Json } from './json.ts';

/**
 * The maximum nesting of external data. Real objects stay far below it, and recursion can handle
 * it.
 */
export const maxDepth = 500;

/** Whether data is nested deeper than `levels`. That is also true for cyclic data. */
export function isTooDeep(value: Json, levels = maxDepth): boolean {
  if (typeof value !== 'object' || value === null) return false;
  if (levels === 0) return true;
  const inner = Array.isArray(value) ? value : Object.values(value);
  return inner.some((each: Json) => isTooDeep(each, levels - 1));
}

/** Returns data or a syntax tree. Throws a LimitError if it is nested deeper than `maxDepth`. */
export function checkDepth<Tree>(tree: Tree): Tree {
  if (isTooDeep(tree as Json)) throw new LimitError(maxDepth, 'levels of nesting');
  return tree;
}

/** Like `JSON.parse`, but also throws a SyntaxError for data deeper than `maxDepth`, as Go does. */
export function parseJsonWithinDepth(text: string): Json {
  const data = JSON.parse(text) as Json;
  if (isTooDeep(data)) throw new SyntaxError('exceeded max depth');
  return data;
}
