/**
 * Chooses the node that announces an address. Every speaker computes this by itself, and those that
 * see the same speakers alive get the same result. Upstream: speaker/layer2_controller.go.
 */
import type { EndpointSlice, Node, Service } from '../../api/types.gen.ts';
import { bytesOf } from '../../kernel/bytes.ts';
import { hexDigest } from '../../lib/hashes/sha256.ts';
import { type Pool, matchesAny } from './pools.ts';
import type { L2Advertisement } from './resources.ts';

const excludeLabel = 'node.kubernetes.io/exclude-from-external-load-balancers';

export interface Election {
  readonly service: Service;
  readonly ip: string;
  readonly pool: Pool;
  readonly slices: readonly EndpointSlice[];
  readonly advertisements: readonly L2Advertisement[];
  /** The nodes whose speakers are alive. */
  readonly nodes: readonly Node[];
  readonly ignoresExcludeLabel: boolean;
}

/** Returns the advertisements that let a node announce the pool's addresses. */
export const advertisementsFor = (
  { advertisements, pool }: Election,
  node: Node,
): L2Advertisement[] =>
  advertisements.filter(({ spec = {} }) => {
    const { ipAddressPools = [], ipAddressPoolSelectors = [], nodeSelectors = [] } = spec;
    const hasPool =
      ipAddressPools.length + ipAddressPoolSelectors.length === 0 ||
      ipAddressPools.includes(pool.name) ||
      matchesAny(ipAddressPoolSelectors, pool.object.metadata.labels);
    return (
      hasPool && (nodeSelectors.length === 0 || matchesAny(nodeSelectors, node.metadata.labels))
    );
  });

const hasNoNetwork = ({ status }: Node): boolean =>
  (status?.conditions ?? []).some(
    (one) => one.type === 'NetworkUnavailable' && one.status === 'True',
  );

/** Returns the eligible node with the lowest SHA-256 of `NODE#IP`. */
export function electNode(election: Election): Node | undefined {
  const { service, ip, slices, nodes, ignoresExcludeLabel } = election;
  const endpoints = slices
    .flatMap((slice) => slice.endpoints ?? [])
    .filter(({ conditions }) => conditions?.ready !== false || conditions.serving === true);
  const isLocal = service.spec?.externalTrafficPolicy === 'Local';
  const rank = ({ metadata }: Node) => hexDigest([...bytesOf(`${metadata.name}#${ip}`)]);
  return nodes
    .filter(
      (node) =>
        !hasNoNetwork(node) &&
        (ignoresExcludeLabel || node.metadata.labels?.[excludeLabel] === undefined) &&
        advertisementsFor(election, node).length > 0 &&
        endpoints.some(({ nodeName }) => !isLocal || nodeName === node.metadata.name),
    )
    .map((node) => ({ node, hash: rank(node) }))
    .toSorted((a, b) => (a.hash < b.hash ? -1 : 1))[0]?.node;
}
