/**
 * NetworkPolicies as rules of the packet filter: a chain for each Pod of the node that some policy
 * selects, one for what it may hear and one for what it may ask. What is allowed gets a mark there, and
 * what has none at the chain's end is dropped.
 */
import type { IptablesRule } from '../../host/net/rule.ts';
import type {
  LabelSelector,
  Namespace,
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
  Pod,
} from '../../api/types.gen.ts';
import { selectorMatches } from '../../k8s/client/index.ts';

export interface Cluster {
  readonly pods: readonly Pod[];
  readonly namespaces: readonly Namespace[];
  readonly policies: readonly NetworkPolicy[];
}

export const root = 'KUBE-NETWORK-POLICIES';
export const isOwn = (chain: string): boolean => chain === root || chain.startsWith('KNP-');

const allowedBit = 0x20000;
const allow: IptablesRule['target'] = { type: 'MARK', op: 'or', bits: allowedBit };
const mark = { value: allowedBit, mask: allowedBit };

type Side = 'Ingress' | 'Egress';

const ipOf = ({ status }: Pod): string | undefined => status?.podIP;
const hasNetwork = (pod: Pod): boolean =>
  pod.spec?.hostNetwork !== true &&
  ipOf(pod) !== undefined &&
  pod.status?.phase !== 'Succeeded' &&
  pod.status?.phase !== 'Failed';

const isOf = (side: Side, { spec }: NetworkPolicy): boolean =>
  spec.policyTypes?.includes(side) ?? (side === 'Ingress' || spec.egress !== undefined);

/** Chains by name, for the Pods of one node. */
export function chainsFor(
  cluster: Cluster,
  nodeName: string,
): Map<string, readonly IptablesRule[]> {
  const chains = new Map<string, readonly IptablesRule[]>();
  // Only who begins is asked.
  const first: IptablesRule[] = [
    { states: ['ESTABLISHED', 'RELATED'], target: { type: 'RETURN' } },
  ];
  for (const pod of cluster.pods) {
    if (pod.spec?.nodeName !== nodeName || !hasNetwork(pod)) continue;
    const here = cluster.policies.filter(
      ({ metadata, spec }) =>
        metadata.namespace === pod.metadata.namespace &&
        selectorMatches(spec.podSelector)(pod.metadata.labels),
    );
    for (const side of ['Egress', 'Ingress'] as const) {
      const policies = here.filter((policy) => isOf(side, policy));
      if (policies.length === 0) continue;
      const chain = `KNP-${side === 'Ingress' ? 'IN' : 'OUT'}-${ipOf(pod)}`;
      const comment = `${pod.metadata.namespace}/${pod.metadata.name}`;
      const address = `${ipOf(pod)}/32`;
      first.push({
        comment,
        ...(side === 'Ingress' ? { destination: address } : { source: address }),
        target: { type: 'jump', chain },
      });
      chains.set(chain, [
        ...policies.flatMap((policy) => allowed(cluster, policy, side, pod, chains)),
        {
          comment: 'no policy allows it',
          mark: { ...mark, isNot: true },
          target: { type: 'DROP' },
        },
        // The next chain begins anew.
        { target: { type: 'MARK', op: 'xor', bits: allowedBit } },
      ]);
    }
  }
  return chains.set(root, first);
}

function allowed(
  cluster: Cluster,
  { metadata, spec }: NetworkPolicy,
  side: Side,
  pod: Pod,
  chains: Map<string, readonly IptablesRule[]>,
): IptablesRule[] {
  const rules =
    side === 'Ingress'
      ? (spec.ingress ?? []).map(({ from, ports }) => ({ peers: from, ports }))
      : (spec.egress ?? []).map(({ to, ports }) => ({ peers: to, ports }));
  const comment = metadata.name;
  return rules.flatMap(({ peers = [], ports = [] }) => {
    const at = (address: string) =>
      side === 'Ingress' ? { source: address } : { destination: address };
    const to = (match: Partial<IptablesRule>, other?: Pod): IptablesRule[] =>
      portsOf(ports, side === 'Ingress' ? pod : other).map((port) => ({
        comment,
        ...match,
        ...port,
        target: allow,
      }));
    if (peers.length === 0) return to({});
    return peers.flatMap((peer) => {
      const { ipBlock } = peer;
      if (ipBlock === undefined) {
        return podsOf(cluster, peer, metadata.namespace ?? '').flatMap((other) =>
          to(at(`${ipOf(other)}/32`), other),
        );
      }
      const { cidr, except = [] } = ipBlock;
      if (except.length === 0) return to(at(cidr));
      // Exceptions turn back before anything is allowed.
      const chain = `KNP-BLOCK-${chains.size}`;
      chains.set(chain, [
        ...except.map((one): IptablesRule => ({ ...at(one), target: { type: 'RETURN' } })),
        ...to({}),
      ]);
      return [{ comment, ...at(cidr), target: { type: 'jump', chain } }];
    });
  });
}

function podsOf(
  { pods, namespaces }: Cluster,
  peer: NetworkPolicyPeer,
  own: string,
): readonly Pod[] {
  const all: LabelSelector = {};
  const spaces =
    peer.namespaceSelector === undefined
      ? new Set([own])
      : new Set(
          namespaces
            .filter(({ metadata }) => selectorMatches(peer.namespaceSelector)(metadata.labels))
            .map(({ metadata }) => metadata.name),
        );
  const matches = selectorMatches(peer.podSelector ?? all);
  return pods.filter(
    (pod) =>
      hasNetwork(pod) && spaces.has(pod.metadata.namespace ?? '') && matches(pod.metadata.labels),
  );
}

/** One match a port; a name means the port that the Pod who is asked calls so. */
function portsOf(
  ports: readonly NetworkPolicyPort[],
  asked: Pod | undefined,
): Pick<IptablesRule, 'protocol' | 'destinationPort'>[] {
  if (ports.length === 0) return [{}];
  return ports.flatMap(({ port, endPort, protocol = 'TCP' }) => {
    const kind = protocol.toLowerCase() as 'tcp' | 'udp';
    if (port === undefined) return [{ protocol: kind }];
    const from =
      typeof port === 'number'
        ? port
        : asked?.spec?.containers
            .flatMap((container) => container.ports ?? [])
            .find(({ name }) => name === port)?.containerPort;
    if (from === undefined) return [];
    return Array.from({ length: (endPort ?? from) - from + 1 }, (_, i) => ({
      protocol: kind,
      destinationPort: from + i,
    }));
  });
}
