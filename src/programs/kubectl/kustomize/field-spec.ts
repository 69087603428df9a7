/**
 * A field path in kustomize's configuration, such as `spec/template/spec/containers/image`. Paths
 * descend into lists implicitly. Follows kustomize api/filters/fieldspec/fieldspec.go.
 */
import type { Json, JsonObject } from '../../../lib/json.ts';
import { cmdError } from '../errors.ts';
import { type Gvk, type Resource, idText, isSelected } from './resource.ts';

export interface FieldSpec extends Partial<Gvk> {
  /** Parts separated by slashes. `\/` is a literal slash. */
  readonly path: string;
  /** Whether to create the field if it is missing. */
  readonly create?: boolean;
}

/** Computes a field's new value. The argument is undefined if the field is being created. */
export type FieldUpdate = (value: Json | undefined) => Json;

/** Splits at the slashes that are not escaped. */
export const splitPath = (path: string): readonly string[] =>
  path
    .replaceAll('\\/', '\0')
    .split('/')
    .map((text) => text.replaceAll('\0', '/'));

/** Changes the fields at a spec's path, if the spec applies to this object. */
export function changeField(
  resource: Resource,
  spec: FieldSpec,
  change: FieldUpdate,
  makesFields = true,
): void {
  if (!isSelected(resource.gvk, spec)) return;
  const creates = makesFields && spec.create === true;
  try {
    resource.object = updateAtPath(
      resource.object,
      splitPath(spec.path),
      creates,
      change,
    ) as JsonObject;
  } catch (error) {
    if (!(error instanceof NodeKindError)) throw error;
    const { path } = spec;
    throw cmdError(
      `considering field '${path}' of object ${idText(resource.id)}: ${error.message}`,
    );
  }
}

class NodeKindError extends Error {}

// oxlint-disable-next-line max-params -- one step of a walk
function updateAtPath(
  value: Json,
  path: readonly string[],
  creates: boolean,
  change: FieldUpdate,
): Json {
  const [head, ...rest] = path;
  if (head === undefined) return change(value);
  if (value === null) return value;
  if (Array.isArray(value)) {
    return (value as readonly Json[]).map((item) => updateAtPath(item, path, creates, change));
  }
  if (typeof value !== 'object') throw new NodeKindError('expected sequence or mapping node');
  const map = value as JsonObject;
  const key = head.replace(/\[\]$/, '');
  const below = map[key];
  const isNew = below === undefined || below === null;
  if (isNew && (!creates || key !== head)) return value;
  if (isNew && rest.length === 0) return { ...map, [key]: change(undefined) };
  const after = updateAtPath(isNew ? {} : below, rest, creates, change);
  return after === below ? value : { ...map, [key]: after };
}
