/**
 * Applies JSON merge patches (RFC 7386), and creates them as kubectl does for kinds without a
 * schema.
 */
import { isDeepEqual, isZero } from '../equal.ts';
import { type Json, type JsonObject, isObject } from '../../lib/json.ts';

/** Applies the patch. Untouched parts are shared with `current`. */
export function mergePatch(current: Json | undefined, patch: Json): Json {
  if (!isObject(patch)) return patch;
  const base: JsonObject = isObject(current) ? current : {};
  let result: Record<string, Json> | undefined;
  for (const key of Object.keys(patch)) {
    const value = patch[key];
    if (value === undefined) continue;
    const before = base[key];
    const after = value === null ? undefined : mergePatch(before, value);
    if (after === before && isObject(current)) continue;
    result ??= { ...base } as Record<string, Json>;
    if (after === undefined) delete result[key];
    else result[key] = after;
  }
  return result ?? base;
}

/** Returns the merge patch that turns `original` into `modified`. */
export function createMergePatch(original: JsonObject, modified: JsonObject): JsonObject {
  const patch: Record<string, Json> = {};
  for (const key of Object.keys(modified)) {
    const after = modified[key];
    const before = original[key];
    if (after === undefined || isDeepEqual(before, after)) continue;
    if (!isObject(before) || !isObject(after)) patch[key] = after;
    else patch[key] = createMergePatch(before, after);
  }
  for (const key of Object.keys(original)) {
    const isGone = !Object.hasOwn(modified, key) || modified[key] === undefined;
    if (original[key] !== undefined && isGone) patch[key] = null;
  }
  return patch;
}

/**
 * Returns the patch of `kubectl apply` for a kind without a schema: the changes from `current` to
 * `modified`, plus the deletions since `original`, the last applied configuration.
 */
export function createThreeWayMergePatch(
  original: JsonObject,
  modified: JsonObject,
  current: JsonObject,
): JsonObject {
  const patch = {};
  copyLeaves(createMergePatch(original, modified), patch, (leaf) => leaf === null);
  copyLeaves(createMergePatch(current, modified), patch, (leaf) => leaf !== null);
  return patch;
}

/** Copies the wanted leaves to the same paths in `target`. Lists and empty maps are leaves. */
function copyLeaves(
  source: JsonObject,
  target: Record<string, Json | undefined>,
  isWanted: (leaf: Json) => boolean,
): void {
  for (const [key, value] of Object.entries(source)) {
    if (isObject(value) && !isZero(value)) {
      const branch = { ...(target[key] as JsonObject | undefined) };
      copyLeaves(value, branch, isWanted);
      if (!isZero(branch)) target[key] = branch;
    } else if (value !== undefined && isWanted(value) && !Object.hasOwn(target, key))
      target[key] = value;
  }
}
