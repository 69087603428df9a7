/** Splits a namespace into connected components, and orders their columns so that few lines cross. */
import { Graph, layout } from '@dagrejs/dagre';
import {
  type CallOrder,
  COLUMN,
  type GraphEdge,
  type GraphNode,
  groupBy,
  type Section,
} from './graph.ts';

export interface Component {
  /** The nodes of each column that has any, from top to bottom. */
  readonly columns: ReadonlyMap<number, readonly GraphNode[]>;
  readonly nodes: readonly GraphNode[];
  readonly neighbours: ReadonlyMap<GraphNode, readonly GraphNode[]>;
  /** Whether one of its workloads calls a Service. */
  readonly hasCaller: boolean;
}

/** A component with more edges keeps the order of its names, because dagre would block the page. */
const MAX_EDGES = 120;
const MAX_CACHED = 200;

export function componentsOf(
  section: Section,
  edges: readonly GraphEdge[],
  { ranks, callers, namesakes }: CallOrder,
): Component[] {
  const neighbours = new Map(section.nodes.map((node): [GraphNode, GraphNode[]] => [node, []]));
  for (const { from, to } of [...edges, ...namesakes]) {
    if (!neighbours.has(from) || !neighbours.has(to)) continue;
    neighbours.get(from)?.push(to);
    neighbours.get(to)?.push(from);
  }
  // Workloads decide the order, so that adding a Service or a ConfigMap moves no row.
  const rankOf = ({ owner, column }: GraphNode): number =>
    owner ? 0 : column === COLUMN.workload ? 1 : 2 + column;
  const placeOf = (node: GraphNode): number => ranks.get(node) ?? ranks.size + rankOf(node);
  const sorted = section.nodes.toSorted((a, b) => placeOf(a) - placeOf(b));
  const roots = new Map<GraphNode, GraphNode>();
  for (const root of sorted) {
    if (roots.has(root)) continue;
    const members = new Set([root]);
    for (const member of members) {
      roots.set(member, root);
      for (const next of neighbours.get(member) ?? []) members.add(next);
    }
  }
  // An entry goes with its workloads. If it leads to none, it comes first.
  const leaderOf = (members: readonly GraphNode[]): GraphNode =>
    members.find(({ column }) => column === COLUMN.workload) ?? (members[0] as GraphNode);
  return [...groupBy(sorted, (node) => roots.get(node)).values()]
    .sort((a, b) => placeOf(leaderOf(a)) - placeOf(leaderOf(b)))
    .map((members) => {
      const order =
        placeOf(leaderOf(members)) >= 0 && ranks.has(leaderOf(members))
          ? followWorkloads
          : untangle;
      const nodes = order(members, neighbours).sort((a, b) => a.column - b.column);
      const hasCaller = nodes.some((node) => callers.has(node));
      return { nodes, neighbours, hasCaller, columns: groupBy(nodes, ({ column }) => column) };
    });
}

/** Keeps the workloads' order, and puts every other node at the mean position of its inner neighbours. */
function followWorkloads(nodes: GraphNode[], neighbours: Component['neighbours']): GraphNode[] {
  const distanceOf = ({ column }: GraphNode): number => Math.abs(column - COLUMN.workload);
  const positions = new Map<GraphNode, number>();
  for (const node of nodes.toSorted((a, b) => distanceOf(a) - distanceOf(b))) {
    const inner = (neighbours.get(node) ?? []).flatMap((each) => positions.get(each) ?? []);
    const mean = inner.reduce((a, b) => a + b, 0) / inner.length;
    positions.set(node, inner.length > 0 ? mean : positions.size);
  }
  return nodes.toSorted(
    (a, b) =>
      (positions.get(a) ?? 0) - (positions.get(b) ?? 0) || Number(!a.service) - Number(!b.service),
  );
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
