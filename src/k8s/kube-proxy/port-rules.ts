/** The iptables rules of one Service port, chain by chain. */
import { type IptablesRule, type RuleTarget, jump } from '../../host/net/rule.ts';
import { endpointChain } from './chain-names.ts';
import type { Balancer, PortPlan } from './port-plan.ts';
import type { ProxiedPort } from './service-ports.ts';

export interface MasqueradeOptions {
  /** The address range of all Pods (`--cluster-cidr`). If undefined, no source counts as a Pod. */
  readonly clusterCidr: string | undefined;
  readonly isMasqueradingAll?: boolean;
}

type Rules = readonly IptablesRule[];
type NamedChain = readonly [name: string, rules: Rules];

const masquerade = jump('KUBE-MARK-MASQ');

/** Returns a rule for the port at each of the addresses. */
const rulesAt = (
  { name, protocol, port }: ProxiedPort,
  ips: readonly string[],
  note: string,
  target: RuleTarget,
): Rules =>
  ips.map((destination) => ({
    comment: `${name} ${note}`,
    protocol,
    destination,
    destinationPort: port,
    target,
  }));

const blockingOf = ({ isDead }: PortPlan): [note: string, target: RuleTarget] =>
  isDead ? ['has no endpoints', { type: 'REJECT' }] : ['has no local endpoints', { type: 'DROP' }];

/** The rules that a port adds to each of the chains that all ports share. */
export const sharedRules = {
  healthCheck({ port: { name, healthCheckNodePort: destinationPort } }: PortPlan): Rules {
    if (destinationPort === 0) return [];
    const comment = `${name} health check node port`;
    return [{ comment, protocol: 'tcp', destinationPort, target: { type: 'ACCEPT' } }];
  },

  blockedInside: (plan: PortPlan): Rules =>
    plan.inside ? [] : rulesAt(plan.port, [plan.port.clusterIP], ...blockingOf(plan)),

  blockedOutside(plan: PortPlan): Rules {
    if (plan.outside) return [];
    const { name, protocol, nodePort, externalIPs, loadBalancerIPs } = plan.port;
    const [note, target] = blockingOf(plan);
    const rules = rulesAt(plan.port, [...externalIPs, ...loadBalancerIPs], note, target);
    if (nodePort === 0) return rules;
    const comment = `${name} ${note}`;
    return [...rules, { comment, isToLocal: true, protocol, destinationPort: nodePort, target }];
  },

  blockedSources: ({ port, firewall }: PortPlan): Rules =>
    firewall
      ? rulesAt(port, port.loadBalancerIPs, `traffic not accepted by ${firewall}`, { type: 'DROP' })
      : [],

  nodePort: ({ port: { name, protocol, nodePort }, external }: PortPlan): Rules =>
    external && nodePort !== 0
      ? [{ comment: name, protocol, destinationPort: nodePort, target: jump(external) }]
      : [],

  addresses({ port, inside, external, firewall }: PortPlan): Rules {
    const internal = inside
      ? rulesAt(port, [port.clusterIP], 'cluster IP', jump(inside.chain))
      : [];
    if (!external) return internal;
    return [
      ...internal,
      ...rulesAt(port, port.externalIPs, 'external IP', jump(external)),
      ...rulesAt(port, port.loadBalancerIPs, 'loadbalancer IP', jump(firewall ?? external)),
    ];
  },
};

/** Returns a port's own nat chains in order. If a name recurs, its rules are the same. */
export function ownChains(plan: PortPlan, options: MasqueradeOptions): NamedChain[] {
  const { port, external, firewall } = plan;
  const chains: NamedChain[] = [];
  const endpointChains: NamedChain[] = [];
  if (external) chains.push([external, externalRules(plan, options)]);
  if (external && firewall) chains.push([firewall, firewallRules(port, jump(external))]);
  for (const balancer of [plan.cluster, plan.local]) {
    if (!balancer) continue;
    const backends = backendsOf(port, balancer);
    const rules = balancingRules(port, backends);
    const mark = balancer === plan.inside ? clusterIpMasquerade(port, options) : undefined;
    if (mark) chains.unshift([balancer.chain, [mark, ...rules]]);
    else chains.push([balancer.chain, rules]);
    for (const backend of backends) endpointChains.push([backend.chain, backend.rules]);
  }
  return chains.concat(endpointChains);
}

function externalRules(
  { port, cluster, outside }: PortPlan,
  { clusterCidr: source }: MasqueradeOptions,
): Rules {
  const traffic = `traffic for ${port.name} external destinations`;
  const rest = outside ? [{ target: jump(outside.chain) }] : [];
  if (!port.isExternalLocal)
    return [{ comment: `masquerade ${traffic}`, target: masquerade }, ...rest];
  // Pods and the node itself are exempt from the policy Local, so an exposed port has this chain.
  const target = jump((cluster as Balancer).chain);
  return [
    ...(source === undefined ? [] : [{ comment: `pod ${traffic}`, source, target }]),
    { comment: `masquerade LOCAL ${traffic}`, isFromLocal: true, target: masquerade },
    { comment: `route LOCAL ${traffic}`, isFromLocal: true, target },
    ...rest,
  ];
}

const firewallRules = ({ name, sourceRanges }: ProxiedPort, target: RuleTarget): Rules =>
  sourceRanges.map((source) => ({ comment: `${name} loadbalancer IP`, source, target }));

/** Returns the rule that makes responses return through this node, if the options ask for one. */
function clusterIpMasquerade(
  { name, protocol, clusterIP: destination, port: destinationPort }: ProxiedPort,
  { isMasqueradingAll, clusterCidr: notSource }: MasqueradeOptions,
): IptablesRule | undefined {
  const comment = `${name} cluster IP`;
  const target = masquerade;
  if (isMasqueradingAll) return { comment, protocol, destination, destinationPort, target };
  return notSource
    ? { comment, protocol, destination, destinationPort, notSource, target }
    : undefined;
}

/** An endpoint's KUBE-SEP chain, and the comment of the jumps to it. */
interface Backend {
  readonly chain: string;
  readonly comment: string;
  readonly rules: Rules;
}

function backendsOf(
  { name, protocol, stickySeconds }: ProxiedPort,
  { endpoints }: Balancer,
): Backend[] {
  return endpoints.map(({ ip, address }) => {
    const chain = endpointChain(name, protocol, address);
    const target = { type: 'DNAT', to: address } as const;
    const rules: Rules = [
      // Without this, a Pod that reaches itself would not recognize the response.
      { comment: name, source: ip, target: masquerade },
      stickySeconds === undefined
        ? { comment: name, protocol, target }
        : { comment: name, recent: { name: chain, op: 'set' }, protocol, target },
    ];
    return { chain, comment: `${name} -> ${address}`, rules };
  });
}

/** Returns rules that give each backend an equal share, but keep a recent client at its backend. */
function balancingRules(
  { stickySeconds: seconds }: ProxiedPort,
  backends: readonly Backend[],
): Rules {
  const random = backends.map(({ comment, chain }, index) => {
    const probability = 1 / (backends.length - index);
    const target = jump(chain);
    return probability < 1 ? { comment, probability, target } : { comment, target };
  });
  if (seconds === undefined) return random;
  const sticky = backends.map(({ comment, chain }): IptablesRule => ({
    comment,
    recent: { name: chain, op: 'rcheck', seconds },
    target: jump(chain),
  }));
  return [...sticky, ...random];
}
