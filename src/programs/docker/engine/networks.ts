/**
 * An engine's networks: a bridge for each, and the iptables rules that masquerade and isolate them.
 * Follows libnetwork's bridge driver.
 *
 * Simplified (Docker): A container is on one network, which has only IPv4. Podman uses bridges for
 * all users, as the real one does for root.
 */
import type { Machine } from '../../../host/index.ts';
import { contains, ipText, parseCidr, cidrText } from '../../../host/net/address.ts';
import { ensureBridge } from '../../../host/net/bridge.ts';
import type { Namespace } from '../../../host/net/namespace.ts';
import { type IptablesRule, jump } from '../../../host/net/rule.ts';
import { type NetStack, stackOf } from '../../../host/net/stack.ts';
import { bytesOf } from '../../../kernel/bytes.ts';
import { hexDigest } from '../../../lib/hashes/sha256.ts';
import { EngineError, type Flavor } from './errors.ts';
import { newId, shortId } from './ids.ts';
import { reportChange } from '../../../host/processes/command-tracer.ts';

export interface Network {
  readonly id: string;
  readonly name: string;
  readonly driver: 'bridge' | 'host' | 'null';
  /** The bridge's device name and its addresses. Both are empty for the other drivers. */
  readonly bridge: string;
  readonly subnet: string;
  readonly isPredefined: boolean;
  /** Whether its containers cannot reach the outside. */
  readonly isInternal: boolean;
  readonly labels: Readonly<Record<string, string>>;
  readonly createdAt: number;
}

export interface NetworkOptions {
  readonly subnet?: string | undefined;
  readonly isInternal?: boolean;
  readonly labels?: Readonly<Record<string, string>>;
}

const mtu = 1_500;

function overlaps(one: string, other: string): boolean {
  const [a, b] = [parseCidr(one), parseCidr(other)];
  return a !== undefined && b !== undefined && (contains(a, b.base) || contains(b, a.base));
}

export class Networks {
  readonly byName = new Map<string, Network>();
  /** The network of containers that name none. */
  readonly standard: Network;
  private readonly machine: Machine;
  private readonly stack: NetStack;
  private readonly flavor: Flavor;

  constructor(machine: Machine, flavor: Flavor) {
    this.machine = machine;
    this.stack = stackOf({ machine });
    this.flavor = flavor;
    this.standard =
      flavor === 'docker'
        ? this.add('bridge', { bridge: 'docker0', subnet: '172.17.0.0/16' })
        : this.add('podman', { bridge: 'podman0', subnet: '10.88.0.0/16' });
    this.add('host', { driver: 'host' });
    this.add('none', { driver: 'null' });
  }

  /** Looks up a network by its name or the start of its id. */
  find(name: string): Network | undefined {
    if (name === 'default' || name === 'bridge') return this.standard;
    const all = [...this.byName.values()];
    return this.byName.get(name) ?? all.find(({ id }) => name !== '' && id.startsWith(name));
  }

  get(name: string): Network {
    const found = this.find(name);
    if (found !== undefined) return found;
    throw new EngineError(
      `network ${name} not found`,
      `unable to find network with name or ID ${name}: network not found`,
    );
  }

  create(name: string, { subnet, isInternal = false, labels = {} }: NetworkOptions): Network {
    if (this.byName.get(name)?.isPredefined === true && this.flavor === 'docker')
      throw new EngineError(`operation is not permitted on predefined ${name} network `);
    if (this.byName.has(name)) {
      throw new EngineError(
        `network with name ${name} already exists`,
        `network name ${name} already used: network already exists`,
      );
    }
    const chosen = this.chooseSubnet(subnet);
    const id = newId(this.machine.site, `${this.flavor} network`);
    const bridge = `${this.flavor === 'docker' ? 'br-' : 'podman-'}${shortId(id)}`.slice(0, 15);
    const own = { id, bridge, subnet: chosen, isPredefined: false, isInternal, labels };
    const network = this.add(name, own);
    this.setUp();
    return network;
  }

  remove({ name, bridge, subnet }: Network): void {
    const { host, filter } = this.stack;
    reportChange();
    this.byName.delete(name);
    host.removeDevice(bridge);
    filter.tables.removeRules('nat', 'POSTROUTING', ({ source }) => source === subnet);
    filter.tables.removeRules(
      'filter',
      this.forwardChain,
      ({ inDevice, outDevice }) => inDevice === bridge || outDevice === bridge,
    );
  }

  /** Creates the bridges and the rules that are missing, as after a boot. */
  setUp(): void {
    const { host, filter } = this.stack;
    const { tables } = filter;
    const bridged = [...this.byName.values()].filter(({ driver }) => driver === 'bridge');
    const forward = (rule: IptablesRule, where: 'first' | 'last') =>
      tables.ensureRule('filter', this.forwardChain, rule, where);
    for (const { bridge, subnet, isInternal } of bridged) {
      ensureBridge(host, bridge, subnet, mtu);
      const target = { type: 'MASQUERADE' } as const;
      const outgoing = { source: subnet, notDestination: subnet, target };
      if (!isInternal) tables.ensureRule('nat', 'POSTROUTING', outgoing, 'last');
      const others = bridged.map((other) => other.bridge).filter((other) => other !== bridge);
      for (const outDevice of isInternal ? [...others, 'eth0'] : others)
        forward({ inDevice: bridge, outDevice, target: { type: 'DROP' } }, 'first');
      forward({ inDevice: bridge, target: { type: 'ACCEPT' } }, 'last');
      forward({ outDevice: bridge, target: { type: 'ACCEPT' } }, 'last');
    }
    tables.ensureRule('filter', 'FORWARD', { target: jump(this.forwardChain) }, 'first');
  }

  /** Creates a container's network namespace. On the host network, returns the machine's. */
  attach({ driver, bridge, subnet, name }: Network, id: string): Namespace {
    const { stack } = this;
    if (driver === 'host') return stack.host;
    const ip = driver === 'bridge' ? this.freeAddress(subnet, name) : undefined;
    const namespace = stack.addPodNamespace(id);
    namespace.parameters.set('net.ipv4.ip_unprivileged_port_start', '0');
    namespace.parameters.set('net.ipv4.ping_group_range', '0\t2147483647');
    if (ip === undefined) return namespace;
    if (!stack.host.devices.has(bridge)) this.setUp();
    stack.attach(namespace, { ip, podCidr: subnet, mtu, bridge });
    return namespace;
  }

  private get forwardChain(): string {
    return this.flavor === 'docker' ? 'DOCKER-FORWARD' : 'NETAVARK_FORWARD';
  }

  private add(name: string, own: Partial<Network>): Network {
    const { site } = this.machine;
    const network: Network = {
      // A predefined network draws no random id, so that installing Docker changes no later one.
      id: hexDigest(bytesOf(`${this.flavor} network ${name} on ${site.name}`)),
      name,
      driver: 'bridge',
      bridge: '',
      subnet: '',
      isPredefined: true,
      isInternal: false,
      labels: {},
      createdAt: site.clock,
      ...own,
    };
    reportChange();
    this.byName.set(name, network);
    return network;
  }

  /** Checks the wanted subnet, or returns the first one of the engine's pool that is not in use. */
  private chooseSubnet(wanted: string | undefined): string {
    const used = [
      ...this.stack.host.routes.map(({ destination }) => destination),
      ...[...this.byName.values()].map(({ subnet }) => subnet),
    ].filter((subnet) => subnet !== '0.0.0.0/0');
    const isFree = (subnet: string) => !used.some((other) => overlaps(subnet, other));
    if (wanted === undefined) {
      const pool =
        this.flavor === 'docker'
          ? Array.from({ length: 14 }, (_, i) => `172.${18 + i}.0.0/16`)
          : Array.from({ length: 14 }, (_, i) => `10.89.${i}.0/24`);
      const free = pool.find(isFree);
      if (free !== undefined) return free;
      throw new EngineError(
        'all predefined address pools have been fully subnetted',
        'could not find free subnet from subnet pools',
      );
    }
    const cidr = wanted.includes('/') ? parseCidr(wanted) : undefined;
    if (cidr === undefined || cidr.prefix > 30)
      throw new EngineError(`invalid CIDR address: ${wanted}`);
    if (isFree(wanted)) return cidrText(cidr);
    throw new EngineError(
      'invalid pool request: Pool overlaps with other one on this address space',
      `subnet ${wanted} is already used on the host or by another config`,
    );
  }

  private freeAddress(subnet: string, name: string): string {
    const { base = 0, prefix = 32 } = parseCidr(subnet) ?? {};
    for (let offset = 2; offset < 2 ** (32 - prefix) - 1; offset++)
      if (this.stack.podAt(ipText(base + offset)) === undefined) return ipText(base + offset);
    throw new EngineError(`no available IPv4 addresses on this network's address pools: ${name}`);
  }
}
