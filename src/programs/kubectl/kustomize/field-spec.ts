/** A field path in kustomize's configuration, such as `spec/template/spec/containers/image`. */
import { type Json, type JsonObject, isList, isObject } from '../../../lib/json.ts';
import { memoize } from '../../../lib/memoize.ts';
import { cmdError } from '../errors.ts';
import { type Item, withObject } from './item.ts';
import { type Gvk, idText, isSelected } from './resource.ts';

export interface FieldSpec extends Partial<Gvk> {
  /** Parts separated by slashes. `\/` is a literal slash. */
  readonly path: string;
  /** Whether to create the field if it is missing. */
  readonly create?: boolean;
}

/** Computes a field's new value. Null stands for a field that is being created. */
type Edit = (old: Json) => Json;

const parsePath = memoize(
  (path) =>
    path.split(/(?<!\\)\//).map((part) => ({
      key: part.replace(/\[\]$/, '').replaceAll('\\/', '/'),
      canCreate: !part.endsWith('[]'),
    })),
  1000,
);

/**
 * Edits the fields at a path, whatever the object's kind. A list on the way stands for all its
 * elements. The rules are those of kustomize api/filters/fieldspec/fieldspec.go.
 */
export function editPath(item: Item, { path, create }: FieldSpec, edit: Edit): Item {
  const parts = parsePath(path);
  const visit = (node: Json, depth: number): Json => {
    const part = parts[depth];
    if (part === undefined) return edit(node);
    if (isList(node)) return node.map((one) => (one === null ? one : visit(one, depth)));
    if (node !== null && !isObject(node)) {
      throw cmdError(
        `considering field '${path}' of object ${idText(item.id)}: expected sequence or mapping node`,
      );
    }
    const map = node ?? {};
    const old = map[part.key] ?? null;
    const value = old !== null || (create && part.canCreate) ? visit(old, depth + 1) : old;
    return value === old ? map : { ...map, [part.key]: value };
  };
  return withObject(item, visit(item.object, 0) as JsonObject);
}

/** Edits the fields of each spec that selects the object. */
export const editFields = (item: Item, specs: readonly FieldSpec[], edit: Edit): Item =>
  specs.reduce((now, spec) => (isSelected(now.id, spec) ? editPath(now, spec, edit) : now), item);

export const withoutCreate = (spec: FieldSpec): FieldSpec =>
  spec.create ? { ...spec, create: false } : spec;
