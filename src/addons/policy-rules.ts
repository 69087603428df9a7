/**
 * Converts NetworkPolicies into packet filter rules: an ingress and an egress chain for each Pod on
 * the node that a policy selects. Allowed packets are marked, and unmarked packets are dropped at
 * the end of the chain.
 */
import type { IptablesRule } from '../host/net/rule.ts';
import type {
  LabelSelector,
  Namespace,
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
  Pod,
} from '../api/types.gen.ts';
import { selectorMatches } from '../k8s/client/index.ts';

export interface PolicySources {
  readonly pods: readonly Pod[];
  readonly namespaces: readonly Namespace[];
  readonly policies: readonly NetworkPolicy[];
}

export const rootChain = 'KUBE-NETWORK-POLICIES';
export const isPolicyChain = (chain: string): boolean =>
  chain === rootChain || chain.startsWith('KNP-');

const allowedBit = 0x20000;
const allow: IptablesRule['target'] = { type: 'MARK', bits: allowedBit, mask: allowedBit };
const mark = { value: allowedBit, mask: allowedBit };

export type Side = 'Ingress' | 'Egress';

const ipOf = ({ status }: Pod): string | undefined => status?.podIP;
const hasNetwork = (pod: Pod): boolean =>
  pod.spec?.hostNetwork !== true &&
  ipOf(pod) !== undefined &&
  pod.status?.phase !== 'Succeeded' &&
  pod.status?.phase !== 'Failed';

export const appliesTo = (side: Side, { spec }: NetworkPolicy): boolean =>
  spec.policyTypes?.includes(side) ?? (side === 'Ingress' || spec.egress !== undefined);

/** Returns the policies that select a Pod and limit its traffic in one direction. */
export const isolatingPolicies = (
  policies: readonly NetworkPolicy[],
  pod: Pod,
  side: Side,
): NetworkPolicy[] =>
  policies.filter(
    (policy) =>
      policy.metadata.namespace === pod.metadata.namespace &&
      appliesTo(side, policy) &&
      selectorMatches(policy.spec.podSelector)(pod.metadata.labels),
  );

/** Chains by name, for the Pods of one node. */
export function buildPolicyChains(
  cluster: PolicySources,
  nodeName: string,
): Map<string, readonly IptablesRule[]> {
  const chains = new Map<string, readonly IptablesRule[]>();
  // Only new connections are checked.
  const first: IptablesRule[] = [
    { states: ['ESTABLISHED', 'RELATED'], target: { type: 'RETURN' } },
  ];
  for (const pod of cluster.pods) {
    if (pod.spec?.nodeName !== nodeName || !hasNetwork(pod)) continue;
    for (const side of ['Egress', 'Ingress'] as const) {
      const policies = isolatingPolicies(cluster.policies, pod, side);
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
        ...policies.flatMap((policy) => allowRules(cluster, policy, side, pod, chains)),
        {
          comment: 'no policy allows it',
          mark: { ...mark, isNot: true },
          target: { type: 'DROP' },
        },
        // Clear the mark for the next chain.
        { target: { type: 'MARK', bits: allowedBit, mask: 0 } },
      ]);
    }
  }
  return chains.set(rootChain, first);
}

interface PolicyRule {
  readonly peers: readonly NetworkPolicyPeer[];
  readonly ports: readonly NetworkPolicyPort[];
}

/** Returns a policy's rules for one direction. An empty list of peers or ports allows all. */
export const rulesOf = ({ spec }: NetworkPolicy, side: Side): PolicyRule[] =>
  side === 'Ingress'
    ? (spec.ingress ?? []).map(({ from = [], ports = [] }) => ({ peers: from, ports }))
    : (spec.egress ?? []).map(({ to = [], ports = [] }) => ({ peers: to, ports }));

function allowRules(
  cluster: PolicySources,
  policy: NetworkPolicy,
  side: Side,
  pod: Pod,
  chains: Map<string, readonly IptablesRule[]>,
): IptablesRule[] {
  const { metadata } = policy;
  const comment = metadata.name;
  return rulesOf(policy, side).flatMap(({ peers, ports }) => {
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
      // Excepted ranges return before any rule allows them.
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
  { pods, namespaces }: PolicySources,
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

/** Returns a port's number. A named port is resolved on the destination Pod. */
export const portNumberOf = (
  port: number | string,
  destination: Pod | undefined,
): number | undefined =>
  typeof port === 'number'
    ? port
    : destination?.spec?.containers
        .flatMap((container) => container.ports ?? [])
        .find(({ name }) => name === port)?.containerPort;

/** Returns one match per port. */
function portsOf(
  ports: readonly NetworkPolicyPort[],
  destination: Pod | undefined,
): Pick<IptablesRule, 'protocol' | 'destinationPort'>[] {
  if (ports.length === 0) return [{}];
  return ports.flatMap(({ port, endPort, protocol = 'TCP' }) => {
    const kind = protocol.toLowerCase() as 'tcp' | 'udp';
    if (port === undefined) return [{ protocol: kind }];
    const from = portNumberOf(port, destination);
    if (from === undefined) return [];
    return Array.from({ length: (endPort ?? from) - from + 1 }, (_, i) => ({
      protocol: kind,
      destinationPort: from + i,
    }));
  });
}
