/**
 * Changes the namespaces and names of objects. The rules are those of kustomize
 * api/filters/namespace, api/filters/prefix and api/filters/suffix.
 */
import { isList, isObject } from '../../../lib/json.ts';
import { fail } from './failures.ts';
import { type FieldSpec, editFields } from './field-spec.ts';
import {
  type Item,
  type Items,
  appendItems,
  dumpItems,
  originalIdOf,
  recordId,
  withObject,
} from './item.ts';
import { isSameId, isSelected } from './resource.ts';
import { withMetadata } from './values.ts';

const namePath = 'metadata/name';
const subjects = ['RoleBinding', 'ClusterRoleBinding'].map((kind) => ({ kind, path: 'subjects' }));

function move(item: Item, namespace: string, specs: readonly FieldSpec[]): Item {
  const object = item.id.isClusterScoped ? item.object : withMetadata(item.object, { namespace });
  // Other subjects are references, which follow their ServiceAccount at the end of the build.
  const moved = editFields(withObject(recordId(item), object), subjects, (list) =>
    isList(list)
      ? list.map((one) =>
          isObject(one) && one['name'] === 'default' ? { ...one, namespace } : one,
        )
      : list,
  );
  const usable = specs.filter(({ path }) => path !== namePath || object['apiVersion'] === 'v1');
  return editFields(moved, usable, () => namespace);
}

/** Moves all items to a namespace. Throws as soon as two have the same id. */
export function setNamespace(items: Items, namespace: string, specs: readonly FieldSpec[]): Items {
  const result = [...items];
  for (const [index, item] of items.entries()) {
    const moved = move(item, namespace, specs);
    result[index] = moved;
    const same = result.filter(({ id }) => isSameId(id, moved.id));
    if (same.length > 1) fail(`namespace transformation produces ID conflict: ${dumpItems(same)}`);
  }
  return result;
}

/** Moves the items that name no namespace, as if the others did not exist. */
export function setMissingNamespace(
  items: Items,
  namespace: string,
  specs: readonly FieldSpec[],
): Items {
  const unset = items.filter(({ id }) => id.namespace === '');
  const moved = setNamespace(appendItems([], unset), namespace, specs);
  return items.map((item) => moved[unset.indexOf(item)] ?? item);
}

const neverRenamed = [
  { kind: 'CustomResourceDefinition' },
  { kind: 'Namespace' },
  { kind: 'APIService', group: 'apiregistration.k8s.io' },
];

/** Adds a prefix or a suffix to the fields of the specs. */
export function addAffix(
  item: Item,
  side: 'prefixes' | 'suffixes',
  affix: string,
  specs: readonly FieldSpec[],
): Item {
  const original = originalIdOf(item);
  if (neverRenamed.some((gvk) => isSelected(original, gvk))) return item;
  const [before, after] = side === 'prefixes' ? [affix, ''] : ['', affix];
  return specs
    .filter((spec) => isSelected(original, spec))
    .reduce((now, spec) => {
      const noted =
        spec.path === namePath ? { ...recordId(now), [side]: [...now[side], affix] } : now;
      return editFields(noted, [spec], (old) => `${before}${String(old ?? '')}${after}`);
    }, item);
}
