/** Validates the partial objects of goals against the API schemas. */
import { kinds } from '../../api/kinds/index.ts';
import { childOf, type Schema, schemaOf } from '../../api/schema.ts';
import type { PartialObject } from '../lesson.ts';
import { suggestName } from '../read/index.ts';
import { fieldsOf } from '../../api/schema.ts';

/** Returns an error message for an invalid partial object. Custom resources are not checked. */
export function partProblem(part: PartialObject): string | undefined {
  const kind = kinds.find((each) => each.kind === part.kind);
  if (kind === undefined) {
    const [group, version] =
      typeof part['apiVersion'] === 'string' ? part['apiVersion'].split('/') : [];
    if (version !== undefined && kinds.every((each) => each.group !== group)) return undefined;
    return `unknown kind "${part.kind}"${
      suggestName(
        part.kind,
        kinds.map((each) => each.kind),
      ) || ': a custom resource needs its apiVersion'
    }`;
  }
  return fieldProblem(schemaOf(kind.schema), part, kind.kind);
}

function fieldProblem(
  schema: Schema | undefined,
  value: unknown,
  path: string,
): string | undefined {
  if (schema === undefined || typeof value !== 'object' || value === null) return undefined;
  if (Array.isArray(value)) {
    return firstOf(value, (item) => fieldProblem(schema.item, item, path));
  }
  if (schema.type !== 'object' && schema.type !== 'map') return undefined;
  return firstOf(Object.entries(value), ([name, inside]) => {
    const child = childOf(schema, name);
    if (child !== undefined) return fieldProblem(child, inside, `${path}.${name}`);
    return schema.type === 'map'
      ? undefined
      : `${path} has no field "${name}"${suggestName(name, fieldsOf(schema).keys())}`;
  });
}

function firstOf<Item>(
  items: readonly Item[],
  find: (item: Item) => string | undefined,
): string | undefined {
  for (const item of items) {
    const found = find(item);
    if (found !== undefined) return found;
  }
  return undefined;
}
