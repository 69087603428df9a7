/**
 * An object in a build, with the history by which patches and references find it after a rename.
 */
import type { JsonObject } from '../../../lib/json.ts';
import { fail } from './failures.ts';
import type { Kustomization } from './kustomization.ts';
import {
  type ResId,
  effectiveNamespace,
  idOf,
  idText,
  isSameId,
  sortKeysDeep,
} from './resource.ts';
import { sortResources } from './sort.ts';
import { annotationsOf, unlessEmpty, withMetadata } from './values.ts';

/** An object and its history. The lists start with their oldest entry. */
export interface Item {
  readonly object: JsonObject;
  readonly id: ResId;
  readonly formerIds: readonly ResId[];
  readonly prefixes: readonly string[];
  readonly suffixes: readonly string[];
  /** The names of the vars that take their value from this object. */
  readonly vars: readonly string[];
  /** The text for the annotation `config.kubernetes.io/origin`. */
  readonly origin: string | undefined;
  readonly wantsHash: boolean;
}

export type Items = readonly Item[];

export const createItem = (object: JsonObject, origin?: string, wantsHash = false): Item => ({
  object,
  id: idOf(object),
  formerIds: [],
  prefixes: [],
  suffixes: [],
  vars: [],
  origin,
  wantsHash,
});

const idFields = ['apiVersion', 'kind', 'metadata'];

/** Replaces an item's object. The former ids always have the present group and version. */
export function withObject(item: Item, object: JsonObject): Item {
  if (object === item.object) return item;
  if (idFields.every((key) => object[key] === item.object[key])) return { ...item, object };
  const id = idOf(object);
  const { group, version } = id;
  return {
    ...item,
    object,
    id,
    formerIds: item.formerIds.map((old) => ({ ...old, group, version })),
  };
}

/** Adds the present id to the history, before a change that may rename or move the object. */
export function recordId(item: Item): Item {
  const id = { ...item.id, namespace: effectiveNamespace(item.id), isClusterScoped: false };
  return { ...item, formerIds: [...item.formerIds, id] };
}

export const originalIdOf = (item: Item): ResId => item.formerIds[0] ?? item.id;

/** Whether the present id or a former one passes a test. */
export const hasId = (item: Item, test: (id: ResId) => boolean): boolean =>
  test(item.id) || item.formerIds.some(test);

/** Returns the items that have an id now, or had it before. */
export const findById = (items: Items, wanted: ResId): Items =>
  items.filter((item) => hasId(item, (id) => isSameId(id, wanted)));

/** Joins two lists. Throws if an added item repeats an id. */
export function appendItems(items: Items, added: Items): Items {
  const all = [...items, ...added];
  const repeated = added.find(
    ({ id }, i) => all.findIndex((other) => isSameId(other.id, id)) < items.length + i,
  );
  if (repeated) fail(`may not add resource with an already registered id: ${idText(repeated.id)}`);
  return all;
}

export function sortItems(items: Items, options: Kustomization['sortOptions']): Items {
  const rows = items.map((item) => ({ item, gvk: item.id, ...item.id }));
  return sortResources(rows, options).map(({ item }) => item);
}

const historyAnnotations = [
  ['internal.config.kubernetes.io/previousKinds', 'kind'],
  ['internal.config.kubernetes.io/previousNames', 'name'],
  ['internal.config.kubernetes.io/previousNamespaces', 'namespace'],
] as const;

/** Formats items for an error message. The real kustomize keeps their history in annotations. */
export function dumpItems(items: Items): string {
  const dumps = items.map(({ object, formerIds }) => {
    const annotations = { ...annotationsOf(object) };
    for (const [key, part] of historyAnnotations) {
      if (formerIds.length > 0) annotations[key] = formerIds.map((id) => id[part]).join(',');
    }
    const shown = withMetadata(object, { annotations: unlessEmpty(annotations) });
    return JSON.stringify(sortKeysDeep({ apiVersion: null, kind: null, ...shown }));
  });
  return `[${dumps.join(' ')}]`;
}
