import { assert, type Site, type TimerHandle } from '../../kernel/index.ts';
import { receiveDiskEvent } from '../block-devices/block-devices.ts';
import { bridgeFilterPath, forwardingPath } from '../kernel-facts/forwarding.ts';
import type { Machine } from '../machine.ts';
import type { Process } from '../processes/process.ts';
import { Bmc } from './bmc.ts';
import { admitsBrief, briefPath } from './brief-path.ts';
import { type Attachment, attach, detach, isAttached } from './bridge.ts';
import { type Fabric, type FabricMachine, loopbackMs, nicAddress } from './fabric.ts';
import { FloatingAddresses } from './floating-addresses.ts';
import { Namespace } from './namespace.ts';
import type { BriefSegment, FloatingEvent, NetEvent } from './net-event.ts';
import type { Netfilter } from './netfilter.ts';
import { Neighbours } from './neighbours.ts';
import { Flight, type PacketInFlight, Nic } from './nic.ts';
import type { RoutedNamespace } from './routed-namespace.ts';
import type { Packet } from './packet.ts';
import { PacketPath } from './path.ts';
import type { OutgoingSegment, TcpConnection } from './tcp.ts';

/** A machine's network: its card, its namespaces, and the paths of packets between them. */
export class NetStack {
  readonly machine: Machine;
  readonly site: Site;
  readonly fabric: Fabric;
  readonly self: FabricMachine;
  readonly nic: Nic;
  readonly neighbours: Neighbours;
  readonly bmc: Bmc;
  readonly host: Namespace;
  readonly namespaces = new Map<string, Namespace>();
  readonly path: PacketPath;
  readonly filter: Netfilter;
  /** Undefined until a program on some machine answers ARP requests for floating addresses. */
  floating: FloatingAddresses | undefined;
  /** Incremented by every change that could affect a packet's path. */
  version = 1;
  /** Whether IP forwarding is on. Pods need it to reach other machines. */
  forwards = true;
  filtersBridged = true;
  /** Called after a command has changed the machine's devices, routes or rules. */
  readonly editListeners = new Set<() => void>();
  /** Sees each connection that closes on this machine. It must change nothing. */
  closeTap: ((connection: TcpConnection) => void) | undefined;
  /** Sees each message that a connection of this machine receives. It must not change it. */
  dataTap: ((connection: TcpConnection, payload: unknown) => void) | undefined;
  private readonly connections = new Map<number, TcpConnection>();
  private readonly bySite = new Map<number, FabricMachine>();
  private readonly pods = new Map<string, RoutedNamespace>();
  private readonly byIp = new Map<string, FabricMachine>();
  private lastConnection = 0;
  private lastPacket = 0;

  constructor(machine: Machine, fabric: Fabric) {
    this.machine = machine;
    this.site = machine.site;
    this.fabric = fabric;
    for (const other of fabric.machines) {
      this.bySite.set(other.site, other);
      this.byIp.set(other.ip, other);
    }
    const self = this.bySite.get(this.site.index);
    assert(self, `the fabric knows ${machine.name}`);
    this.self = self;
    this.nic = new Nic(this.site, fabric, machine.name);
    this.neighbours = new Neighbours(this);
    this.bmc = new Bmc(this);
    this.host = new Namespace(this, 'host');
    this.namespaces.set('host', this.host);
    this.filter = this.host.ensureFilter();
    this.path = new PacketPath(this);
    this.host.setUpHost(self, fabric);
    machine.onHalt(() => this.halt());
    machine.files.watch((path) => {
      if (path === bridgeFilterPath) this.filtersBridged = machine.files.read(path)?.trim() !== '0';
      if (path !== forwardingPath) return;
      this.forwards = machine.files.read(path)?.trim() !== '0';
      this.changed();
    });
  }

  /** Creates a namespace with only a loopback device, for a new sandbox. */
  addPodNamespace(sandboxId: string): Namespace {
    const namespace = new Namespace(this, sandboxId);
    this.namespaces.set(sandboxId, namespace);
    return namespace;
  }

  /** Attaches a Pod's namespace to the bridge. */
  attach(pod: Namespace, attachment: Attachment): void {
    attach(this, pod, attachment);
  }

  /** Removes a Pod's namespace with its devices and sockets, if it exists. */
  removeNamespace(sandboxId: string): void {
    const namespace = this.namespaces.get(sandboxId);
    if (namespace === undefined || namespace === this.host) return;
    detach(this, namespace);
    this.namespaces.delete(sandboxId);
    for (const connection of [...this.connections.values()]) {
      if (connection.namespace !== namespace) continue;
      connection.abort();
      this.connections.delete(connection.id);
    }
    namespace.clear();
  }

  /** Returns the Pod namespace with this address on the machine's bridge. */
  podAt(ip: string): RoutedNamespace | undefined {
    return this.pods.get(ip);
  }

  bindPod(ip: string, pod: RoutedNamespace): void {
    this.pods.set(ip, pod);
    this.changed();
  }

  unbindPod(ip: string): void {
    this.pods.delete(ip);
    this.changed();
  }

  /** Signals that routes, addresses or rules have changed. */
  changed(): void {
    this.version += 1;
  }

  /** Signals that a command has changed a namespace, so that daemons can restore their part. */
  edited(namespace: Namespace): void {
    if (namespace.isHost) for (const listener of this.editListeners) listener();
  }

  /** Returns a packet id that is unique in the whole world. */
  packetId(): number {
    this.lastPacket += 1;
    return this.lastPacket * this.fabric.machines.length + this.site.index;
  }

  machineOf(site: number): FabricMachine | undefined {
    return this.bySite.get(site);
  }

  machineAt(ip: string): FabricMachine | undefined {
    return this.byIp.get(ip);
  }

  /** Makes all machines of the network use ARP for addresses that belong to no machine. */
  enableFloatingAddresses(): FloatingAddresses {
    if (this.floating !== undefined) return this.floating;
    const { site, fabric } = this;
    const event: FloatingEvent = { type: 'floating', step: 'enable', ip: '', from: site.index };
    for (const other of fabric.machines)
      if (other !== this.self) site.send(other.site, fabric.latencyMs, nicAddress, event);
    return (this.floating = new FloatingAddresses(this));
  }

  /** Called by a new connection. Registers it and returns its id. */
  addConnection(connection: TcpConnection): number {
    this.lastConnection += 1;
    this.connections.set(this.lastConnection, connection);
    return this.lastConnection;
  }

  removeConnection(connection: TcpConnection): void {
    this.connections.delete(connection.id);
    this.closeTap?.(connection);
    // Brief segments bypass conntrack, so it has not seen the connection close.
    if (!connection.isBrief) return;
    const { namespace, local, remote } = connection;
    this.filter.conntrack.finish(local, remote);
    if (!namespace.isHost) namespace.filter?.conntrack.finish(local, remote);
  }

  connection(id: number): TcpConnection | undefined {
    return this.connections.get(id);
  }

  /** All live connections, for `ss`. */
  get allConnections(): Iterable<TcpConnection> {
    return this.connections.values();
  }

  timer(connection: number, id: string, ms: number): TimerHandle {
    return this.site.after(ms, nicAddress, { type: 'timer', connection, id } satisfies NetEvent);
  }

  /** Called by the kernel only. */
  receive(event: NetEvent): void {
    if (event.type === 'power') return this.bmc.receive(event);
    if (event.type === 'disk') return receiveDiskEvent(this.machine, event);
    if (event.type === 'floating')
      return (this.floating ??= new FloatingAddresses(this)).receive(event);
    if (!this.machine.isOn) {
      if ('packet' in event) this.nic.drop(event.packet.id, 'powered off', event.packet.call);
      else if (event.type === 'segment' && event.call) this.nic.drop(0, 'powered off', event.call);
      return;
    }
    switch (event.type) {
      case 'segment':
        return this.receiveBrief(event);
      case 'frame':
        return this.receiveFrame(event);
      case 'local':
        return this.path.arrived(this.namespaces.get(event.namespace), event.packet);
      case 'dequeue':
        return this.namespaces.get(event.namespace)?.netem?.dequeue();
      case 'timer':
        return this.connections.get(event.connection)?.timeout(event.id);
      case 'neighbourFailed':
        return this.path.neighbourFailed(event.packet);
      case 'power-answer':
        return this.bmc.receiveResponse(event);
      case 'arp':
        return this.neighbours.receive(event);
      case 'silent':
        for (const packet of this.neighbours.handleTimeout(event.neighbour)) {
          this.path.neighbourFailed(packet);
        }
    }
  }

  /** Sends a segment: directly once a brief connection knows its peer, otherwise hop by hop. */
  sendSegment(connection: TcpConnection, segment: OutgoingSegment): void {
    if (!this.machine.isOn) return;
    if (connection.isBrief && connection.peer !== 0 && segment.kind !== 'SYN-ACK') {
      this.sendBrief(connection, segment);
    } else {
      this.path.output(connection.namespace, this.packetOf(connection, segment));
    }
  }

  private packetOf(connection: TcpConnection, segment: OutgoingSegment): Packet {
    const { local, remote, isBrief, id, peer } = connection;
    const { kind, seq, ack, payload, note } = segment;
    // Written field by field, in the order of `blankPacket`, because a spread is ten times slower.
    return {
      id: this.packetId(),
      protocol: 'tcp',
      kind,
      src: local.ip,
      sport: local.port,
      dst: remote.ip,
      dport: remote.port,
      ttl: 64,
      note,
      payload,
      seq,
      ack,
      from: id,
      to: peer,
      site: this.site.index,
      isBrief,
      call: connection.call,
      command: connection.command,
      sender: connection.owner.program.name,
      hops: 0,
      mark: 0,
    };
  }

  private sendBrief(connection: TcpConnection, segment: OutgoingSegment): void {
    const { namespace, call } = connection;
    let { path } = connection;
    if (path === undefined || path.version !== this.version) {
      path = briefPath(this, namespace, this.packetOf(connection, segment));
      connection.path = path;
    }
    // A visitor's segment takes no short cut past the router, or past a node that relays a NodePort.
    if (call && path.to?.site !== connection.peerSite)
      return this.path.output(namespace, this.packetOf(connection, segment));
    const id = this.packetId();
    const isFiltered =
      this.isStrictFor(namespace) &&
      !admitsBrief(this, namespace, this.packetOf(connection, segment), 'OUTPUT');
    if (path.to === undefined || isFiltered) {
      this.nic.drop(id, isFiltered ? 'filter OUTPUT' : 'no route', call);
      return;
    }
    const { kind, seq, ack, payload, note } = segment;
    const { index } = this.site;
    const from = connection.id;
    const event: BriefSegment = {
      type: 'segment',
      kind,
      seq,
      ack,
      payload,
      from,
      site: index,
      to: connection.peer,
      call,
      command: connection.command,
    };
    const packet: PacketInFlight = {
      id,
      what: note,
      flight: path.flight,
      call,
      sentBy: connection.sentBy,
    };
    const { netem } = namespace;
    if (netem === undefined || namespace.isLocal(connection.remote.ip))
      this.deliverBrief(event, packet, connection.peerSite);
    else if (!netem.enqueue(this.deliverBrief.bind(this, event, packet, connection.peerSite)))
      this.nic.drop(id, 'lost', call);
  }

  /** Whether rules may match the segments of a namespace's established connections. */
  private isStrictFor(namespace: RoutedNamespace): boolean {
    return this.filter.isStrict || namespace.filter?.isStrict === true;
  }

  private deliverBrief(event: BriefSegment, packet: PacketInFlight, site: number): void {
    if (site === this.site.index) {
      this.site.after(loopbackMs, nicAddress, event);
      this.nic.traceFlight(packet, this.self.name, this.site.now + loopbackMs);
      return;
    }
    const to = this.bySite.get(site);
    if (to !== undefined) this.nic.send(to, event, packet);
  }

  private receiveBrief(event: BriefSegment): void {
    const isLocal = event.site === this.site.index;
    const from = isLocal ? this.self : this.bySite.get(event.site);
    if (!isLocal && !this.nic.accepts(from, 0, this.nic.isCut, event.call)) return;
    this.neighbours.confirm(event.site);
    const connection = this.connections.get(event.to);
    if (connection !== undefined && !this.admits(connection, event)) return;
    const isForwarded = !isLocal && connection?.namespace.isHost === false;
    if (isForwarded && !this.forwards) return;
    if (connection !== undefined && connection.peerSite === event.site) {
      connection.receive(event);
    } else if (event.kind !== 'RST' && event.kind !== 'ACK') {
      this.resetBrief(event, from);
    }
  }

  private admits(connection: TcpConnection, segment: BriefSegment): boolean {
    const { namespace, remote } = connection;
    if (!namespace.isHost && !isAttached(this.host, namespace) && !namespace.isLocal(remote.ip))
      return false;
    if (!this.isStrictFor(namespace)) return true;
    const answer = this.packetOf(connection, { ...segment, note: '' });
    return admitsBrief(this, namespace, answer, 'INPUT');
  }

  /** Sends RST for an unknown connection, which predates a reboot or whose process has exited. */
  private resetBrief(event: BriefSegment, from: FabricMachine | undefined): void {
    const reset: BriefSegment = {
      type: 'segment',
      kind: 'RST',
      seq: 0,
      ack: 0,
      payload: undefined,
      from: event.to,
      site: this.site.index,
      to: event.from,
      call: event.call,
      command: 0,
    };
    const flight = new Flight('tcp', { src: this.self.ip, dst: from?.ip ?? '' });
    this.deliverBrief(
      reset,
      { id: this.packetId(), what: 'RST', flight, call: event.call },
      event.site,
    );
  }

  private receiveFrame(event: NetEvent & { type: 'frame' }): void {
    const { packet } = event;
    if (!this.nic.accepts(this.bySite.get(event.hop), packet.id, this.nic.isCut, packet.call))
      return;
    this.neighbours.confirm(event.hop);
    this.path.fromWire(packet, event.vxlan === true ? this.bySite.get(event.hop) : undefined);
  }

  /** Drops all connections, namespaces and rules at power-off. */
  private halt(): void {
    for (const connection of this.connections.values()) connection.abort();
    this.connections.clear();
    this.neighbours.clear();
    this.floating?.clear();
    this.nic.reset();
    this.namespaces.clear();
    this.namespaces.set('host', this.host);
    this.pods.clear();
    this.filter.clear();
    this.host.clear();
    this.host.setUpHost(this.self, this.fabric);
  }
}

/**
 * Installs a machine's network stack. Call it first for every machine when building a world: the
 * stack must be receiver 1 on each site, so that machines know each other's address.
 */
export function installNetwork(machine: Machine, fabric: Fabric): NetStack {
  const stack = new NetStack(machine, fabric);
  const address = machine.site.register(stack as { receive(event: never): void });
  assert(address === nicAddress, `${machine.name}: the network card registers first on its site`);
  machine.net = stack.host;
  return stack;
}

/** The network stack of the machine on which a process runs. */
export function stackOf({ machine }: Pick<Process, 'machine'>): NetStack {
  const { net } = machine;
  const stack = net instanceof Namespace ? net.stack : undefined;
  assert(stack instanceof NetStack, `${machine.name} has a network`);
  return stack;
}
