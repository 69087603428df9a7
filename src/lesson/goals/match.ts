/** Matches objects against a partial object, and lists the differences. */
import type { ApiObject } from '../../api/object.ts';
import { type Json, type JsonObject, isObject } from '../../lib/json.ts';
import type { PartialObject } from '../lesson.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import { requiresVariables, withResolvedVariables } from './container-variables.ts';
import { isSameImageOrQuantity, meaningAt, type TextComparison } from './meaning.ts';
import { namespace } from './resources.ts';

/** A field with an unexpected value. */
export interface Difference {
  /** `status.readyReplicas`, `spec.containers[0].image` */
  readonly field: string;
  readonly actual: Json | undefined;
  readonly want: Json;
}

/**
 * Whether the object is outside `default`, in a namespace that the partial object does not name.
 */
function isInOtherNamespace(part: PartialObject, { metadata }: ApiObject): boolean {
  if (metadata.namespace === undefined || metadata.namespace === namespace) return false;
  const asked = part['metadata'] as JsonObject | undefined;
  return asked?.['namespace'] !== metadata.namespace;
}

/**
 * Whether an object has everything in a partial object.
 * @param cluster the object's cluster. With it, paths, schedules and variables are compared by meaning.
 */
export function matches(part: PartialObject, object: ApiObject, cluster?: ClusterState): boolean {
  if (isInOtherNamespace(part, object)) return false;
  return readingsOf(part, object, cluster).some((each) =>
    contains(comparisonFor(cluster), each, part as Json),
  );
}

/** Returns the fields in which an object differs, in the order of the partial object. */
export function differencesOf(
  part: PartialObject,
  object: ApiObject,
  cluster?: ClusterState,
): readonly Difference[] {
  const found: Difference[] = [];
  compare(
    comparisonFor(cluster),
    readingsOf(part, object, cluster).at(-1),
    part as Json,
    '',
    found,
  );
  return found;
}

const comparisonFor = (cluster: ClusterState | undefined): TextComparison =>
  cluster ? meaningAt(cluster.startRevision) : isSameImageOrQuantity;

/** Returns an object as it is written and, if that matters, with its variables resolved. */
const readingsOf = (part: PartialObject, object: ApiObject, cluster?: ClusterState): Json[] => [
  object as unknown as Json,
  ...(cluster && requiresVariables(part) ? [withResolvedVariables(object, cluster)] : []),
];

/** Returns the object with the fewest differences. If `part` has a name, only that name counts. */
export function findClosest(
  part: PartialObject,
  objects: Iterable<ApiObject>,
  cluster?: ClusterState,
): { readonly object: ApiObject; readonly differences: readonly Difference[] } | undefined {
  const asked = part['metadata'] as JsonObject | undefined;
  let nearest: ReturnType<typeof findClosest>;
  for (const object of objects) {
    if (isInOtherNamespace(part, object)) continue;
    if (asked?.['name'] !== undefined && asked['name'] !== object.metadata.name) continue;
    const differences = differencesOf(part, object, cluster);
    const least = nearest?.differences.length ?? Infinity;
    const isNearer =
      differences.length < least ||
      (differences.length === least &&
        object.metadata.name < (nearest?.object.metadata.name ?? ''));
    if (isNearer) nearest = { object, differences };
  }
  return nearest;
}

/**
 * Whether `found` contains `wanted`. Lists match in any order; `[]` matches only an empty list.
 * @param key the name of the field that has these values, and `parent` that of the field around it.
 */
function contains(
  isSame: TextComparison,
  found: Json | undefined,
  wanted: Json | undefined,
  key = '',
  parent = '',
): boolean {
  if (Array.isArray(wanted)) {
    const items = (Array.isArray(found) ? found : []) as readonly Json[];
    if (wanted.length === 0) return items.length === 0;
    return (wanted as readonly Json[]).every((one) =>
      items.some((item) => contains(isSame, item, one)),
    );
  }
  if (typeof wanted === 'object' && wanted !== null) {
    const fields = wanted as JsonObject;
    const object = (found ?? {}) as JsonObject;
    return (
      typeof object === 'object' &&
      Object.keys(fields).every((inner) =>
        contains(isSame, object[inner], fields[inner], inner, key),
      )
    );
  }
  // Zero values are omitted from objects.
  if ((found ?? null) === wanted || (found === undefined && isZero(wanted))) return true;
  if (typeof found !== 'string' || typeof wanted !== 'string') return false;
  return isSame(found, wanted, key, parent);
}

function compare(
  isSame: TextComparison,
  found: Json | undefined,
  wanted: Json | undefined,
  field: string,
  differences: Difference[],
  key = '',
  parent = '',
): void {
  if (wanted === undefined || contains(isSame, found, wanted, key, parent)) return;
  if (Array.isArray(wanted) && Array.isArray(found) && wanted.length > 0) {
    for (const one of wanted as readonly Json[]) {
      compareItem(isSame, found as readonly Json[], one, field, differences);
    }
  } else if (isObject(wanted) && (found === undefined || isObject(found))) {
    for (const inner of Object.keys(wanted)) {
      const inside = field === '' ? inner : `${field}.${inner}`;
      compare(isSame, found?.[inner], wanted[inner], inside, differences, inner, key);
    }
  } else differences.push({ field, actual: found, want: wanted });
}

/** Compares `wanted` with the closest item of a list. */
function compareItem(
  isSame: TextComparison,
  items: readonly Json[],
  wanted: Json,
  field: string,
  differences: Difference[],
): void {
  let least: Difference[] = [{ field, actual: items as Json, want: wanted }];
  if (items.some((item) => contains(isSame, item, wanted))) return;
  for (const [i, item] of items.entries()) {
    const own: Difference[] = [];
    if (isObject(item) && isObject(wanted)) compare(isSame, item, wanted, `${field}[${i}]`, own);
    if (own.length > 0 && (i === 0 || own.length < least.length)) least = own;
  }
  differences.push(...least);
}

const isZero = (value: Json | undefined): boolean =>
  value === 0 || value === '' || value === false || value === null;
