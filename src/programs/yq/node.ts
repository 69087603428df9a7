/**
 * The values of yq: YAML nodes, which keep their order, style and comments, and which an expression
 * changes in place. Follows yqlib's candidate_node.go.
 */
import { checkLimit, type StepBudget } from '../../kernel/limits.ts';
import { maxDepth } from '../../lib/depth.ts';
import { scalarOf } from '../../lib/yaml/scalar.ts';
import { YqError } from './errors.ts';

export type Style = '' | 'single' | 'double' | 'literal' | 'folded' | 'flow' | 'tagged';

/** The document that a node was read from. */
export interface Origin {
  readonly document: number;
  readonly fileIndex: number;
  readonly filename: string;
  /** Whether operators take all documents at once, as in `eval-all`. */
  readonly isTogether: boolean;
}

export interface Node {
  kind: 'scalar' | 'seq' | 'map' | 'alias';
  tag: string;
  /** The text of a scalar, or the name of an alias. */
  value: string;
  style: Style;
  /** The items of a list, or the values of a map. In a map, each has a `key`. */
  items: Node[];
  key?: Node | undefined;
  parent?: Node | undefined;
  anchor?: string | undefined;
  /** The node that an alias refers to. */
  target?: Node | undefined;
  /** The comments above the node, after it on its line, and below it, each with its `#`. */
  head?: string | undefined;
  line?: string | undefined;
  foot?: string | undefined;
  /** The comments, blank lines and `---` at the start of a file. */
  leading?: string | undefined;
  origin?: Origin | undefined;
}

/** Returns the tag of a plain scalar. Unlike kubectl, yq reads `yes` and `on` as strings. */
export function resolveTag(text: string): string {
  const { type } = scalarOf(text);
  return type === 'bool' && !/^(true|false)$/i.test(text) ? '!!str' : `!!${type}`;
}

export const scalar = (value: string, tag = resolveTag(value)): Node => ({
  kind: 'scalar',
  tag,
  value,
  style: '',
  items: [],
});
export const stringNode = (text: string): Node => scalar(text, '!!str');
export const valueNode = (value: number | boolean | null): Node => scalar(String(value));

export const collection = (kind: 'seq' | 'map', items: readonly Node[] = []): Node =>
  setItems({ kind, tag: `!!${kind}`, value: '', style: '', items: [] }, items);

/** Replaces the items of a list or a map, and returns it. */
export function setItems(parent: Node, items: readonly Node[]): Node {
  parent.items = [];
  for (const item of items) addItem(parent, item, parent.kind === 'map' ? item.key : undefined);
  return parent;
}

/** Appends an item that has no other parent, and returns it. */
export function addItem(parent: Node, item: Node, key?: Node): Node {
  item.parent = parent;
  item.key = key;
  if (key !== undefined) key.parent = parent;
  parent.items.push(item);
  return item;
}

export const checkNodeDepth = (depth: number): number =>
  checkLimit(depth, maxDepth, 'levels of nesting');

/** Returns a deep copy, which has the position of the original without being in its parent. */
export function copyNode(node: Node, budget: StepBudget, depth = 0): Node {
  budget.spend();
  const items = node.items.map((item) => copyNode(item, budget, checkNodeDepth(depth + 1)));
  return setItems({ ...node, key: node.key && { ...node.key } }, items);
}

/** Gives a result the position of the node that it was computed from, and returns it. */
export function placeAt({ parent, key }: Node, result: Node): Node {
  return Object.assign(result, { parent, key: key && { ...key } });
}

export function resolveAlias(node: Node): Node {
  let found = node;
  for (let depth = 0; found.target !== undefined; checkNodeDepth(++depth)) found = found.target;
  return found;
}

/** Returns the values of a map, with those that `<<` merges into it. The map's own keys win. */
export function mergedItems(map: Node, budget: StepBudget, depth = 0): readonly Node[] {
  budget.spend(map.items.length / 16);
  if (!map.items.some(isMerge)) return map.items;
  const names = new Set(map.items.map(keyText));
  return map.items.flatMap((item) => {
    if (!isMerge(item)) return [item];
    return (item.kind === 'seq' ? item.items : [item])
      .map(resolveAlias)
      .filter(({ kind }) => kind === 'map')
      .flatMap((source) => mergedItems(source, budget, checkNodeDepth(depth + 1)))
      .filter((one) => !names.has(keyText(one)) && names.add(keyText(one)));
  });
}

const isMerge = ({ key }: Node): boolean => key?.tag === '!!merge';

/** Returns a copy in which each alias is replaced by its value. */
export function withoutAliases(node: Node, budget: StepBudget, depth = 0): Node {
  budget.spend();
  const real = resolveAlias(node);
  const items = (real.kind === 'map' ? mergedItems(real, budget) : real.items).map((item) =>
    withoutAliases(item, budget, checkNodeDepth(depth + 1)),
  );
  return setItems(placeAt(node, { ...real, anchor: undefined }), items);
}

export const keyText = ({ key }: Node): string => key?.value ?? '';

/** Returns a node's key in its map, or its index in its list. */
export const keyOf = (node: Node): Node | undefined =>
  node.parent?.kind === 'seq'
    ? placeAt(node, valueNode(node.parent.items.indexOf(node)))
    : node.key;

export function pathOf(node: Node): readonly Node[] {
  const path: Node[] = [];
  for (let at = node; at.parent !== undefined; at = at.parent) {
    const key = keyOf(at);
    if (key !== undefined) path.unshift(scalar(key.value, key.tag));
  }
  return path;
}

/** Formats a node's path for an error message. */
export const pathText = (node: Node): string =>
  pathOf(node)
    .map(({ tag, value }) => (tag === '!!int' ? `[${value}]` : `.${value}`))
    .join('')
    .replace(/^\./, '');

export function originOf(node: Node): Origin {
  let root = node;
  while (root.parent !== undefined) root = root.parent;
  return root.origin ?? { document: 0, fileIndex: 0, filename: '', isTogether: false };
}

export const isNull = ({ tag }: Node): boolean => tag === '!!null';
export const isNumber = ({ tag }: Node): boolean => tag === '!!int' || tag === '!!float';

export const isTruthy = (node: Node | undefined): boolean =>
  node !== undefined && !isNull(node) && !(node.tag === '!!bool' && /^false$/i.test(node.value));

/** Returns a scalar's number. Unlike kubectl, yq reads `0644` as decimal. */
export function numberOf({ value: text }: Node): number {
  if (/^-?\d+$/.test(text)) return Number(text);
  const { value } = scalarOf(text);
  if (typeof value === 'number') return value;
  throw new YqError(`strconv.ParseInt: parsing "${text}": invalid syntax`);
}

type Change = 'assign' | 'merge';

/** Whether a node takes an attribute from the source, or keeps its own. */
type Rule = (node: Node, source: Node, name: keyof Node) => boolean;

const keep: Rule = () => false;
const take: Rule = () => true;
const takeIfGiven: Rule = (_, source, name) => source[name] !== undefined;

const isEmpty = ({ kind, items }: Node): boolean => kind !== 'scalar' && items.length === 0;

/** Whether a node's style says nothing about how to write the source's value. */
const isStyleObsolete = (node: Node, source: Node): boolean =>
  isEmpty(node) || node.tag !== source.tag;

/** The rule for each attribute in an assignment, and in a merge of two maps. */
const attributeRules: Readonly<Record<keyof Node, Record<Change, Rule>>> = {
  parent: { assign: keep, merge: keep },
  key: { assign: keep, merge: keep },
  leading: { assign: keep, merge: keep },
  origin: { assign: keep, merge: keep },
  kind: { assign: take, merge: keep },
  tag: { assign: take, merge: keep },
  value: { assign: take, merge: keep },
  target: { assign: take, merge: keep },
  items: { assign: take, merge: keep },
  anchor: { assign: takeIfGiven, merge: takeIfGiven },
  head: { assign: takeIfGiven, merge: takeIfGiven },
  line: { assign: takeIfGiven, merge: takeIfGiven },
  foot: { assign: takeIfGiven, merge: takeIfGiven },
  style: {
    assign: (node, source) => node.style === '' || isStyleObsolete(node, source),
    merge: (node) => node.style === '' || isEmpty(node),
  },
};

const attributes = Object.keys(attributeRules) as readonly (keyof Node)[];

/** Gives a node those attributes of the source that it takes. All rules see the node as it was. */
export function takeAttributes(node: Node, source: Node, change: Change): void {
  const taken = attributes.filter((name) => attributeRules[name][change](node, source, name));
  for (const name of taken) (node as Record<keyof Node, unknown>)[name] = source[name];
}

/** Gives a node a copy of the source's value. Either may contain the other. */
export function assign(node: Node, source: Node, budget: StepBudget): void {
  if (node === source) return;
  // In `.a = .`, the inner copy of the node loses an obsolete style too.
  if (isStyleObsolete(node, source)) node.style = source.style;
  takeAttributes(node, copyNode(source, budget), 'assign');
  setItems(node, node.items);
}
