import { workCosts } from '../cpu/work-budget.ts';
import { reportExceededLimit } from './request-limits.ts';
import { parameterPath } from '../kernel-facts/sysctl.ts';
import type { Process } from '../processes/process.ts';
import type {
  Connection,
  ConnectionHandler,
  ConnectOptions,
  Datagram,
  EchoReply,
  Endpoint,
  Listener,
  NetNamespace,
  UdpSocket,
} from './socket.ts';
import { ipText, parseCidr, isInCidr } from './address.ts';
import { type Fabric, type FabricMachine, subnetOf } from './fabric.ts';
import { Links } from './links.ts';
import type { Netem } from './netem.ts';
import { Netfilter } from './netfilter.ts';
import type { RoutedNamespace } from './routed-namespace.ts';
import { blankPacket, type IcmpErrorInfo, type Packet } from './packet.ts';
import { type ConnectionStack, TcpConnection } from './tcp.ts';

interface TcpListener extends Listener {
  readonly ip: string | undefined;
  readonly owner: Process;
  readonly accept: (connection: Connection) => ConnectionHandler;
}

interface FallbackListener extends TcpListener {
  readonly except: readonly number[];
}

interface OpenUdp extends UdpSocket {
  readonly owner: Process;
  readonly received: (datagram: Datagram) => void;
  readonly failed: ((to: Endpoint, reason: 'refused' | 'unreachable') => void) | undefined;
}

/** The response to an echo request or a `traceroute` probe. */
export interface ProbeResponse {
  readonly type: 'reply' | 'port' | 'host' | 'net' | 'ttl';
  readonly from: string;
  readonly ttl: number;
  readonly ms: number;
}

interface OpenProbe {
  readonly owner: Process;
  readonly at: number;
  readonly answered: (answer: ProbeResponse) => void;
}

/** The TCP ports that are open in a Pod's namespace, after each change. Not hashed. */
export type ListeningReport = {
  readonly type: 'listening';
  readonly sandbox: string;
  readonly ports: readonly number[];
  /** Those that are open only on a loopback address. */
  readonly loopbackPorts: readonly number[];
  /** Whether a stand-in also answers on other ports. */
  readonly hasFallback?: boolean;
};

const firstEphemeral = 32_768;
const lastEphemeral = 60_999;

/** The parts of the network stack that a namespace's sockets use. */
export interface SocketStack extends ConnectionStack {
  readonly machine: Process['machine'];
  readonly path: {
    output(namespace: RoutedNamespace, packet: Packet): void;
    error(namespace: RoutedNamespace, packet: Packet, reason: IcmpErrorInfo['reason']): void;
  };
  packetId(): number;
  connection(id: number): TcpConnection | undefined;
  /** Signals that routes or addresses have changed. */
  changed(): void;
}

/** A network namespace: devices, routes, neighbours, rules, parameters and sockets. */
export class Namespace extends Links implements NetNamespace, RoutedNamespace {
  readonly stack: SocketStack;
  readonly name: string;
  filter: Netfilter | undefined;
  netem: Netem | undefined;
  readonly parameters = new Map<string, string>();
  private readonly listeners = new Map<number, TcpListener[]>();
  private fallbacks: readonly FallbackListener[] = [];
  private readonly udp = new Map<number, OpenUdp>();
  private readonly probes = new Map<number, OpenProbe>();
  private readonly owned = new Map<Process, Set<{ close(): void }>>();
  private readonly halfOpen = new Map<string, TcpConnection>();
  private lastPort: number;
  private lastProbe = 0;

  constructor(stack: SocketStack, name: string) {
    super(() => stack.changed());
    this.stack = stack;
    this.name = name;
    this.lastPort =
      firstEphemeral +
      stack.site.randomFor('ephemeral port', name).below(lastEphemeral - firstEphemeral);
  }

  get isHost(): boolean {
    return this.name === 'host';
  }

  /** Returns the namespace's rules and flows, which start empty. */
  ensureFilter(): Netfilter {
    return (this.filter ??= new Netfilter(this.stack.site, this, () => this.stack.changed()));
  }

  /** Returns the process whose socket sent a packet. The kernel's own packets have none. */
  senderOf({ protocol, kind, from, sport }: Packet): Process | undefined {
    if (protocol === 'tcp') return this.stack.connection(from)?.owner;
    const socket = protocol === 'udp' ? this.udp.get(sport) : undefined;
    return (socket ?? (kind === 'ECHO-REPLY' ? undefined : this.probes.get(from)))?.owner;
  }

  /**
   * Configures the host's interface and default route at boot. Called only by the network stack.
   */
  setUpHost(self: FabricMachine, fabric: Fabric): void {
    this.addDevice({ name: 'eth0', kind: 'ether', mac: self.mac, mtu: 1_500 });
    const { prefix } = subnetOf(fabric);
    this.addAddress('eth0', self.ip, prefix);
    const gateway = fabric.gateway ?? firstOf(`${self.ip}/${prefix}`);
    // minikube's machines have another subnet than the router.
    const isOnLink = !isInCidr(gateway, `${self.ip}/${prefix}`);
    this.addRoute({
      destination: '0.0.0.0/0',
      via: gateway,
      device: 'eth0',
      ...(isOnLink && { isOnLink }),
    });
  }

  /** Removes all links and sockets, as at power-off. Called only by the network stack. */
  clear(): void {
    this.clearLinks();
    this.listeners.clear();
    this.fallbacks = [];
    this.udp.clear();
    this.probes.clear();
    this.owned.clear();
    this.halfOpen.clear();
    this.stack.changed();
  }

  listen(
    owner: Process,
    port: number,
    accept: (connection: Connection) => ConnectionHandler,
    options: { readonly ip?: string } = {},
  ): Listener | undefined {
    const others = this.listeners.get(port) ?? [];
    const ip = options.ip === '0.0.0.0' ? undefined : options.ip;
    if (others.some((o) => o.ip === undefined || ip === undefined || o.ip === ip)) return undefined;
    const listener: TcpListener = {
      port,
      ip,
      owner,
      accept,
      close: () => {
        const rest = (this.listeners.get(port) ?? []).filter((other) => other !== listener);
        if (rest.length > 0) this.listeners.set(port, rest);
        else this.listeners.delete(port);
        this.disown(owner, listener);
        this.reportListening();
      },
    };
    this.listeners.set(port, [...others, listener]);
    this.own(owner, listener);
    this.reportListening();
    return listener;
  }

  /** Accepts connections on the ports where nothing listens, until `owner` exits. Stand-ins do this. */
  listenAsFallback(
    owner: Process,
    except: readonly number[],
    accept: TcpListener['accept'],
  ): Listener {
    const close = (): void => {
      this.fallbacks = this.fallbacks.filter((other) => other !== listener);
      this.disown(owner, listener);
      this.reportListening();
    };
    const listener: FallbackListener = { port: 0, ip: undefined, owner, except, accept, close };
    this.fallbacks = [listener, ...this.fallbacks];
    this.own(owner, listener);
    this.reportListening();
    return listener;
  }

  private reportListening(): void {
    if (this.isHost) return;
    const ports = [...this.listeners.keys()];
    const loopbackPorts = ports.filter((port) =>
      this.listeners.get(port)?.every(({ ip }) => ip?.startsWith('127.')),
    );
    const report: ListeningReport = {
      type: 'listening',
      sandbox: this.name,
      ports,
      loopbackPorts,
      ...(this.fallbacks.length > 0 && { hasFallback: true }),
    };
    this.stack.site.report(report);
  }

  connect(
    owner: Process,
    to: Endpoint,
    handler: ConnectionHandler,
    options: ConnectOptions = {},
  ): Connection {
    owner.charge(workCosts.connection);
    // Linux takes the address 0.0.0.0 for the loopback address.
    const remote = to.ip === '0.0.0.0' ? { ip: '127.0.0.1', port: to.port } : to;
    const ip = this.sourceFor(remote.ip) ?? '0.0.0.0';
    const ends = { local: { ip, port: this.ephemeralPort() }, remote };
    const call = options.call ?? beginChildCall(owner, remote, options);
    const isBrief = options.detail === 'brief' || call !== 0;
    const connection = new TcpConnection(this, owner, ends, { isBrief, call });
    this.own(owner, connection);
    connection.dial(handler, options);
    return connection;
  }

  openUdp(
    owner: Process,
    port: number,
    received: (datagram: Datagram) => void,
    failed?: (to: Endpoint, reason: 'refused' | 'unreachable') => void,
  ): UdpSocket | undefined {
    const number = port === 0 ? this.ephemeralPort() : port;
    if (this.udp.has(number)) return undefined;
    const socket: OpenUdp = {
      local: { ip: this.ip ?? '127.0.0.1', port: number },
      owner,
      received,
      failed,
      send: (to, payload, note = 'datagram', detail) => {
        const call =
          typeof detail === 'object'
            ? detail.call
            : (datagramCalls.get(to) ?? owner.machine.calls.of(owner));
        owner.charge(workCosts.datagram);
        this.sendDatagram(number, to, {
          payload,
          note,
          isBrief: detail === 'brief' || call !== 0,
          call,
        });
      },
      close: () => {
        if (this.udp.get(number) === socket) this.udp.delete(number);
        this.disown(owner, socket);
      },
    };
    this.udp.set(number, socket);
    this.own(owner, socket);
    return socket;
  }

  echo(owner: Process, ip: string, answered: (reply: EchoReply) => void): void {
    this.probe(owner, { ip }, (answer) => {
      if (answer.type === 'reply') answered({ from: answer.from, ttl: answer.ttl, ms: answer.ms });
    });
  }

  /** Sends an echo request or, if `to` has a port, a UDP datagram as `traceroute` does. */
  probe(owner: Process, to: ProbeTarget, answered: (answer: ProbeResponse) => void): void {
    const src = this.sourceFor(to.ip);
    this.lastProbe += 1;
    const id = this.lastProbe;
    this.probes.set(id, { owner, at: this.stack.site.now, answered });
    const close = () => this.probes.delete(id);
    this.own(owner, { close });
    if (src === undefined) return answered({ type: 'net', from: '', ttl: 0, ms: 0 });
    const isEcho = to.port === undefined;
    this.stack.path.output(this, {
      ...this.blank(),
      protocol: isEcho ? 'icmp' : 'udp',
      kind: isEcho ? 'ECHO-REQUEST' : 'DATAGRAM',
      src,
      sport: id,
      dst: to.ip,
      dport: to.port ?? 0,
      ttl: to.ttl ?? 64,
      note: isEcho ? 'echo request' : 'traceroute probe',
      payload: undefined,
      seq: to.seq ?? 1,
      from: id,
      sender: owner.program.name,
    });
  }

  release(owner: Process): void {
    const all = this.owned.get(owner);
    if (all === undefined) return;
    this.owned.delete(owner);
    for (const socket of [...all]) socket.close();
  }

  /** Called by a socket or connection when it closes, to remove it from its owner. */
  disown(owner: Process, socket: { close(): void }): void {
    this.owned.get(owner)?.delete(socket);
    if (socket instanceof TcpConnection && this.halfOpen.size > 0) {
      this.halfOpen.delete(`${socket.peerSite}:${socket.peer}`);
    }
  }

  /** Delivers a packet to this namespace's sockets. */
  deliver(packet: Packet): void {
    if (packet.about !== undefined) return this.deliverError(packet);
    if (packet.protocol === 'tcp') return this.deliverTcp(packet);
    if (packet.protocol === 'udp') return this.deliverUdp(packet);
    if (packet.kind === 'ECHO-REQUEST') return this.answerEcho(packet);
    this.answer(packet.dport, 'reply', packet);
  }

  /** The listening TCP sockets, for `ss`. */
  get listening(): readonly {
    readonly port: number;
    readonly ip: string;
    readonly owner: Process;
  }[] {
    return [...this.listeners.values()]
      .flat()
      .map(({ port, ip, owner }) => ({ port, ip: ip ?? '0.0.0.0', owner }));
  }

  /** Open UDP sockets: for `ss`. */
  get datagramSockets(): readonly { readonly port: number; readonly owner: Process }[] {
    return [...this.udp.entries()].map(([port, { owner }]) => ({ port, owner }));
  }

  private deliverTcp(packet: Packet): void {
    const known = packet.to === 0 ? undefined : this.stack.connection(packet.to);
    const isOwn = known?.namespace === this && known.remote.port === packet.sport;
    // A reply that has bypassed NAT comes from another address than the client has called.
    if (isOwn && (packet.kind !== 'SYN-ACK' || known.remote.ip === packet.src))
      return known.receive(packet);
    if (packet.kind === 'SYN') return this.accept(packet);
    // When both sides close at once, each side's last ACK finds no connection.
    if (packet.kind !== 'RST' && packet.kind !== 'ACK') this.reset(packet);
  }

  private accept(syn: Packet): void {
    const key = `${syn.site}:${syn.from}`;
    const known = this.halfOpen.get(key);
    if (known !== undefined) return known.receive(syn);
    const bound = this.listeners.get(syn.dport);
    const listener = bound
      ? bound.find(({ ip }) => ip === undefined || ip === syn.dst)
      : this.fallbacks.find(({ except }) => !except.includes(syn.dport));
    if (listener === undefined || !this.hasCapacity(listener)) return this.reset(syn);
    const local = { ip: syn.dst, port: syn.dport };
    const remote = { ip: syn.src, port: syn.sport };
    const connection = new TcpConnection(this, listener.owner, { local, remote }, syn);
    this.own(listener.owner, connection);
    this.halfOpen.set(key, connection);
    connection.accept(syn, listener.accept);
  }

  /**
   * Whether a server can take another connection. Logs the reason if it cannot.
   *
   * Simplified (Pod network): A proxy relays at most 256 connections at a time, whatever its settings.
   */
  private hasCapacity({ owner, port }: TcpListener): boolean {
    const sockets = this.owned.get(owner);
    if (sockets === undefined || sockets.size < 2 * maxRelayed) return true;
    const open = [...sockets]
      .filter((one) => one instanceof TcpConnection)
      .filter((one) => one.isOpen);
    const dialed = open.filter(({ local }) => !this.listeners.has(local.port)).length;
    if (Math.min(dialed, open.length - dialed) < maxRelayed) return true;
    owner.printError(
      `kubarium: ${owner.program.name} refuses a connection on port ${port}, because it already ` +
        `relays ${maxRelayed}. Does it forward requests to itself?\n`,
    );
    return false;
  }

  private reset(packet: Packet): void {
    this.stack.path.output(this, {
      ...this.blank(),
      ...reversed(packet),
      protocol: 'tcp',
      kind: 'RST',
      note: 'RST',
      from: packet.to,
      to: packet.from,
      isBrief: packet.isBrief,
      call: packet.call,
    });
  }

  private deliverUdp(packet: Packet): void {
    const socket = this.udp.get(packet.dport);
    if (socket === undefined) {
      if (packet.kind === 'DATAGRAM') this.stack.path.error(this, packet, 'port');
      return;
    }
    const from = { ip: packet.src, port: packet.sport };
    if (packet.call) datagramCalls.set(from, packet.call);
    try {
      socket.received({ from, payload: packet.payload });
    } catch (problem) {
      reportExceededLimit(socket.owner, problem);
    }
  }

  private answerEcho(packet: Packet): void {
    const name = 'net.ipv4.icmp_echo_ignore_all';
    const { files } = this.stack.machine;
    if (Number(this.isHost ? files.read(parameterPath(name)) : this.parameters.get(name)) > 0)
      return;
    this.stack.path.output(this, {
      ...this.blank(),
      ...reversed(packet),
      protocol: 'icmp',
      kind: 'ECHO-REPLY',
      note: 'echo reply',
      seq: packet.seq,
    });
  }

  /** Delivers an ICMP error to the socket that sent the failed packet. */
  private deliverError(packet: Packet): void {
    const about = packet.about as NonNullable<Packet['about']>;
    if (about.protocol === 'tcp') {
      const connection = this.stack.connection(about.from);
      if (about.reason !== 'ttl') connection?.unreachable(about.reason === 'port');
      return;
    }
    if (this.probes.has(about.from)) return this.answer(about.from, about.reason, packet);
    const reason = about.reason === 'port' ? 'refused' : 'unreachable';
    this.udp.get(about.sport)?.failed?.({ ip: about.dst, port: about.dport }, reason);
  }

  private answer(id: number, type: ProbeResponse['type'], packet: Packet): void {
    const probe = this.probes.get(id);
    if (probe === undefined) return;
    this.probes.delete(id);
    const ms = this.stack.site.now - probe.at;
    probe.answered({ type, from: packet.src, ttl: packet.ttl, ms });
  }

  private sendDatagram(
    port: number,
    to: Endpoint,
    { payload, note, isBrief, call }: Pick<Packet, 'payload' | 'note' | 'isBrief' | 'call'>,
  ): void {
    const src = this.sourceFor(to.ip);
    if (src === undefined) return this.udp.get(port)?.failed?.(to, 'unreachable');
    this.stack.path.output(this, {
      ...this.blank(),
      protocol: 'udp',
      kind: 'DATAGRAM',
      src,
      sport: port,
      dst: to.ip,
      dport: to.port,
      note,
      payload,
      isBrief,
      call,
      sender: this.udp.get(port)?.owner.program.name ?? '',
    });
  }

  private blank(): Packet {
    return blankPacket(this.stack.packetId(), this.stack.site.index);
  }

  private own(owner: Process, socket: { close(): void }): void {
    const all = this.owned.get(owner);
    if (all === undefined) this.owned.set(owner, new Set([socket]));
    else all.add(socket);
  }

  private ephemeralPort(): number {
    for (;;) {
      this.lastPort = this.lastPort >= lastEphemeral ? firstEphemeral : this.lastPort + 1;
      if (!this.udp.has(this.lastPort) && !this.listeners.has(this.lastPort)) return this.lastPort;
    }
  }
}

/** The call of each visitor's datagram, by its sender. A reply to that sender is part of the call. */
const datagramCalls = new WeakMap<Endpoint, number>();

/** Begins the call of a connection that helps to answer a visitor. Returns 0 for any other. */
function beginChildCall(owner: Process, { ip, port }: Endpoint, options: ConnectOptions): number {
  const { calls } = owner.machine;
  const parent = options.parentCall ?? (options.detail === 'brief' ? 0 : calls.of(owner));
  if (parent === 0) return 0;
  const call = calls.begin(parent, options.target ?? { host: ip, port });
  if (options.target !== undefined) calls.route(call, ip);
  return call;
}

/** The most connections that a proxy relays. One that forwards to itself would never stop. */
const maxRelayed = 256;

/** The destination of a probe. */
export interface ProbeTarget {
  readonly ip: string;
  /** The UDP port. Undefined for an ICMP echo request. */
  readonly port?: number;
  readonly ttl?: number;
  readonly seq?: number;
}

const reversed = (packet: Packet) => ({
  src: packet.dst,
  sport: packet.dport,
  dst: packet.src,
  dport: packet.sport,
});

/** Returns the first address of a block, which by convention is the router's. */
const firstOf = (block: string): string => ipText((parseCidr(block)?.base ?? 0) + 1);
