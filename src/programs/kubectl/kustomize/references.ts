/**
 * Updates references to objects that the build has renamed or moved. The rules are those of
 * kustomize api/filters/nameref/nameref.go.
 */
import { type Json, isList, isObject } from '../../../lib/json.ts';
import { memoize } from '../../../lib/memoize.ts';
import { yamlText } from '../../../lib/yaml/print.ts';
import { fail } from './failures.ts';
import { editPath, withoutCreate } from './field-spec.ts';
import type { NameReference } from './field-tables.ts';
import { type Item, type Items, originalIdOf } from './item.ts';
import { type Gvk, effectiveNamespace, idText, isSameNamespace, isSelected } from './resource.ts';
import { asList, asMap } from './values.ts';

/** A field that holds references, and the objects that they can mean. */
interface Field {
  readonly owner: Item;
  readonly path: string;
  readonly target: Partial<Gvk>;
  readonly items: Items;
  /** The namespaces that the owner can refer to, besides its own. */
  readonly otherNamespaces: readonly (Json | undefined)[];
}

/** Updates the fields of the table in each item, by the item's original kind. */
export function updateReferences(before: Items, table: readonly NameReference[]): Items {
  const rulesFor = memoize(
    (kind) =>
      table.flatMap((target) =>
        target.fieldSpecs
          .filter((spec) => !spec.kind || spec.kind === kind)
          .map((spec) => ({ target, spec: withoutCreate(spec) })),
      ),
    Infinity,
  );
  const items = [...before];
  before.forEach((owner, index) => {
    const original = originalIdOf(owner);
    const otherNamespaces = accountNamespacesOf(owner);
    for (const { target, spec } of rulesFor(original.kind)) {
      if (!isSelected(original, spec)) continue;
      const field = { owner, path: spec.path, target, items, otherNamespaces };
      owner = editPath(owner, spec, (value) => resolve(value, field));
      items[index] = owner;
    }
  });
  return items;
}

const accountNamespacesOf = ({ id, object }: Item): Field['otherNamespaces'] =>
  asList(id.kind === 'RoleBinding' ? object['subjects'] : undefined)
    .map(asMap)
    .filter(({ kind }) => kind === 'ServiceAccount')
    .map(({ namespace }) => namespace);

/** Returns the new value of a reference: a name, a map with a name, or a list of these. */
function resolve(value: Json, field: Field): Json {
  if (isList(value)) return value.map((one) => resolve(one, field));
  const isMap = isObject(value);
  const { name, namespace } = isMap ? value : { name: value, namespace: undefined };
  if (typeof name !== 'string')
    return isMap ? fail("path config error; no 'name' field in node") : value;
  const found = keepClosest(findCandidates(name, namespace, field), field.owner);
  const now = found[0]?.id;
  if (!now) return value;
  if (found.some(({ id }) => id.name !== now.name || (isMap && id.namespace !== now.namespace))) {
    fail(describeAmbiguity(found, field));
  }
  return isMap
    ? { ...value, name: now.name, ...(now.namespace && { namespace: now.namespace }) }
    : now.name;
}

/** Returns the objects that once had the name and the field's kind, and that the owner can use. */
function findCandidates(name: string, namespace: Json | undefined, field: Field): Items {
  const { owner, items, otherNamespaces } = field;
  const isNear = ({ id }: Item): boolean =>
    id.isClusterScoped || owner.id.isClusterScoped || isSameNamespace(id, owner.id);
  const visible = items.filter(
    (item) => isNear(item) || otherNamespaces.includes(item.id.namespace),
  );
  const kinds = requiredKindsOf(field);
  return (typeof namespace === 'string' ? keepNamespace(visible, namespace) : visible).filter(
    (item) =>
      item.formerIds.some((id) => id.name === name) &&
      kinds.every((gvk) => item.formerIds.some((id) => isSelected(id, gvk))) &&
      (isNear(item) || item.id.kind === 'ServiceAccount'),
  );
}

function requiredKindsOf({ owner, path, target }: Field): readonly Partial<Gvk>[] {
  const { apiGroup: group, kind } = asMap(owner.object['roleRef']);
  return path.endsWith('roleRef/name') && typeof group === 'string' && typeof kind === 'string'
    ? [target, { group, kind }]
    : [target];
}

/** Keeps the items that started in a namespace, or if none did, those that are in it now. */
function keepNamespace(items: Items, namespace: string): Items {
  const started = items.filter((item) => effectiveNamespace(originalIdOf(item)) === namespace);
  return started.length > 0
    ? started
    : items.filter(({ id }) => effectiveNamespace(id) === namespace);
}

/** Tests of whether two lists of affixes can come from the same overlays, the weaker one first. */
const tieBreakers: readonly ((a: readonly string[], b: readonly string[]) => boolean)[] = [
  (a, b) => a.every((affix, i) => affix === (b.at(i - a.length) ?? affix)),
  (a, b) => (a.length === 0) === (b.length === 0),
];

/** Narrows several candidates to those that got the same prefixes and suffixes as the owner. */
const keepClosest = (candidates: Items, { prefixes, suffixes }: Item): Items =>
  tieBreakers.reduce(
    (left, agree) =>
      left.length > 1
        ? left.filter((item) => agree(item.prefixes, prefixes) && agree(item.suffixes, suffixes))
        : left,
    candidates,
  );

const describeAmbiguity = (found: Items, { owner, path }: Field): string =>
  `updating name reference in '${path}' field of '${idText(owner.id)}': ` +
  `found multiple possible referrals: ${found.map(({ id }) => idText(id)).join(', ')}\n\n` +
  `**** Too many possible referral targets to referrer:\n${yamlText(owner.object)}\n` +
  found.map(({ object }, i) => `--- possible referral ${i}:\n${yamlText(object)}\n`).join('');
