/**
 * The paths of replacements and vars, such as `spec.containers.[name=web].image`. The rules are
 * those of kustomize kyaml/utils/pathsplitter.go and kyaml/yaml/match.go.
 */
import { linearRegExp } from '../../../kernel/regexp/linear.ts';
import { type Json, type JsonObject, isList } from '../../../lib/json.ts';
import { fail } from './failures.ts';
import { asList, asMap, propertyOf } from './values.ts';

export const defaultPath = 'metadata.name';

/** A part is in brackets, or runs to the next dot that is not escaped. */
const pathPart = /\[[^\]]*\]|(?:\\\.|[^.])+/g;
const condition = /^\[([^=]*)=(.*)\]$/s;

export const splitPath = (path: string): readonly string[] =>
  (path.match(pathPart) ?? [])
    .map((part) => (/^\[[^=]*$/.test(part) ? part.slice(1, -1) : part))
    .map((part) => part.replaceAll('\\.', '.'));

/** Returns the value at a path. `[key=text]` is the first element whose key has just that text. */
export const readPath = (root: Json, path: string): Json | undefined =>
  splitPath(path).reduce<Json | undefined>((node, part) => {
    if (!isList(node)) return asMap(node)[part];
    const [, key, text] = condition.exec(part) ?? [];
    return key === undefined
      ? node[Number(part)]
      : node.find((one) => String(propertyOf(one, key)) === text);
  }, root);

type Edit = (old: Json | undefined) => Json;

/** Turns an edit of the children that a part selects into an edit of their parent. */
type Selection = (part: string, edit: Edit, create: boolean) => Edit;

const atKey: Selection = (key, edit, create) => (node) => {
  const map = (node ?? {}) as JsonObject;
  return create || map[key] !== undefined ? { ...map, [key]: edit(map[key]) } : (node ?? null);
};

const atIndex: Selection = (part, edit, create) => (node) => {
  const [list, index] = [asList(node), Number(part)];
  if (index >= list.length + (create ? 1 : 0)) {
    fail(`index ${index} specified but only ${list.length} elements found`);
  }
  return list.toSpliced(index, 1, edit(list[index]));
};

const atAll: Selection = (_, edit) => (node) => asList(node).map(edit);

/** Selects an absent element, and discards its new value. */
const pastEnd: Selection = (_, edit) => (node) => {
  edit(undefined);
  return asList(node);
};

const atMatches: Selection = (part, edit, create) => (node) => {
  const [, key, pattern = ''] = condition.exec(part) ?? [];
  const expression = linearRegExp(pattern);
  const isMatch = (element: Json): boolean => {
    const value = key ? propertyOf(element, key) : element;
    return value !== undefined && expression.test(String(value));
  };
  const list = [...asList(node)];
  if (create && !list.some(isMatch)) list.push(key ? { [key]: pattern } : pattern);
  return list.map((element) => (isMatch(element) ? edit(element) : element));
};

const listSelections: readonly (readonly [RegExp, Selection])[] = [
  [/^\d+$/, atIndex],
  [/^\*$/, atAll],
  [/^-$/, pastEnd],
  [condition, atMatches],
];

/** Edits every field at a path. Returns undefined if there is none. */
export function writePath(root: Json, path: string, create: boolean, edit: Edit): Json | undefined {
  let isFound = false;
  const editField: Edit = (old) => {
    isFound = true;
    return edit(old);
  };
  const editRoot = splitPath(path).reduceRight((inner, part) => {
    const select = listSelections.find(([syntax]) => syntax.test(part))?.[1] ?? atKey;
    return select(part, inner, create);
  }, editField);
  const result = editRoot(root);
  return isFound ? result : undefined;
}
