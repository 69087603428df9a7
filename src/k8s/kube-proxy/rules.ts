/**
 * Computes the iptables rules for Services and endpoints, as a pure function. The real kube-proxy
 * writes the same rules as text for iptables-restore. Upstream: pkg/proxy/iptables/proxier.go,
 * syncProxyRules.
 *
 * Simplified (Services): Services support only IPv4, and no SCTP.
 */
import type { IptablesRule, RuleTarget } from '../../host/net/rule.ts';
import { jump } from '../../host/net/rule.ts';
import {
  endpointChain,
  externalChain,
  firewallChain,
  localChain,
  serviceChain,
} from './chain-names.ts';
import {
  categorizeEndpoints,
  isExternallyAccessible,
  type EndpointCategories,
  type ProxiedEndpoint,
  type ProxiedPort,
} from './service-ports.ts';

/** Chains of the two tables that kube-proxy fills, in the order in which they are written. */
export interface RuleSet {
  readonly filter: ReadonlyMap<string, readonly IptablesRule[]>;
  readonly nat: ReadonlyMap<string, readonly IptablesRule[]>;
}

export interface RuleOptions {
  /** The address range of all Pods (`--cluster-cidr`). If undefined, no source counts as a Pod. */
  readonly clusterCidr: string | undefined;
  readonly isMasqueradingAll?: boolean;
  /** The node's addresses on which node ports are open. By default they are open on all. */
  readonly nodePortIps?: readonly string[] | undefined;
  /** If false, node ports are closed on 127.0.0.1. */
  readonly hasLocalhostNodePorts?: boolean;
}

/** The mark on packets that must be masqueraded (`--iptables-masquerade-bit` 14). */
const masqueradeMark = 0x4000;
const markMasq = jump('KUBE-MARK-MASQ');

/** The rules for all Services' ports. */
export function buildProxyRules(ports: readonly ProxiedPort[], options: RuleOptions): RuleSet {
  const writer = new RuleWriter(options);
  for (const port of ports) writer.port(port);
  writer.finish();
  return writer;
}

class RuleWriter implements RuleSet {
  readonly filter = new Map<string, IptablesRule[]>(
    [
      'KUBE-NODEPORTS',
      'KUBE-SERVICES',
      'KUBE-EXTERNAL-SERVICES',
      'KUBE-FORWARD',
      'KUBE-PROXY-FIREWALL',
    ].map((name) => [name, []]),
  );
  readonly nat = new Map<string, IptablesRule[]>([
    ['KUBE-NODEPORTS', []],
    ['KUBE-SERVICES', []],
    ['KUBE-POSTROUTING', postrouting],
    ['KUBE-MARK-MASQ', [{ target: { type: 'MARK', bits: masqueradeMark, mask: masqueradeMark } }]],
  ]);
  private readonly clusterCidr: string | undefined;
  private readonly options: RuleOptions;

  constructor(options: RuleOptions) {
    this.options = options;
    this.clusterCidr = options.clusterCidr;
  }

  port(port: ProxiedPort): void {
    const chains = new PortChains(port, categorizeEndpoints(port));
    this.capture(chains);
    if (chains.hasInternal) this.masqueradeOutsiders(chains);
    if (chains.usesExternal) this.external(chains);
    if (chains.usesFirewall) this.firewall(chains);
    const { cluster, local } = chains.categories;
    if (cluster.length > 0) this.balance(chains, chains.cluster, cluster);
    if (local.length > 0) this.balance(chains, chains.local, local);
    for (const endpoint of chains.categories.reachable) this.endpoint(chains, endpoint);
  }

  finish(): void {
    const { nodePortIps, hasLocalhostNodePorts = true } = this.options;
    const matches = nodePortIps
      ?.filter((ip) => hasLocalhostNodePorts || !ip.startsWith('127.'))
      .map((destination) => ({ destination })) ?? [
      { isToLocal: true, ...(hasLocalhostNodePorts ? {} : { notDestination: '127.0.0.0/8' }) },
    ];
    const comment = 'kubernetes service nodeports; NOTE: this must be the last rule in this chain';
    for (const match of matches)
      this.add('nat', 'KUBE-SERVICES', { comment, ...match, target: jump('KUBE-NODEPORTS') });
    this.filter.set('KUBE-FORWARD', forward);
  }

  private add(table: 'filter' | 'nat', chain: string, rule: IptablesRule): void {
    const rules = this[table].get(chain);
    if (rules === undefined) this[table].set(chain, [rule]);
    else rules.push(rule);
  }

  /** Adds the rules that send a Service's addresses and ports to its chains, or reject them. */
  private capture(chains: PortChains): void {
    const { port } = chains;
    const internal = chains.match(port.clusterIP, port.port);
    if (chains.hasInternal) {
      this.add('nat', 'KUBE-SERVICES', chains.rule('cluster IP', internal, jump(chains.internal)));
    } else {
      this.add('filter', 'KUBE-SERVICES', chains.noEndpointsRule(internal));
    }
    for (const ip of port.externalIPs)
      this.captureOutside(chains, ip, 'external IP', chains.external);
    for (const ip of port.loadBalancerIPs) {
      const chain = chains.usesFirewall ? chains.firewall : chains.external;
      this.captureOutside(chains, ip, 'loadbalancer IP', chain);
      if (chains.usesFirewall) {
        const what = `traffic not accepted by ${chains.firewall}`;
        const rule = chains.rule(what, chains.match(ip, port.port), { type: 'DROP' });
        this.add('filter', 'KUBE-PROXY-FIREWALL', rule);
      }
    }
    if (port.nodePort !== 0) this.captureNodePort(chains);
    if (port.healthCheckNodePort !== 0) {
      this.add('filter', 'KUBE-NODEPORTS', {
        comment: `${port.name} health check node port`,
        protocol: 'tcp',
        destinationPort: port.healthCheckNodePort,
        target: { type: 'ACCEPT' },
      });
    }
  }

  private captureOutside(chains: PortChains, ip: string, what: string, chain: string): void {
    const match = chains.match(ip, chains.port.port);
    if (chains.categories.hasAny)
      this.add('nat', 'KUBE-SERVICES', chains.rule(what, match, jump(chain)));
    if (!chains.hasExternal)
      this.add('filter', 'KUBE-EXTERNAL-SERVICES', chains.noEndpointsRule(match));
  }

  private captureNodePort(chains: PortChains): void {
    const { name, protocol, nodePort } = chains.port;
    const match = { protocol, destinationPort: nodePort };
    if (chains.categories.hasAny) {
      this.add('nat', 'KUBE-NODEPORTS', { comment: name, ...match, target: jump(chains.external) });
    }
    if (!chains.hasExternal) {
      const rule = chains.noEndpointsRule({ isToLocal: true, ...match });
      this.add('filter', 'KUBE-EXTERNAL-SERVICES', rule);
    }
  }

  /** Masquerades traffic from outside the Pod range, so that responses return through this node. */
  private masqueradeOutsiders(chains: PortChains): void {
    const { clusterCidr, isMasqueradingAll = false } = this.options;
    const all = chains.match(chains.port.clusterIP, chains.port.port);
    const match = isMasqueradingAll ? all : clusterCidr && { ...all, notSource: clusterCidr };
    if (!match) return;
    this.add('nat', chains.internal, chains.rule('cluster IP', match, markMasq));
  }

  private external(chains: PortChains): void {
    const { name, isExternalLocal } = chains.port;
    const where = `for ${name} external destinations`;
    const add = (rule: IptablesRule) => this.add('nat', chains.external, rule);
    if (!isExternalLocal) {
      add({ comment: `masquerade traffic ${where}`, target: markMasq });
    } else {
      const cluster = jump(chains.cluster);
      if (this.clusterCidr !== undefined) {
        add({ comment: `pod traffic ${where}`, source: this.clusterCidr, target: cluster });
      }
      add({ comment: `masquerade LOCAL traffic ${where}`, isFromLocal: true, target: markMasq });
      add({ comment: `route LOCAL traffic ${where}`, isFromLocal: true, target: cluster });
    }
    if (chains.hasExternal) add({ target: jump(isExternalLocal ? chains.local : chains.cluster) });
  }

  private firewall(chains: PortChains): void {
    for (const source of chains.port.sourceRanges) {
      this.add(
        'nat',
        chains.firewall,
        chains.rule('loadbalancer IP', { source }, jump(chains.external)),
      );
    }
  }

  /** Picks each endpoint but the last with probability 1/n, where n endpoints remain. */
  private balance(chains: PortChains, chain: string, endpoints: readonly ProxiedEndpoint[]): void {
    const { port } = chains;
    const { stickySeconds: seconds } = port;
    const comment = (endpoint: ProxiedEndpoint) => `${port.name} -> ${endpoint.address}`;
    if (seconds !== undefined) {
      for (const endpoint of endpoints) {
        const name = chains.endpoint(endpoint);
        const recent = { name, op: 'rcheck', seconds } as const;
        this.add('nat', chain, { comment: comment(endpoint), recent, target: jump(name) });
      }
    }
    endpoints.forEach((endpoint, i) => {
      const left = endpoints.length - i;
      this.add('nat', chain, {
        comment: comment(endpoint),
        ...(left > 1 ? { probability: 1 / left } : {}),
        target: jump(chains.endpoint(endpoint)),
      });
    });
  }

  private endpoint(chains: PortChains, endpoint: ProxiedEndpoint): void {
    const { name: comment, protocol, stickySeconds } = chains.port;
    const chain = chains.endpoint(endpoint);
    // Masquerade hairpin traffic, or a Pod that reaches itself would not recognize the response.
    this.add('nat', chain, { comment, source: endpoint.ip, target: markMasq });
    this.add('nat', chain, {
      comment,
      ...(stickySeconds === undefined ? {} : { recent: { name: chain, op: 'set' } }),
      protocol,
      target: { type: 'DNAT', to: endpoint.address },
    });
  }
}

/** A Service port's chains, and which of them are needed. */
class PortChains {
  readonly port: ProxiedPort;
  readonly categories: EndpointCategories;

  constructor(port: ProxiedPort, categories: EndpointCategories) {
    this.port = port;
    this.categories = categories;
  }

  get cluster(): string {
    return serviceChain(this.port.name, this.port.protocol);
  }
  get local(): string {
    return localChain(this.port.name, this.port.protocol);
  }
  get external(): string {
    return externalChain(this.port.name, this.port.protocol);
  }
  get firewall(): string {
    return firewallChain(this.port.name, this.port.protocol);
  }
  get internal(): string {
    return this.port.isInternalLocal ? this.local : this.cluster;
  }
  endpoint({ address }: ProxiedEndpoint): string {
    return endpointChain(this.port.name, this.port.protocol, address);
  }

  get hasInternal(): boolean {
    const { local, hasAny } = this.categories;
    return hasAny && (!this.port.isInternalLocal || local.length > 0);
  }
  get hasExternal(): boolean {
    const { local, hasAny } = this.categories;
    return hasAny && (!this.port.isExternalLocal || local.length > 0);
  }
  get usesExternal(): boolean {
    return this.categories.hasAny && isExternallyAccessible(this.port);
  }
  get usesFirewall(): boolean {
    const { loadBalancerIPs, sourceRanges } = this.port;
    return this.categories.hasAny && loadBalancerIPs.length > 0 && sourceRanges.length > 0;
  }

  match(destination: string, destinationPort: number): Omit<IptablesRule, 'target'> {
    return { protocol: this.port.protocol, destination, destinationPort };
  }
  rule(what: string, match: Omit<IptablesRule, 'target'>, target: RuleTarget): IptablesRule {
    return { comment: `${this.port.name} ${what}`, ...match, target };
  }
  /**
   * Rejects traffic if there are no endpoints, and drops it if the policy allows none on this node.
   */
  noEndpointsRule(match: Omit<IptablesRule, 'target'>): IptablesRule {
    return this.categories.hasAny
      ? this.rule('has no local endpoints', match, { type: 'DROP' })
      : this.rule('has no endpoints', match, { type: 'REJECT' });
  }
}

const postrouting: IptablesRule[] = [
  {
    mark: { value: masqueradeMark, mask: masqueradeMark, isNot: true },
    target: { type: 'RETURN' },
  },
  { target: { type: 'MARK', bits: masqueradeMark, mask: 0 } },
  {
    comment: 'kubernetes service traffic requiring SNAT',
    target: { type: 'MASQUERADE', isRandomFully: true },
  },
];

const forward: IptablesRule[] = [
  { states: ['INVALID'], target: { type: 'DROP' } },
  {
    comment: 'kubernetes forwarding rules',
    mark: { value: masqueradeMark, mask: masqueradeMark },
    target: { type: 'ACCEPT' },
  },
  {
    comment: 'kubernetes forwarding conntrack rule',
    states: ['RELATED', 'ESTABLISHED'],
    target: { type: 'ACCEPT' },
  },
];

/** Where the built-in chains lead into kube-proxy's. */
export const proxyJumpRules: readonly {
  readonly table: 'filter' | 'nat';
  readonly from: string;
  readonly rule: IptablesRule;
}[] = [
  [
    'filter',
    'INPUT',
    'KUBE-EXTERNAL-SERVICES',
    'kubernetes externally-visible service portals',
    true,
  ],
  [
    'filter',
    'FORWARD',
    'KUBE-EXTERNAL-SERVICES',
    'kubernetes externally-visible service portals',
    true,
  ],
  ['filter', 'INPUT', 'KUBE-NODEPORTS', 'kubernetes health check service ports', false],
  ['filter', 'FORWARD', 'KUBE-SERVICES', 'kubernetes service portals', true],
  ['filter', 'OUTPUT', 'KUBE-SERVICES', 'kubernetes service portals', true],
  ['filter', 'FORWARD', 'KUBE-FORWARD', 'kubernetes forwarding rules', false],
  ['filter', 'INPUT', 'KUBE-PROXY-FIREWALL', 'kubernetes load balancer firewall', true],
  ['filter', 'OUTPUT', 'KUBE-PROXY-FIREWALL', 'kubernetes load balancer firewall', true],
  ['filter', 'FORWARD', 'KUBE-PROXY-FIREWALL', 'kubernetes load balancer firewall', true],
  ['nat', 'OUTPUT', 'KUBE-SERVICES', 'kubernetes service portals', false],
  ['nat', 'PREROUTING', 'KUBE-SERVICES', 'kubernetes service portals', false],
  ['nat', 'POSTROUTING', 'KUBE-POSTROUTING', 'kubernetes postrouting rules', false],
].map(([table, from, chain, comment, isNew]) => ({
  table: table as 'filter' | 'nat',
  from: from as string,
  rule: {
    comment: comment as string,
    ...(isNew ? { states: ['NEW'] as const } : {}),
    target: jump(chain as string),
  },
}));
