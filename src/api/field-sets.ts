/**
 * Sets of fields, stored in the format of managedFields (FieldsV1): a tree whose keys are `f:name`
 * (field), `k:{"name":"a"}` (list item by key) and `v:"x"` (item of a set). A node is itself a
 * member if it is empty or has the key `.`. Nodes are shared and immutable. Follows
 * sigs.k8s.io/structured-merge-diff fieldpath.
 */
import { goQuote } from '../lib/go/text.ts';
import type { Json, JsonObject } from '../lib/json.ts';

/** A node of the tree. The root node is the whole set. */
export type FieldSet = JsonObject;

export const leaf: FieldSet = Object.freeze({});
export const noFields: FieldSet = leaf;

const isMember = (node: FieldSet): boolean => {
  for (const key in node) if (key !== '.') return node['.'] !== undefined;
  return true;
};

const below = (node: FieldSet | undefined, key: string): FieldSet | undefined =>
  node?.[key] as FieldSet | undefined;

/** Returns a node with these children, or undefined if it has none and is not a member. */
export function makeNode(
  member: boolean,
  children: Readonly<Record<string, FieldSet | undefined>>,
): FieldSet | undefined {
  const node: Record<string, FieldSet> = {};
  if (member) node['.'] = leaf;
  let count = 0;
  for (const key of Object.keys(children).sort()) {
    const kid = children[key];
    if (kid === undefined || key === '.') continue;
    node[key] = kid;
    count++;
  }
  if (count > 0) return node;
  return member ? leaf : undefined;
}

type Rule = (a: FieldSet | undefined, b: FieldSet | undefined) => FieldSet | undefined;

/** Combines the children of two nodes with a rule. */
function combine(
  a: FieldSet | undefined,
  b: FieldSet | undefined,
  member: boolean,
  rule: Rule,
): FieldSet | undefined {
  const children: Record<string, FieldSet | undefined> = {};
  for (const key in a) if (key !== '.') children[key] = rule(below(a, key), below(b, key));
  for (const key in b) {
    if (key !== '.' && below(a, key) === undefined) children[key] = rule(undefined, below(b, key));
  }
  return makeNode(member, children);
}

const unionNodes: Rule = (a, b) => {
  if (a === undefined || b === undefined || a === b) return a ?? b;
  return combine(a, b, isMember(a) || isMember(b), unionNodes);
};

const differenceNodes: Rule = (a, b) => {
  if (a === undefined || b === undefined) return a;
  return combine(a, b, isMember(a) && !isMember(b), differenceNodes);
};

const intersectionNodes: Rule = (a, b) => {
  if (a === undefined || b === undefined) return undefined;
  return combine(a, b, isMember(a) && isMember(b), intersectionNodes);
};

const atRoot =
  (rule: Rule) =>
  (a: FieldSet, b: FieldSet): FieldSet =>
    combine(a, b, false, rule) ?? noFields;

export const union = atRoot(unionNodes);
/** Returns the paths in `a` that are not in `b`. Descendants of a path in `b` are kept. */
export const difference = atRoot(differenceNodes);
export const intersection = atRoot(intersectionNodes);

/** Whether a whole set is empty. For an inner node, empty would mean "member". */
export const isEmptySet = (set: FieldSet): boolean => {
  for (const _ in set) return false;
  return true;
};

/** Whether the node exists and is itself a member. */
export const hasMember = (node: FieldSet | undefined): boolean =>
  node !== undefined && isMember(node);

export const childNode = below;

/**
 * Returns the path element of a list item with these keys:
 * `k:{"containerPort":80,"protocol":"TCP"}`.
 */
export function keyElement(keys: Readonly<Record<string, Json>>): string {
  const parts = Object.keys(keys)
    .sort()
    .map((key) => `${JSON.stringify(key)}:${JSON.stringify(keys[key])}`);
  return `k:{${parts.join(',')}}`;
}

/** Returns the path element of a set's item: `v:"x"`. */
export const valueElement = (value: Json): string => `v:${JSON.stringify(value)}`;

/** Lists a set's paths as conflict messages show them: `.spec.containers[name="a"].image`. */
export function pathsOf(set: FieldSet): readonly string[] {
  const paths: string[] = [];
  collectPaths(set, '', paths);
  return paths;
}

/** Collects the members at this level first, and then their descendants. */
function collectPaths(node: FieldSet, prefix: string, paths: string[]): void {
  const keys = Object.keys(node)
    .filter((key) => key !== '.')
    .sort();
  for (const key of keys) {
    if (hasMember(below(node, key))) paths.push(prefix + elementText(key));
  }
  for (const key of keys) collectPaths(below(node, key) ?? leaf, prefix + elementText(key), paths);
}

/** Formats one path element: `.name` or `[name="a"]`. */
export function elementText(element: string): string {
  const rest = element.slice(2);
  if (element.startsWith('f:')) return `.${rest}`;
  if (element.startsWith('i:')) return `[${rest}]`;
  if (element.startsWith('v:')) return `[=${valueText(JSON.parse(rest) as Json)}]`;
  const keys = JSON.parse(rest) as Readonly<Record<string, Json>>;
  return `[${Object.keys(keys)
    .map((key) => `${key}=${valueText(keys[key] ?? null)}`)
    .join(',')}]`;
}

const valueText = (value: Json): string =>
  typeof value === 'string' ? goQuote(value) : JSON.stringify(value);
