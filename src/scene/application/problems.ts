/** Checks references. Each check reports only what certainly fails. */
import type { BackendView, CardView, PodView, ServiceView } from '../../worker/protocol.ts';
import { type GraphNode, type Labels, pairsOf, podsOf, type Problem } from './graph.ts';

const listOf = (values: readonly (string | number)[]): string => [...new Set(values)].join(', ');

/** Compares a selector that matches nothing with the workload that it most likely means. */
export function selectorProblem(
  { selector, name }: ServiceView,
  workloads: readonly GraphNode[],
  served: ReadonlySet<GraphNode>,
): { problem: Problem; nearest: GraphNode | undefined } {
  const pairs = Object.entries(selector);
  const labelsOf = (node: GraphNode): Labels =>
    node.owner?.podLabels ?? podsOf(node)[0]?.labels ?? {};
  function similarity(node: GraphNode): number {
    const labels = labelsOf(node);
    const keys = pairs.filter(([key]) => Object.hasOwn(labels, key)).length;
    const values = pairs.filter(([, value]) => Object.values(labels).includes(value)).length;
    // A common key, such as `app`, says nothing about a workload that already has a Service.
    return (served.has(node) ? 0 : keys) + 2 * values + (node.name === name ? 4 : 0);
  }
  const nearest = workloads
    .map((node) => ({ node, score: similarity(node) }))
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score)[0]?.node;
  const labels = nearest ? labelsOf(nearest) : {};
  const unmet = pairs.filter(([key, value]) => labels[key] !== value);
  const found = unmet.every(([key]) => Object.hasOwn(labels, key))
    ? unmet.map(([key]) => `${key}=${labels[key]}`)
    : pairsOf(labels);
  const wanted = listOf(pairsOf(Object.fromEntries(unmet)));
  return { nearest, problem: { type: 'selector', wanted, found: listOf(found) } };
}

/** Compares a Service's target ports with the ports that its Pods really listen on. */
export function targetPortProblems(
  { mappings = [], clusterIP }: ServiceView,
  pods: readonly PodView[],
): Problem[] {
  // Clients of a headless Service connect to the Pods, on any port.
  if (pods.length === 0 || clusterIP === 'None') return [];
  const named = pods.flatMap(({ namedPorts = [] }) => namedPorts);
  const ready = pods.filter(({ look }) => look === 'ready');
  // A Pod without open ports may be starting, on the host's network, or on a hollow node.
  const isKnown = ready.length > 0 && ready.every(({ listening = [] }) => listening.length > 0);
  const open = new Set(ready.flatMap(({ listening = [] }) => listening));
  return mappings.flatMap(({ target, protocol }): Problem[] => {
    const ports =
      typeof target === 'number'
        ? [target]
        : named.filter(({ name }) => name === target).map(({ port }) => port);
    if (ports.length === 0)
      return [
        { type: 'portName', wanted: `${target}`, found: listOf(named.map(({ name }) => name)) },
      ];
    if (protocol !== 'TCP' || !isKnown || ports.some((port) => open.has(port))) return [];
    return [{ type: 'targetPort', wanted: listOf(ports), found: listOf([...open]) }];
  });
}

export function backendProblems(
  kind: string,
  { port }: BackendView,
  service: ServiceView | undefined,
): Problem[] {
  if (port === undefined || service?.mappings === undefined || service.type === 'ExternalName')
    return [];
  const offered = service.mappings.map(
    (each) => (typeof port === 'string' && each.name) || each.port,
  );
  // ingress-nginx also accepts a Service's target port.
  const isTarget = kind === 'Ingress' && service.mappings.some(({ target }) => target === port);
  if (offered.includes(port) || isTarget) return [];
  return [{ type: 'servicePort', wanted: `${service.name}:${port}`, found: listOf(offered) }];
}

/** Checks a key of a ConfigMap or Secret, whose note lists its keys. */
export const keyProblems = (key: string | undefined, card: CardView | undefined): Problem[] =>
  key === undefined || card === undefined || card.note.split(', ').includes(key)
    ? []
    : [{ type: 'key', wanted: key, found: card.note }];
