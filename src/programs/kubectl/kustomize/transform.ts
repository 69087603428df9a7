/**
 * The built-in transformers: namespace, prefix and suffix, labels, annotations, replicas, images
 * and hashes. Follows kustomize api/internal/builtins and api/filters.
 */
import { linearRegExp } from '../../../kernel/regexp/linear.ts';
import { type Json, type JsonObject, isList } from '../../../lib/json.ts';
import { cmdError } from '../errors.ts';
import { nameHash } from '../name-hash.ts';
import { type FieldSpec, changeField } from './field-spec.ts';
import type { TransformerConfig } from './field-tables.ts';
import { hashedText } from './generate.ts';
import type { ImageChange, Kustomization, LabelRule } from './kustomization.ts';
import { type Resource, gvkText, isSameId, isSelected } from './resource.ts';
import type { ResMap } from './resources.ts';

/** Puts everything into a namespace. */
export function setNamespace(
  resources: ResMap,
  namespace: string,
  specs: readonly FieldSpec[],
): void {
  for (const resource of resources.list) {
    resource.storePreviousId();
    if (!resource.id.isClusterScoped) resource.setMetadata({ namespace });
    if (/^(?:Cluster)?RoleBinding$/.test(resource.kind)) moveSubjects(resource, namespace);
    for (const spec of specs) {
      const isOther = spec.path === 'metadata/name' && resource.object['apiVersion'] !== 'v1';
      if (!isOther) changeField(resource, spec, () => namespace);
    }
    const same = resources.list.filter(({ id }) => isSameId(id, resource.id));
    if (same.length !== 1) {
      throw cmdError(
        'namespace transformation produces ID conflict: ' +
          `[${same.map(({ errorJson: inWords }) => inWords).join(' ')}]`,
      );
    }
  }
}

/** Moves the subjects named `default` to the namespace. Name references update the others. */
function moveSubjects(resource: Resource, namespace: string): void {
  const { subjects } = resource.object;
  if (!isList(subjects)) return;
  const moved = subjects.map((subject): Json =>
    (subject as JsonObject)['name'] === 'default'
      ? { ...(subject as JsonObject), namespace }
      : subject,
  );
  resource.object = { ...resource.object, subjects: moved };
}

const unrenamedKinds = [
  { kind: 'CustomResourceDefinition' },
  { kind: 'APIService', group: 'apiregistration.k8s.io' },
  { kind: 'Namespace' },
];

/** Adds a prefix or suffix to the names. */
export function addToNames(
  resources: ResMap,
  text: string,
  end: 'prefixes' | 'suffixes',
  specs: readonly FieldSpec[],
): void {
  for (const resource of resources.list) {
    const id = resource.originalId;
    if (unrenamedKinds.some((one) => isSelected(id, one))) continue;
    for (const spec of specs) {
      if (!isSelected(id, spec)) continue;
      if (spec.path === 'metadata/name') {
        resource[end] = [...resource[end], text];
        resource.storePreviousId();
      }
      const joined = (old: Json | undefined): string =>
        end === 'prefixes' ? `${text}${String(old ?? '')}` : `${String(old ?? '')}${text}`;
      changeField(resource, spec, joined);
    }
  }
}

const withPairs =
  (pairs: Readonly<Record<string, string>>) =>
  (old: Json | undefined): Json => {
    if (old !== undefined && (old === null || typeof old !== 'object')) return old;
    return { ...(old as JsonObject | undefined), ...pairs };
  };

/** Sets labels or annotations at the paths of the field specs. */
export function setPairs(
  resources: ResMap,
  pairs: Readonly<Record<string, string>>,
  specs: readonly FieldSpec[],
): void {
  if (Object.keys(pairs).length === 0) return;
  for (const resource of resources.list) {
    for (const spec of specs) changeField(resource, spec, withPairs(pairs));
  }
}

/** `labels` and `commonLabels`. */
export function setLabels(
  resources: ResMap,
  { labels = [], commonLabels = {} }: Kustomization,
  tables: TransformerConfig,
): void {
  for (const rule of labels) setPairs(resources, rule.pairs ?? {}, labelSpecs(rule, tables));
  setPairs(resources, commonLabels, tables.commonLabels);
}

function labelSpecs(rule: LabelRule, tables: TransformerConfig): readonly FieldSpec[] {
  const own = [...(rule.fields ?? []), ...tables.labels];
  if (rule.includeSelectors === true) return [...own, ...tables.commonLabels];
  const inTemplates = rule.includeTemplates === true ? tables.templateLabels : [];
  return [...own, ...inTemplates, { path: 'metadata/labels', create: true }];
}

export function setAnnotations(
  resources: ResMap,
  { commonAnnotations = {} }: Kustomization,
  tables: TransformerConfig,
): void {
  setPairs(resources, commonAnnotations, tables.commonAnnotations);
}

/** One entry of `replicas`. */
export function setReplicas(
  resources: ResMap,
  { name = '', count = 0 }: { name?: string; count?: number },
  specs: readonly FieldSpec[],
): void {
  let isFound = false;
  for (const spec of specs) {
    for (const resource of resources.byAnyId((id) => id.name === name && isSelected(id, spec))) {
      isFound = true;
      changeField(resource, spec, () => count);
    }
  }
  if (isFound) return;
  const known = specs.map(({ kind = '', version = '', group = '' }) =>
    gvkText({ kind, version, group }),
  );
  throw cmdError(
    `resource with name ${name} does not match a config with the following GVK ` +
      `[${known.join(' ')}]`,
  );
}

const imagePaths: readonly FieldSpec[] = ['spec/', 'spec/template/spec/'].flatMap((place) =>
  ['containers', 'initContainers'].map((list) => ({ path: `${place}${list}[]/image` })),
);

/** Applies one entry of `images`: to every container list, then again at the Pod spec paths. */
export function setImages(
  resources: ResMap,
  change: ImageChange,
  specs: readonly FieldSpec[],
): void {
  const changed = (old: Json | undefined): Json =>
    typeof old === 'string' ? imageOf(old, change) : (old ?? null);
  for (const resource of resources.list) {
    if (resource.kind !== 'CustomResourceDefinition') {
      resource.object = inContainers(resource.object, changed) as JsonObject;
    }
    for (const spec of [...imagePaths, ...specs]) changeField(resource, spec, changed, false);
  }
}

function inContainers(value: Json, change: (old: Json) => Json): Json {
  if (isList(value)) return value.map((item) => inContainers(item, change));
  if (value === null || typeof value !== 'object') return value;
  const after: Record<string, Json> = {};
  for (const [key, old] of Object.entries(value)) {
    const below = inContainers(old ?? null, change);
    after[key] =
      (key === 'containers' || key === 'initContainers') && isList(below)
        ? below.map((item) => withImage(item, change))
        : below;
  }
  return after;
}

function withImage(item: Json, change: (old: Json) => Json): Json {
  const { image } = (item ?? {}) as JsonObject;
  return image === undefined ? item : { ...(item as JsonObject), image: change(image) };
}

function imageOf(
  image: string,
  { name = '', newName, newTag, tagSuffix, digest }: ImageChange,
): string {
  if (!linearRegExp(`^${name}(:[a-zA-Z0-9_.{}-]*)?(@sha256:[a-zA-Z0-9_.{}-]*)?$`).test(image))
    return image;
  const [, base = '', oldTag = '', oldDigest = ''] =
    /^((?:[^/@]+\/)?[^:@]*)(?::([^@]*))?(?:@(.*))?$/.exec(image) ?? [];
  let [tag, hash] = [oldTag, oldDigest];
  if (newTag) [tag, hash] = [newTag, digest ?? ''];
  else if (digest) [tag, hash] = ['', digest];
  else if (tagSuffix) [tag, hash] = [tag + tagSuffix, ''];
  return (newName || base) + (tag === '' ? '' : `:${tag}`) + (hash === '' ? '' : `@${hash}`);
}

/** Appends the hash of their content to the names of generated objects. */
export function addHashes({ list }: ResMap): void {
  for (const resource of list) {
    if (!resource.needsHash) continue;
    const name = `${resource.name}-${nameHash(hashedText(resource))}`;
    resource.storePreviousId();
    resource.setMetadata({ name });
  }
}
