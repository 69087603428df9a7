/** Orders workloads as a request meets them: those behind an entry first, and callers before what they call. */
import type { VisitorStream } from '../../lib/traffic/visitors.ts';
import {
  byName,
  type CallOrder,
  COLUMN,
  type GraphCall,
  type GraphEdge,
  type GraphNode,
  groupBy,
  isEntry,
} from './graph.ts';

/** Pairs each Service that selects nothing with the workload of its name. */
function namesakesOf(nodes: readonly GraphNode[], edges: readonly GraphEdge[]): GraphEdge[] {
  const linked = new Set(edges.map(({ from }) => from));
  return nodes
    .filter((node) => node.service && !linked.has(node))
    .flatMap((from) => {
      const to = nodes.find(
        ({ owner, name, section }) => owner && name === from.name && section === from.section,
      );
      return to ? { from, to, isBroken: false } : [];
    });
}

/**
 * Returns the order for nodes that are sorted by name. A call moves only its caller, so the order
 * does not show which Service a broken caller fails to reach.
 */
export function callOrderOf(
  nodes: readonly GraphNode[],
  edges: readonly GraphEdge[],
  streams: readonly VisitorStream[],
  assumed: readonly GraphCall[],
): CallOrder {
  const namesakes = namesakesOf(nodes, edges);
  const path = [...edges, ...namesakes].filter(({ from }) => from.service ?? isEntry(from));
  const [outgoing, incoming] = [groupBy(path, ({ from }) => from), groupBy(path, ({ to }) => to)];
  const workloadsBehind = (node: GraphNode): GraphNode[] =>
    node.column === COLUMN.workload
      ? [node]
      : (outgoing.get(node) ?? [])
          .flatMap(({ to }) => (to.column > node.column ? to : []))
          .sort((a, b) => Number(!a.owner) - Number(!b.owner) || byName(a, b))
          .flatMap(workloadsBehind);
  const services = groupBy(
    nodes.filter(({ service }) => service),
    ({ namespace, name }) => `${namespace}/${name}`,
  );
  const workloadsOf = (id: string): GraphNode[] =>
    (services.get(id) ?? []).flatMap(workloadsBehind);
  const calls = streams
    .flatMap((stream) => Object.entries(stream.calls ?? {}))
    .map(([from, to]) => ({ from: workloadsOf(from), to: to.flatMap(workloadsOf) }))
    .concat(assumed.map(({ from, to }) => ({ from: [from], to: workloadsBehind(to) })));
  const callers = new Set(calls.flatMap(({ from }) => from).sort(byName));
  const entries = nodes.filter(isEntry).sort((a, b) => a.column - b.column);

  const ranks = new Map(entries.map((entry) => [entry, -1]));
  const seen = new Set<GraphNode>();
  const leading = [...entries.flatMap(workloadsBehind), ...callers];
  const known = new Map<GraphNode, GraphNode[]>();
  function callersOf(node: GraphNode): GraphNode[] {
    const found =
      known.get(node) ??
      calls.flatMap(({ from, to }) => (to.includes(node) ? from : [])).sort(byName);
    known.set(node, found);
    return found;
  }
  function isCalledBy(node: GraphNode, caller: GraphNode): boolean {
    const found = new Set(callersOf(node));
    for (const each of found) for (const next of callersOf(each)) found.add(next);
    return found.has(caller);
  }
  function rank(node: GraphNode): void {
    if (seen.has(node)) return;
    seen.add(node);
    // In a cycle of calls, the workload that is met first stays first.
    for (const caller of callersOf(node)) if (!isCalledBy(caller, node)) rank(caller);
    ranks.set(node, ranks.size);
    for (const { from } of incoming.get(node) ?? []) workloadsBehind(from).forEach(rank);
  }
  const sections = new Set([...entries, ...leading].map(({ section }) => section));
  const others = nodes.filter(
    (node) =>
      sections.has(node.section) &&
      (node.owner ? !node.kind.endsWith('Job') : node.pod && incoming.has(node)),
  );
  [...leading, ...others.sort((a, b) => Number(!a.owner) - Number(!b.owner))].forEach(rank);
  return { ranks, callers, namesakes };
}
