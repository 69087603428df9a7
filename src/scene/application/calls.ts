/** Finds the calls between workloads: those that stand-ins are assumed to make, and those that visitors have caused. */
import type { Assumptions } from '../../lib/assumptions.ts';
import type { VisitorStream } from '../../lib/traffic/visitors.ts';
import { hasStandIn } from '../text.ts';
import {
  COLUMN,
  createNode,
  type GraphCall,
  type GraphEdge,
  type GraphNode,
  groupBy,
  podsOf,
  type Scope,
  sectionKey,
} from './graph.ts';

/** Returns the assumptions of a workload's Pods, newest first, or else those of its last Pod. */
function assumptionsOf(node: GraphNode): readonly Assumptions[] {
  const current = podsOf(node)
    .filter(({ assumptions }) => assumptions !== undefined)
    .sort((a, b) => b.createdAt - a.createdAt)
    .flatMap(({ assumptions = [] }) => assumptions);
  return current.length > 0 ? current : (node.owner?.assumptions ?? []);
}

/** Returns the image that a stand-in replaces in a workload. One of an init container comes last. */
export function standInImageOf(node: GraphNode): string | undefined {
  const containers = podsOf(node)
    .findLast(hasStandIn)
    ?.containers.filter(({ isStandIn }) => isStandIn);
  return (containers?.find(({ isInit }) => !isInit) ?? containers?.[0] ?? assumptionsOf(node)[0])
    ?.image;
}

const idOf = (scope: Scope, name: string): string => `${sectionKey(scope)}/Service/${name}`;

/** Returns the assumed calls into open namespaces, and placeholders for called Services that do not exist. */
export function assumedCallsOf(
  nodes: readonly GraphNode[],
  isOpen: (namespace: string) => boolean,
): {
  calls: GraphCall[];
  missing: GraphNode[];
} {
  const services = new Map(
    nodes.filter(({ kind }) => kind === 'Service').map((node) => [idOf(node, node.name), node]),
  );
  const missing: GraphNode[] = [];
  function serviceOf(scope: Scope, name: string): GraphNode {
    const id = idOf(scope, name);
    let node = services.get(id);
    if (node === undefined) {
      const fields = { kind: 'Service', column: COLUMN.service };
      node = createNode({ ...scope, uid: `missing/${id}`, name }, fields);
      node.problems.push({ type: 'missing', wanted: name, found: '' });
      services.set(id, node);
      missing.push(node);
    }
    return node;
  }
  const calls = nodes.flatMap((from) => {
    const all = assumptionsOf(from).flatMap(({ container, image, calls: own }) =>
      own.map((call) => ({ ...call, container, image })),
    );
    const distinct = groupBy(all, (call) =>
      [call.container, call.namespace, call.service, call.port].join(),
    );
    const made = [...distinct.values()].flatMap(([newest]) =>
      newest && newest.need !== 'none' && isOpen(newest.namespace) ? newest : [],
    );
    return [
      ...groupBy(made, ({ namespace, service }) =>
        serviceOf({ cluster: from.cluster, namespace }, service),
      ),
    ].map(([to, assumed]) => ({ from, to, assumed }));
  });
  return { calls, missing };
}

/** Returns the calls that workloads without a stand-in have made for visitors. */
export function observedCallsOf(
  nodes: readonly GraphNode[],
  edges: readonly GraphEdge[],
  streams: readonly VisitorStream[],
): GraphCall[] {
  const services = groupBy(
    nodes.filter(({ service }) => service),
    ({ namespace, name }) => `${namespace}/${name}`,
  );
  const calls = new Map<string, GraphCall>();
  for (const [caller, called] of streams.flatMap((stream) => Object.entries(stream.calls ?? {})))
    for (const { from: service, to: from } of edges) {
      if (!services.get(caller)?.includes(service) || standInImageOf(from) !== undefined) continue;
      for (const to of called.flatMap((id) => services.get(id) ?? []))
        if (to.cluster === from.cluster)
          calls.set(`${from.key}>${to.key}`, { from, to, assumed: [] });
    }
  return [...calls.values()];
}
