/**
 * Compares two Go values. Follows github.com/google/go-cmp cmp/compare.go and report_value.go. List
 * elements are matched by a shortest edit script, which is what go-cmp's heuristic finds for such
 * short lists.
 */
import { isDeepEqual } from '../../equal.ts';
import type { Json } from '../../../lib/json.ts';
import type { NamedValue, GoValue } from '../value.ts';

export interface DiffNode {
  readonly x: GoValue | undefined;
  readonly y: GoValue | undefined;
  readonly same: number;
  readonly different: number;
  /** The number of descendants, and the maximum depth below this node. */
  readonly children: number;
  readonly depth: number;
  readonly records: readonly DiffRecord[];
}

export interface DiffRecord {
  readonly key: string | undefined;
  readonly node: DiffNode;
}

const equal = (x: GoValue, y: GoValue): boolean =>
  isDeepEqual(x as unknown as Json, y as unknown as Json);

const leaf = (x: GoValue | undefined, y: GoValue | undefined): DiffNode => {
  const isSame = x !== undefined && y !== undefined && equal(x, y);
  return {
    x,
    y,
    same: isSame ? 1 : 0,
    different: isSame ? 0 : 1,
    children: 0,
    depth: 0,
    records: [],
  };
};

export function compare(x: GoValue, y: GoValue): DiffNode {
  if (x.is === 'struct' && y.is === 'struct') {
    return branch(
      x,
      y,
      x.fields.map(({ name, value }, i) => ({
        key: name,
        node: compare(value, (y.fields[i] as NamedValue).value),
      })),
    );
  }
  if (x.is === 'pointer' && y.is === 'pointer' && x.to !== undefined && y.to !== undefined) {
    return branch(x, y, [{ key: undefined, node: compare(x.to, y.to) }]);
  }
  if (x.is === 'list' && y.is === 'list' && x.items !== undefined && y.items !== undefined) {
    return branch(
      x,
      y,
      matchElements(x.items, y.items).map((node) => ({ key: undefined, node })),
    );
  }
  if (x.is === 'map' && y.is === 'map' && x.entries !== undefined && y.entries !== undefined) {
    return branch(x, y, entries(x.entries, y.entries, keyMark(x.type)));
  }
  return leaf(x, y);
}

function branch(x: GoValue, y: GoValue, records: readonly DiffRecord[]): DiffNode {
  let [same, different, children, depth] = [0, 0, 0, 0];
  for (const { node } of records) {
    same += node.same;
    different += node.different;
    children += node.children + 1;
    depth = Math.max(depth, node.depth + 1);
  }
  return { x, y, same, different, children, depth, records };
}

/** Returns the prefix that go-cmp puts on map keys that are not plain strings. */
export const keyMark = (type: string): string => (type === 'ResourceList' ? 's' : '');

function entries(
  x: readonly NamedValue[],
  y: readonly NamedValue[],
  mark: string,
): readonly DiffRecord[] {
  const names = [...new Set([...x, ...y].map(({ name }) => name))].sort();
  return names.map((name) => {
    const before = x.find((one) => one.name === name)?.value;
    const after = y.find((one) => one.name === name)?.value;
    const isBoth = before !== undefined && after !== undefined;
    return {
      key: mark + JSON.stringify(name),
      node: isBoth ? compare(before, after) : leaf(before, after),
    };
  });
}

/**
 * Matches two lists with the fewest edits. A modification costs as much as an insertion or a
 * deletion.
 */
function matchElements(x: readonly GoValue[], y: readonly GoValue[]): readonly DiffNode[] {
  const nodes = x.map((one) => y.map((other) => compare(one, other)));
  const costs: number[][] = [];
  for (let i = x.length; i >= 0; i--) {
    costs[i] = [];
    for (let j = y.length; j >= 0; j--) (costs[i] as number[])[j] = costAt(nodes, costs, i, j);
  }
  return walk(x, y, nodes, costs);
}

const cost = (costs: number[][], i: number, j: number): number => costs[i]?.[j] ?? Infinity;

function costAt(
  nodes: readonly (readonly DiffNode[])[],
  costs: number[][],
  i: number,
  j: number,
): number {
  const node = nodes[i]?.[j];
  const deletion = cost(costs, i + 1, j) + 1;
  const insertion = cost(costs, i, j + 1) + 1;
  if (node === undefined)
    return deletion === Infinity && insertion === Infinity ? 0 : Math.min(deletion, insertion);
  const step = node.different === 0 ? 0 : isSimilar(node) ? 1 : Infinity;
  return Math.min(deletion, insertion, cost(costs, i + 1, j + 1) + step);
}

const isSimilar = ({ same, different }: DiffNode): boolean => same + 1 >= different;

// oxlint-disable-next-line max-params -- two lists and their comparison and cost tables
function walk(
  x: readonly GoValue[],
  y: readonly GoValue[],
  nodes: readonly (readonly DiffNode[])[],
  costs: number[][],
): readonly DiffNode[] {
  const found: DiffNode[] = [];
  for (let i = 0, j = 0; i < x.length || j < y.length;) {
    const node = nodes[i]?.[j];
    const here = cost(costs, i, j);
    const step =
      node === undefined ? Infinity : node.different === 0 ? 0 : isSimilar(node) ? 1 : Infinity;
    if (node !== undefined && here === cost(costs, i + 1, j + 1) + step) {
      found.push(node);
      i += 1;
      j += 1;
    } else if (here === cost(costs, i + 1, j) + 1) found.push(leaf(x[i++], undefined));
    else found.push(leaf(undefined, y[j++]));
  }
  return found;
}
