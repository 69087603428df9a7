/** `--sort-by`. Follows kubectl pkg/cmd/get/sorter.go. */
import { parseQuantity, quantityProblem, compareQuantities } from '../../../api/quantity.ts';
import type { Json, JsonObject } from '../../../lib/json.ts';
import { cmdError } from '../errors.ts';
import { goSort } from '../go-sort.ts';
import { compileJsonPath, relaxedJsonPath } from './json-path.ts';
import { JsonPathError } from './json-path-parse.ts';

/** Sorts objects by the field at a JSONPath. */
export function sortObjects(objects: readonly JsonObject[], path: string): readonly JsonObject[] {
  const keys = keysOf(objects, path);
  const keyed = objects.map((object, i) => ({ object, key: keys[i] }));
  const isKnown = keyed.length === 0 || keyed.some(({ key }) => key !== undefined);
  if (!isKnown) {
    throw cmdError(
      `couldn't find any field with path ${JSON.stringify(relaxedJsonPath(path))} in the list of objects`,
    );
  }
  return goSort(keyed, (a, b) => isLess(a.key, b.key)).map(({ object }) => object);
}

/** A field's value, parsed once for all its comparisons. */
interface SortKey {
  readonly value: Json;
  readonly quantity: ReturnType<typeof parseQuantity> | undefined;
  /** The runs of digits and of other characters. */
  readonly chunks: readonly string[];
}

function keysOf(objects: readonly JsonObject[], path: string): (SortKey | undefined)[] {
  if (objects.length === 0) return [];
  try {
    const find = compileJsonPath(relaxedJsonPath(path), true);
    return objects.map((object) => keyOf(find(object)[0]?.[0]));
  } catch (error) {
    throw error instanceof JsonPathError ? cmdError(error.message) : error;
  }
}

function keyOf(value: Json | undefined): SortKey | undefined {
  if (value === undefined || value === null) return undefined;
  const text = String(value);
  const quantity = quantityProblem(text) === undefined ? parseQuantity(text) : undefined;
  return { value, quantity, chunks: text.match(/\d+|\D+/g) ?? [] };
}

/** An object without the field sorts first. */
function isLess(a: SortKey | undefined, b: SortKey | undefined): boolean {
  if (a === undefined) return true;
  return b !== undefined && compare(a, b) < 0;
}

function compare(a: SortKey, b: SortKey): number {
  if (typeof a.value === 'number' && typeof b.value === 'number') return a.value - b.value;
  return a.quantity !== undefined && b.quantity !== undefined
    ? compareQuantities(a.quantity, b.quantity)
    : naturalCompare(a.chunks, b.chunks);
}

/** Compares numbers within strings by value (fvbommel/sortorder): pod-2 sorts before pod-10. */
function naturalCompare(x: readonly string[], y: readonly string[]): number {
  for (let i = 0; i < Math.min(x.length, y.length); i += 1) {
    const p = x[i] as string;
    const q = y[i] as string;
    if (p === q) continue;
    const areNumbers = /^\d/.test(p) && /^\d/.test(q);
    if (areNumbers && Number(p) !== Number(q)) return Number(p) - Number(q);
    return p < q ? -1 : 1;
  }
  return x.length - y.length;
}
