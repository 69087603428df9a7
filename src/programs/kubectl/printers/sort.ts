/**
 * `--sort-by`. The rules are those of kubectl pkg/cmd/get/sorter.go.
 *
 * Simplified (kubectl get): With `--sort-by` and in `kubectl events`, ties keep the server's
 * order, and so do objects without the field. The real kubectl may reorder them.
 */
import {
  parseQuantity,
  quantityProblem,
  compareQuantities,
  type Quantity,
} from '../../../api/quantity.ts';
import type { Json, JsonObject } from '../../../lib/json.ts';
import { cmdError } from '../errors.ts';
import { compileJsonPath, relaxedJsonPath } from './json-path.ts';
import { JsonPathError } from './json-path-parse.ts';

/** Sorts objects by the field at a JSONPath. Objects without the field come first. */
export function sortObjects(objects: readonly JsonObject[], path: string): readonly JsonObject[] {
  const keys = keysOf(objects, path);
  const present = keys.filter((key) => key !== undefined);
  if (objects.length > 0 && present.length === 0) {
    throw cmdError(
      `couldn't find any field with path ${JSON.stringify(relaxedJsonPath(path))} in the list of objects`,
    );
  }
  const lacking = objects.filter((_, i) => keys[i] === undefined);
  return [...lacking, ...sortKeys(present).map(({ object }) => object)];
}

/** A field's value, parsed once for all its comparisons. */
interface SortKey {
  readonly object: JsonObject;
  readonly value: Json;
  readonly quantity: Quantity | undefined;
  /** The runs of digits and of other characters. */
  readonly chunks: readonly string[];
}

function keysOf(objects: readonly JsonObject[], path: string): (SortKey | undefined)[] {
  if (objects.length === 0) return [];
  try {
    const find = compileJsonPath(relaxedJsonPath(path), true);
    return objects.map((object) => keyOf(object, find(object)[0]?.[0]));
  } catch (error) {
    throw error instanceof JsonPathError ? cmdError(error.message) : error;
  }
}

function keyOf(object: JsonObject, value: Json | undefined): SortKey | undefined {
  if (value === undefined || value === null) return undefined;
  const text = String(value);
  const quantity = quantityProblem(text) === undefined ? parseQuantity(text) : undefined;
  return { object, value, quantity, chunks: text.match(/\d+|\D+/g) ?? [] };
}

/**
 * Sorts numbers and quantities by size, and other values as text. One comparator for both would have
 * cycles (1Gi < 2x < 500Mi < 1Gi), and the result would depend on the JavaScript engine. So a mixed
 * list is sorted as text, and its quantities then fill their places in order of size.
 */
function sortKeys(keys: readonly SortKey[]): readonly SortKey[] {
  if (keys.every(({ value }) => typeof value === 'number'))
    return keys.toSorted((a, b) => Number(a.value) - Number(b.value));
  const bySize = keys.filter(hasQuantity).sort((a, b) => compareQuantities(a.quantity, b.quantity));
  if (bySize.length === keys.length) return bySize;
  let next = 0;
  return keys
    .toSorted((a, b) => naturalCompare(a.chunks, b.chunks))
    .map((key) => (hasQuantity(key) ? (bySize[next++] as SortKey) : key));
}

const hasQuantity = (key: SortKey): key is SortKey & { quantity: Quantity } =>
  key.quantity !== undefined;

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
