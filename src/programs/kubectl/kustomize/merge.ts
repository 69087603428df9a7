/**
 * kustomize's strategic merge. In lists with merge keys the patch's items come first, which differs
 * from the API server. Null and `$patch: delete` remove a value. Follows kustomize
 * kyaml/yaml/merge2 and kyaml/yaml/walk.
 */
import { type Json, type JsonObject, isList } from '../../../lib/json.ts';
import { type Schema, childOf } from '../../../api/schema.ts';
import { cmdError } from '../errors.ts';
import { yamlText } from '../../../lib/yaml/print.ts';

type List = readonly Json[];
const directiveKey = '$patch';

/** Returns the patched value, or undefined if the patch deletes it. */
export function mergeInto(
  value: Json | undefined,
  patch: Json | undefined,
  schema: Schema | undefined,
): Json | undefined {
  if (patch === undefined) return value;
  if (patch === null) return undefined;
  const isNew = value === undefined || value === null;
  if (!isNew && shapeOf(value) !== shapeOf(patch)) {
    throw cmdError(
      `wrong node kind: expected ${shapeOf(value)} but got ${shapeOf(patch)}: ` +
        `node contents:\n${yamlText(patch)}`,
    );
  }
  if (isList(patch)) return mergeList(isNew ? undefined : (value as List), patch, schema);
  if (typeof patch !== 'object') return patch;
  return mergeMap(isNew ? undefined : (value as JsonObject), patch, schema);
}

function shapeOf(value: Json): string {
  if (isList(value)) return 'SequenceNode';
  return value !== null && typeof value === 'object' ? 'MappingNode' : 'ScalarNode';
}

function mergeMap(
  value: JsonObject | undefined,
  patch: JsonObject,
  schema: Schema | undefined,
): JsonObject | undefined {
  const { [directiveKey]: directive, ...rest } = patch;
  if (directive === 'delete') return undefined;
  check(directive);
  const merged = (directive === 'replace' ? {} : { ...value }) as Record<string, Json>;
  for (const key of Object.keys(rest)) {
    const after = mergeInto(merged[key], rest[key], childOf(schema, key));
    if (after === undefined) delete merged[key];
    else merged[key] = after;
  }
  return merged;
}

function check(directive: Json | undefined): void {
  if (directive === undefined || directive === 'replace' || directive === 'merge') return;
  throw cmdError(`unknown patch strategy '${String(directive)}'`);
}

function mergeList(
  value: List | undefined,
  patch: List,
  schema: Schema | undefined,
): List | undefined {
  if (schema?.strategy !== 'merge') return patch;
  const directive = patch.map(directiveOf).find((found) => found !== undefined);
  if (directive === 'delete') return undefined;
  check(directive);
  const items = patch.filter((item) => directiveOf(item) === undefined);
  const before = directive === 'replace' ? [] : (value ?? []);
  const keys = schema.listKeys ?? (schema.mergeKey === undefined ? [] : [schema.mergeKey]);
  if (keys.length === 0) return [...new Set([...items, ...before])];
  return mergeItems(before, items, { keys, item: schema.item });
}

/** Returns the directive if the item is a `$patch` for the whole list. */
function directiveOf(item: Json): string | undefined {
  if (item === null || typeof item !== 'object' || isList(item)) return undefined;
  return Object.keys(item).length === 1 ? (item[directiveKey] as string | undefined) : undefined;
}

interface ListMergeOptions {
  readonly keys: readonly string[];
  readonly item: Schema | undefined;
}

function mergeItems(before: List, patch: List, { keys, item }: ListMergeOptions): List {
  const maps = [...patch, ...before] as readonly JsonObject[];
  // Ignore merge keys that no item has, such as the protocol of ports.
  const used = keys.filter((key) => maps.some((one) => one[key] !== undefined));
  const isSame = (a: Json, b: Json): boolean => {
    const [left, right] = [a as JsonObject, b as JsonObject];
    const common = used.filter((key) => left[key] !== undefined && right[key] !== undefined);
    return common.length > 0 && common.every((key) => String(left[key]) === String(right[key]));
  };
  const rest = [...before];
  const first: Json[] = [];
  const placed = new Map<number, Json>();
  for (const change of patch) {
    const at = before.findIndex((one, i) => rest[i] !== undefined && isSame(one, change));
    const merged = mergeInto(before[at], change, item);
    if (at >= 0) delete rest[at];
    if (merged === undefined) continue;
    // With two merge keys, existing items keep their positions.
    if (at >= 0 && used.length > 1) placed.set(at, merged);
    else first.push(merged);
  }
  const kept = before.flatMap((_, i): List => {
    const one = placed.get(i) ?? rest[i];
    return one === undefined ? [] : [one];
  });
  return [...first, ...kept];
}
