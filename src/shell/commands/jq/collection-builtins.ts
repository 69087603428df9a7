/** jq's builtins that map, sort, search or edit arrays and objects, keyed by `name/arity`. */
import { type Json, isList, isObject } from '../../../lib/json.ts';
import { type Argument, type Builtin, computed } from './builtin.ts';
import { fromEntries, sum, toEntries, toText } from './functions.ts';
import { checkWhole } from './limits.ts';
import { descendants, isCollection, valuesOf } from './members.ts';
import { compare, deletePaths, getPath, isTrue, setPath } from './values.ts';

/** An argument of which only the values are needed. */
type Mapping = Pick<Argument, 'values'>;

/** Gives a builtin `.` as its first argument. */
const withIdentity =
  (builtin: Builtin): Builtin =>
  (call, ...args) =>
    builtin(call, call.identity, ...args);

const single = (compute: (value: Json, ...args: Argument[]) => Json): Builtin =>
  computed((value, ...args) => [compute(value, ...args)]);

const mapAll = (values: readonly Json[], mapping: Mapping): Json[] =>
  values.flatMap((value) => [...mapping.values(value)]);

/** Replaces each member by the first output for it. A member without an output is removed. */
function mapMembers(collection: Json, mapping: Mapping): Json {
  const firstOutput = (member: Json): Json[] => {
    for (const output of mapping.values(member)) return [output];
    return [];
  };
  if (!isObject(collection)) return valuesOf(collection).flatMap(firstOutput);
  return Object.fromEntries(
    Object.entries(collection).flatMap(([key, member]) =>
      firstOutput(member as Json).map((output) => [key, output]),
    ),
  );
}

/** Returns the members in groups of equal keys. The groups are sorted, and each keeps its order. */
function sortedGroups(collection: Json, by: Mapping): Json[][] {
  const keyed = valuesOf(collection).map((member) => ({ member, key: [...by.values(member)] }));
  keyed.sort((a, b) => compare(a.key, b.key));
  const groups: Json[][] = [];
  for (const [i, { member, key }] of keyed.entries()) {
    if (compare(keyed[i - 1]?.key ?? null, key) !== 0) groups.push([]);
    groups.at(-1)?.push(member);
  }
  return groups;
}

const fromGroups = (select: (groups: Json[][]) => Json | undefined): Builtin =>
  single((value, by) => select(sortedGroups(value, by)) ?? null);

const unique = fromGroups((groups) => groups.flatMap((group) => group.slice(0, 1)));
const min = fromGroups((groups) => groups[0]?.[0]);
const max = fromGroups((groups) => groups.at(-1)?.at(-1));

/** Makes `any` or `all`. Both end at the first result that has the deciding truth. */
const quantifier = (deciding: boolean): Builtin =>
  single((value, ...args) => {
    const condition = args.at(-1) as Argument;
    for (const one of args.at(-2)?.values(value) ?? valuesOf(value)) {
      for (const result of condition.values(one)) if (isTrue(result) === deciding) return deciding;
    }
    return !deciding;
  });

const isAmong = single((value, source, choices) => {
  for (const sought of source.values(value)) {
    for (const one of choices.values(value)) if (compare(sought, one) === 0) return true;
  }
  return false;
});

function* pathsWhere(root: Json, condition: Mapping): Iterable<Json> {
  for (const { value, path = [] } of descendants({ value: root, path: [] })) {
    if (path.length === 0) continue;
    for (const result of condition.values(value)) if (isTrue(result)) yield path;
  }
}

const walk = computed((root, mapping) => {
  const deep: Mapping = {
    values(value) {
      if (isList(value)) return mapping.values(mapAll(value, deep));
      return mapping.values(isObject(value) ? mapMembers(value, deep) : value);
    },
  };
  return deep.values(checkWhole(root));
});

export const collectionBuiltins: Readonly<Record<string, Builtin>> = {
  'map/1': single((value, mapping) => mapAll(valuesOf(value), mapping)),
  'map_values/1': single(mapMembers),
  'with_entries/1': single((value, mapping) => fromEntries(mapAll(toEntries(value), mapping))),
  'walk/1': walk,
  'add/1': single((value, source) => sum([...source.values(value)])),
  'INDEX/1': single((value, by) =>
    Object.fromEntries(
      valuesOf(value).flatMap((row) => Array.from(by.values(row), (key) => [toText(key), row])),
    ),
  ),

  'sort_by/1': fromGroups((groups) => groups.flat()),
  'group_by/1': fromGroups((groups) => groups),
  'unique/0': withIdentity(unique),
  'unique_by/1': unique,
  'min/0': withIdentity(min),
  'min_by/1': min,
  'max/0': withIdentity(max),
  'max_by/1': max,

  'any/0': withIdentity(quantifier(true)),
  'any/1': quantifier(true),
  'any/2': quantifier(true),
  'all/0': withIdentity(quantifier(false)),
  'all/1': quantifier(false),
  'all/2': quantifier(false),
  'IN/1': withIdentity(isAmong),
  'IN/2': isAmong,

  'path/1': computed((value, target) => target.paths(value)),
  'paths/0': computed((value) => pathsWhere(value, { values: () => [true] })),
  'paths/1': computed(pathsWhere),
  // As in jq, null and false are not leaves.
  'leaf_paths/0': withIdentity(
    computed((value, identity) =>
      pathsWhere(value, { values: (one) => identity.values(!isCollection(one) && one) }),
    ),
  ),
  'del/1': single((value, target) => deletePaths(value, target.paths(value))),
  'pick/1': single((value, target) =>
    target
      .paths(value)
      .reduce<Json>((kept, path) => setPath(kept, path, getPath(value, path)), null),
  ),
};
