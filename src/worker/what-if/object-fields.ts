/** Compares the fields that users set on objects: specs, data, labels and annotations. */
import type { ApiObject } from '../../api/object.ts';
import { isList, isObject, type Json } from '../../lib/json.ts';
import { yamlText } from '../../lib/yaml/print.ts';
import { isDerived } from '../../session/migration/saved-state.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import type { FieldDifference } from './comparison.ts';
import { nameOf } from '../../session/migration/recorded-object.ts';

/** Objects by kind and name, since their uids differ between branches. */
export type ObjectSnapshot = ReadonlyMap<string, ApiObject>;

/** Fields whose values are random or a time. Only their presence is compared. */
const generatedField =
  /(?:\.(?:clusterIPs?|timeAdded|claimRef|volumeName)|\/restartedAt|controller-uid)$/;
const bookkeepingAnnotation = /\/(?:last-applied-configuration|revision)$|\.template\.generation$/;
const maxValueLength = 400;

export function snapshotObjects(state: ClusterState): ObjectSnapshot {
  const snapshot = new Map<string, ApiObject>();
  for (const object of state.objects.values()) {
    if (isDerived(object)) continue;
    const cluster = state.clusterOf(object);
    snapshot.set(nameOf({ ...object, ...(cluster && { cluster }) }), object);
  }
  return snapshot;
}

export function diffObjects(before: ObjectSnapshot, after: ObjectSnapshot): FieldDifference[] {
  return [...new Set([...before.keys(), ...after.keys()])].sort().flatMap((object) => {
    const [one, other] = [before.get(object), after.get(object)];
    if (one === other) return [];
    const fields = diffValues('', one && comparedFields(one), other && comparedFields(other));
    return fields.map((field) => ({ object, ...field }));
  });
}

/** Whether two differences are in the same field, or one lies within the other. */
export function overlaps(one: FieldDifference, other: FieldDifference): boolean {
  const contains = (outer: string, inner: string): boolean =>
    outer === '' || `${inner}.`.startsWith(`${outer}.`) || inner.startsWith(`${outer}[`);
  return (
    one.object === other.object &&
    (contains(one.path, other.path) || contains(other.path, one.path))
  );
}

function comparedFields(object: ApiObject): Json {
  const { labels = {}, annotations = {} } = object.metadata;
  const kept = Object.entries(annotations).filter(([key]) => !bookkeepingAnnotation.test(key));
  const metadata = { labels, annotations: Object.fromEntries(kept) };
  const text = JSON.stringify({ ...object, metadata, status: undefined });
  return JSON.parse(text.replace(/kube-api-access-\w+/g, 'kube-api-access')) as Json;
}

function diffValues(
  path: string,
  before: Json | undefined,
  after: Json | undefined,
): Omit<FieldDifference, 'object'>[] {
  if (before === after) return [];
  if (before !== undefined && after !== undefined && generatedField.test(path)) return [];
  if (isObject(before) && isObject(after))
    return Object.keys({ ...before, ...after }).flatMap((key) =>
      diffValues(path === '' ? key : `${path}.${key}`, before[key], after[key]),
    );
  if (isList(before) && isList(after) && before.length === after.length)
    return before.flatMap((item, i) => diffValues(`${path}[${i}]`, item, after[i]));
  return [{ path, before: formatValue(path, before), after: formatValue(path, after) }];
}

function formatValue(path: string, value: Json | undefined): string | undefined {
  if (value === undefined) return undefined;
  const shown = path === '' && isObject(value) ? (value['spec'] ?? value['data'] ?? {}) : value;
  const text = typeof shown === 'object' ? yamlText(shown).trimEnd() : String(shown);
  return text.length > maxValueLength ? `${text.slice(0, maxValueLength)}…` : text;
}
