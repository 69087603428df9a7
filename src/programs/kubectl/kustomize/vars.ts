/**
 * The deprecated `vars` and their `$(NAME)`. The rules are those of kustomize api/filters/refvar.
 */
import { type Json, isList, isObject } from '../../../lib/json.ts';
import { defaultPath, splitPath } from './dotted-path.ts';
import { fail } from './failures.ts';
import { type FieldSpec, editFields, withoutCreate } from './field-spec.ts';
import { type Items, hasId } from './item.ts';
import type { Var } from './kustomization.ts';
import { type Gvk, effectiveNamespace, gvkText, isSameGvk } from './resource.ts';
import { mapValues, propertyOf } from './values.ts';

function gvkOf({ objref }: Var): Gvk {
  const [version = objref.version, group = objref.group] =
    objref.apiVersion?.split('/').reverse() ?? [];
  return { group: group ?? '', version: version ?? '', kind: objref.kind ?? '' };
}

const pathOf = ({ fieldref }: Var): string => fieldref?.fieldPath ?? defaultPath;

const describe = (one: Var): string => `{${one.name} ${gvkText(gvkOf(one))} {${pathOf(one)}}}`;

/** Marks the object that a var names, so that it can be found after later renames. */
export function bindVar(items: Items, one: Var): Items {
  const gvk = gvkOf(one);
  const { name = '', namespace } = one.objref;
  const found = items.filter((item) =>
    hasId(
      item,
      (id) =>
        id.name === name &&
        isSameGvk(id, gvk) &&
        (!namespace || effectiveNamespace(id) === namespace),
    ),
  );
  if (found.length > 1) {
    fail(`found ${found.length} resId matches for var ${describe(one)} (unable to disambiguate)`);
  }
  return items.map((item) =>
    item === found[0] ? { ...item, vars: [...item.vars, one.name] } : item,
  );
}

function readVar(items: Items, one: Var): Json {
  const { object } =
    items.find(({ vars }) => vars.includes(one.name)) ??
    fail(`var '${describe(one)}' cannot be mapped to a field in the set of known resources`);
  const keys = splitPath(pathOf(one).replace(/\[(\d+)\]/g, '.$1'));
  const value = keys.reduce<Json | undefined>(propertyOf, object);
  if (value !== undefined) return value;
  return fail(`field specified in var '${describe(one)}' not found in corresponding resource`);
}

/** Replaces the vars in the fields of the specs, and warns about those that none of them uses. */
export function substituteVars(
  items: Items,
  vars: readonly Var[],
  specs: readonly FieldSpec[],
  warn: (line: string) => void,
): Items {
  if (vars.length === 0) return items;
  const values = new Map(vars.map((one) => [`$(${one.name})`, readVar(items, one)]));
  const used = new Set<string>();
  const lookUp = (token: string): Json => {
    used.add(token);
    const value = token === '$$' ? '$' : values.get(token);
    return value === undefined ? token : value;
  };
  const expand = (text: Json): Json => {
    if (typeof text !== 'string') return text;
    // A var that is the whole text keeps the type of its value.
    return values.has(text)
      ? lookUp(text)
      : text.replace(/\$\$|\$\([^)]*\)/g, (token) => String(lookUp(token)));
  };
  const edit = (field: Json): Json =>
    isList(field) ? field.map(expand) : isObject(field) ? mapValues(field, expand) : expand(field);
  const existing = specs.map(withoutCreate);
  const result = items.map((item) => editFields(item, existing, edit));
  const unused = vars.map(({ name }) => name).filter((name) => !used.has(`$(${name})`));
  if (unused.length > 0) warn(`well-defined vars that were never replaced: ${unused.join(',')}`);
  return result;
}
