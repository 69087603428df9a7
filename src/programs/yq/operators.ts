/** yq's comparisons and arithmetic, including `+` and `*` for lists and maps. */
import { checkTextLength, type StepBudget } from '../../kernel/limits.ts';
import { linearRegExp } from '../../kernel/regexp/linear.ts';
import { NotSimulatedError, YqError } from './errors.ts';
import { writeJson } from './json.ts';
import {
  addItem,
  assign,
  copyNode,
  isNull,
  isNumber,
  isTruthy,
  keyText,
  type Node,
  numberOf,
  pathText,
  placeAt,
  resolveTag,
  setItems,
  stringNode,
  takeAttributes,
} from './node.ts';

/** Whether a text matches a pattern with the wildcards `*` and `?`. */
export function matchesWildcards(text: string, pattern: string): boolean {
  if (!/[*?]/.test(pattern)) return text === pattern;
  const escaped = pattern.replaceAll(/[$()+.[\\\]^{|}]/g, '\\$&');
  return linearRegExp(`^${escaped.replaceAll('?', '.').replaceAll('*', '.*')}$`, 's').test(text);
}

/** `==`. It compares the text of scalars, so `1 == "1"`. Lists and maps are never equal. */
export function isEqual(left: Node | undefined, right: Node | undefined): boolean {
  if (left === undefined || isNull(left)) return right === undefined || isNull(right);
  return (
    left.kind === 'scalar' && right?.kind === 'scalar' && matchesWildcards(left.value, right.value)
  );
}

/** Orders nodes for `sort`: null, then booleans, then numbers by value and the rest by text. */
export function compareNodes(a: Node, b: Node): number {
  const rank = (node: Node) => (isNull(node) ? 0 : node.tag === '!!bool' ? 1 + +isTruthy(node) : 3);
  if (rank(a) < 3 || rank(b) < 3) return rank(a) - rank(b);
  if (isNumber(a) && isNumber(b)) return numberOf(a) - numberOf(b);
  return Number(a.value > b.value) - Number(a.value < b.value);
}

/** `<`, `<=`, `>` and `>=`. */
export function isOrdered(
  operator: string,
  left: Node | undefined,
  right: Node | undefined,
): boolean {
  const orEqual = operator.endsWith('=');
  if (left === undefined || right === undefined) return left === right && orEqual;
  if (left.kind !== 'scalar')
    throw new YqError(
      `${left.kind === 'map' ? 'maps' : 'arrays'} not yet supported for comparison`,
    );
  if (isNull(left) || isNull(right)) return isNull(left) && isNull(right) && orEqual;
  const isText = ({ tag }: Node) => tag === '!!str' || tag === '!!timestamp';
  if (![left, right].every(isNumber) && ![left, right].every(isText))
    throw new YqError(`${left.tag} not yet supported for comparison`);
  const order = compareNodes(left, right);
  return order === 0 ? orEqual : order > 0 === operator.startsWith('>');
}

const withNumber = (node: Node, number: number): Node => ({
  ...node,
  value: String(number),
  tag: resolveTag(String(number)),
});

/** Computes `+`, `-`, `/`, `%`, or `*` with its flags. The operands are not changed. */
export function calculate(operator: string, operands: readonly [Node, Node], budget: StepBudget) {
  const [left, right] = [copyNode(operands[0], budget), copyNode(operands[1], budget)];
  if (left.tag === '!!timestamp') throw new NotSimulatedError('arithmetic with dates');
  const areNumbers = isNumber(left) && isNumber(right);
  const [a, b] = areNumbers ? [numberOf(left), numberOf(right)] : [0, 0];
  if (operator === '+') return areNumbers ? withNumber(left, a + b) : add(left, right);
  if (operator === '-') return areNumbers ? withNumber(left, a - b) : subtract(left, right, budget);
  if (operator.startsWith('*'))
    return areNumbers ? withNumber(left, a * b) : multiply([left, right], operator, budget);
  if (areNumbers && b === 0) throw new YqError('cannot divide by 0');
  if (areNumbers) return withNumber(left, operator === '/' ? a / b : a % b);
  if (operator === '%') throw new YqError(`${left.tag} cannot be modulo by ${right.tag}`);
  if (left.tag !== '!!str' || right.tag !== '!!str')
    throw new YqError(`${left.tag} cannot be divided by ${right.tag}`);
  const pieces = left.value.split(right.value).map(stringNode);
  return setItems({ ...left, kind: 'seq', tag: '!!seq', value: '', style: '' }, pieces);
}

function add(left: Node, right: Node): Node {
  if (isNull(left)) return placeAt(left, right);
  if (left.kind !== 'seq' && left.kind !== right.kind)
    throw new YqError(
      `${right.tag} (${pathText(right)}) cannot be added to a ${left.tag} (${pathText(left)})`,
    );
  if (left.kind === 'scalar') {
    if (left.tag !== '!!str' && right.tag !== '!!str')
      throw new YqError(`${left.tag} cannot be added to ${right.tag}`);
    const value = left.value + (isNull(right) ? '' : right.value);
    checkTextLength(value.length);
    return { ...left, tag: '!!str', value };
  }
  const [first] = left.items;
  if (first === undefined) left.style = '';
  if (left.kind === 'map') {
    const items = new Map(left.items.map((item) => [keyText(item), item]));
    for (const item of right.items)
      items.set(keyText(item), placeAt(items.get(keyText(item)) ?? item, item));
    return setItems(left, [...items.values()]);
  }
  if (right.kind === 'seq' || isNull(right)) return setItems(left, [...left.items, ...right.items]);
  // A new item is quoted like the first one.
  if (first?.tag === right.tag) right.style = first.style;
  return setItems(left, [...left.items, right]);
}

function subtract(left: Node, right: Node, budget: StepBudget): Node {
  if (isNull(left)) return placeAt(left, right);
  if (left.tag === '!!str') throw new YqError('strings cannot be subtracted');
  if (left.kind === 'map') throw new YqError('maps not yet supported for subtraction');
  if (left.kind !== 'seq' || right.kind !== 'seq')
    throw new YqError(`${right.tag} (${pathText(right)}) cannot be subtracted from ${left.tag}`);
  const removed = new Set(right.items.map((item) => writeJson(item, 0, budget)));
  const rest = left.items.filter((item) => !removed.has(writeJson(item, 0, budget)));
  return setItems(left, rest);
}

function multiply([left, right]: readonly [Node, Node], flags: string, budget: StepBudget): Node {
  if (isNull(right)) return left;
  if (right.kind !== 'scalar' && (isNull(left) || left.kind === right.kind)) {
    left.leading ??= right.leading;
    merge(left, right, flags, budget);
    return left;
  }
  if ([left.tag, right.tag].sort().join() === '!!int,!!str')
    throw new NotSimulatedError('repeating a string');
  throw new YqError(`cannot multiply ${left.tag} with ${right.tag}`);
}

/**
 * Merges `source` into `node`.
 * @param flags `+` appends lists, `d` merges their items, `?` adds no keys, and `n` only adds keys.
 */
// oxlint-disable-next-line max-params -- two operands, and how to merge them
function merge(node: Node, source: Node, flags: string, budget: StepBudget): void {
  const areLists = node.kind === 'seq' && source.kind === 'seq';
  if (areLists && flags.includes('+')) add(node, source);
  else if (areLists && flags.includes('d')) {
    for (const [index, item] of source.items.entries()) {
      const old = node.items[index];
      if (old === undefined) addItem(node, item);
      else merge(old, item, flags, budget);
    }
  } else if (node.kind === 'map' && source.kind === 'map') {
    takeAttributes(node, source, 'merge');
    const own = new Map(node.items.map((item) => [keyText(item), item]));
    for (const item of source.items) {
      const old = own.get(keyText(item));
      if (old !== undefined) merge(old, item, flags, budget);
      else if (!flags.includes('?')) addItem(node, asBlock(item), item.key);
    }
  } else if (isNull(node) || !flags.includes('n')) assign(node, asBlock(source), budget);
}

/** Removes the flow style from a map and the maps in it, as a merge does with those that it adds. */
function asBlock(node: Node): Node {
  if (node.kind !== 'map') return node;
  node.style = '';
  for (const item of node.items) asBlock(item);
  return node;
}
