/**
 * The fields of a kustomization that change its objects. Their order is that of kustomize
 * api/internal/target/kusttarget_configplugin.go.
 */
import type { Json, JsonObject } from '../../../lib/json.ts';
import { fail } from './failures.ts';
import { type FieldSpec, editFields } from './field-spec.ts';
import type { TransformerConfig } from './field-tables.ts';
import { addHashes } from './generators.ts';
import { podImages, setImage } from './images.ts';
import { type Item, type Items, hasId, sortItems } from './item.ts';
import type { ImageChange, Kustomization, LabelRule } from './kustomization.ts';
import { addAffix, setMissingNamespace, setNamespace } from './names.ts';
import { type PatchContext, applyJsonPatch, applyMergePatches, applyPatch } from './patches.ts';
import { applyReplacements } from './replacements.ts';
import { gvkText, isSelected } from './resource.ts';
import { isEmpty } from './values.ts';

/** The fields of a kustomization, and three that only a plugin can ask for. */
interface Fields extends Kustomization {
  readonly missingNamespace?: string;
  readonly hashNow?: true;
  readonly sortNow?: Pick<Kustomization, 'sortOptions'>;
}

export type Edits = { readonly [Key in keyof Fields]?: Fields[Key] | undefined };

export interface EditContext extends PatchContext {
  readonly tables: TransformerConfig;
}

type Effect<Value> = (items: Items, value: Value, context: EditContext) => Items;

/** Gives a field its effect, which it has unless it is absent or ''. */
const field =
  <Key extends keyof Edits>(key: Key, effect: Effect<NonNullable<Edits[Key]>>): Effect<Edits> =>
  (items, edits, context) => {
    const value = edits[key];
    return value ? effect(items, value, context) : items;
  };

const eachEntry =
  <Entry>(effect: Effect<Entry>): Effect<readonly Entry[]> =>
  (items, entries, context) =>
    entries.reduce((now, entry) => effect(now, entry, context), items);

const setImages = eachEntry<ImageChange>((items, change, { tables }) =>
  setImage(items, change, [...podImages, ...tables.images]),
);

const effects: readonly Effect<Edits>[] = [
  field('patchesStrategicMerge', applyMergePatches),
  field('patches', eachEntry(applyPatch)),
  field('namespace', (items, name, { tables }) => setNamespace(items, name, tables.namespace)),
  field('missingNamespace', (items, name, { tables }) =>
    setMissingNamespace(items, name, tables.namespace),
  ),
  field('namePrefix', (items, text, { tables }) =>
    items.map((item) => addAffix(item, 'prefixes', text, tables.namePrefix)),
  ),
  field('nameSuffix', (items, text, { tables }) =>
    items.map((item) => addAffix(item, 'suffixes', text, tables.nameSuffix)),
  ),
  field('labels', eachEntry(addLabels)),
  field('commonLabels', (items, pairs, { tables }) => addPairs(items, pairs, tables.commonLabels)),
  field('commonAnnotations', (items, pairs, { tables }) =>
    addPairs(items, pairs, tables.commonAnnotations),
  ),
  field('patchesJson6902', eachEntry(applyJsonPatch)),
  field('replicas', eachEntry(setReplicas)),
  field('images', setImages),
  field('imageTags', setImages),
  field('replacements', (items, entries, { loader }) => applyReplacements(items, entries, loader)),
  field('hashNow', addHashes),
  field('sortNow', (items, { sortOptions }) => sortItems(items, sortOptions)),
];

export const applyEdits: Effect<Edits> = (items, edits, context) =>
  effects.reduce((now, effect) => effect(now, edits, context), items);

function addPairs(items: Items, pairs: JsonObject, specs: readonly FieldSpec[]): Items {
  const edit = (old: Json): Json =>
    typeof old === 'object' ? { ...(old as JsonObject | null), ...pairs } : old;
  return isEmpty(pairs) ? items : items.map((item) => editFields(item, specs, edit));
}

const ownLabels: FieldSpec = { path: 'metadata/labels', create: true };

function addLabels(items: Items, rule: LabelRule, { tables }: EditContext): Items {
  const templates = rule.includeTemplates ? tables.templateLabels : [];
  const included = rule.includeSelectors ? tables.commonLabels : [...templates, ownLabels];
  return addPairs(items, rule.pairs ?? {}, [...(rule.fields ?? []), ...tables.labels, ...included]);
}

export type ReplicaCount = NonNullable<Kustomization['replicas']>[number];

function setReplicas(
  items: Items,
  { name = '', count = 0 }: ReplicaCount,
  { tables: { replicas: specs } }: EditContext,
): Items {
  const fits = (item: Item, spec: FieldSpec): boolean =>
    hasId(item, (id) => id.name === name && isSelected(id, spec));
  if (!specs.some((spec) => items.some((item) => fits(item, spec)))) {
    const kinds = specs
      .map((spec) => gvkText({ group: '', version: '', kind: '', ...spec }))
      .join(' ');
    fail(`resource with name ${name} does not match a config with the following GVK [${kinds}]`);
  }
  return specs.reduce(
    (now, spec) =>
      now.map((item) => (fits(item, spec) ? editFields(item, [spec], () => count) : item)),
    items,
  );
}
