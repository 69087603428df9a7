/** Splits a namespace into connected components, and orders their columns so that few lines cross. */
import { Graph, layout } from '@dagrejs/dagre';
import { COLUMN, type GraphEdge, type GraphNode, groupBy, type Section } from './graph.ts';

export interface Component {
  /** The nodes of each column that has any, from top to bottom. */
  readonly columns: ReadonlyMap<number, readonly GraphNode[]>;
  readonly nodes: readonly GraphNode[];
  readonly neighbours: ReadonlyMap<GraphNode, readonly GraphNode[]>;
}

/** A component with more edges keeps the order of its names, because dagre would block the page. */
const MAX_EDGES = 120;
const MAX_CACHED = 200;

export function componentsOf(section: Section, edges: readonly GraphEdge[]): Component[] {
  const neighbours = new Map(section.nodes.map((node): [GraphNode, GraphNode[]] => [node, []]));
  for (const { from, to } of edges) {
    if (!neighbours.has(from) || !neighbours.has(to)) continue;
    neighbours.get(from)?.push(to);
    neighbours.get(to)?.push(from);
  }
  // Workloads decide the order, so that adding a Service or a ConfigMap moves no row.
  const rankOf = ({ owner, column }: GraphNode): number =>
    owner ? 0 : column === COLUMN.workload ? 1 : 2 + column;
  const sorted = section.nodes.toSorted((a, b) => rankOf(a) - rankOf(b));
  const roots = new Map<GraphNode, GraphNode>();
  for (const root of sorted) {
    if (roots.has(root)) continue;
    const members = new Set([root]);
    for (const member of members) {
      roots.set(member, root);
      for (const next of neighbours.get(member) ?? []) members.add(next);
    }
  }
  return [...groupBy(sorted, (node) => roots.get(node)).values()].map((members) => {
    const nodes = untangle(members, neighbours).sort((a, b) => a.column - b.column);
    return { nodes, neighbours, columns: groupBy(nodes, ({ column }) => column) };
  });
}

/** An edge between two node indexes, and the number of columns that it advances. */
type IndexEdge = readonly [from: number, to: number, length: number];

function untangle(nodes: GraphNode[], neighbours: Component['neighbours']): GraphNode[] {
  const edges = nodes.flatMap((from, index) =>
    (neighbours.get(from) ?? [])
      .filter((to) => to.column > from.column)
      .map((to): IndexEdge => [index, nodes.indexOf(to), to.column - from.column]),
  );
  const crowded = [...groupBy(nodes, ({ column }) => column).values()].filter(
    ({ length }) => length > 1,
  );
  if (crowded.length < 2 || edges.length > MAX_EDGES) return nodes;
  const positions = positionsOf(nodes.length, edges);
  const positionOf = (node: GraphNode | undefined): number =>
    positions[nodes.indexOf(node as GraphNode)] ?? 0;
  // The mirror image has as few crossings. Use the one that is nearer to the order of the names.
  const sign = positionOf(crowded[0]?.[0]) > positionOf(crowded[0]?.at(-1)) ? -1 : 1;
  return nodes.toSorted((a, b) => sign * (positionOf(a) - positionOf(b)));
}

const cache = new Map<string, readonly number[]>();

/** Returns each node's position within its column, in dagre's layered layout. */
function positionsOf(length: number, edges: readonly IndexEdge[]): readonly number[] {
  const signature = `${length} ${edges.join(' ')}`;
  const known = cache.get(signature);
  if (known !== undefined) return known;
  const graph = new Graph().setGraph({ rankdir: 'LR' });
  const labels = Array.from({ length }, () => ({ width: 1, height: 1, y: 0 }));
  labels.forEach((label, index) => graph.setNode(`n${index}`, label));
  for (const [from, to, minlen] of edges) graph.setEdge(`n${from}`, `n${to}`, { minlen });
  layout(graph);
  const positions = labels.map(({ y }) => y);
  if (cache.size >= MAX_CACHED) cache.clear();
  cache.set(signature, positions);
  return positions;
}
