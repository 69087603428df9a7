import { type Fabric, type FabricMachine, loopbackMs, nicAddress } from './fabric.ts';
import { arpAnswer, isAttached } from './bridge.ts';
import { type CallTracer, reportDrop } from './call-tracer.ts';
import type { Device, Route } from './device.ts';
import type { FloatingAddresses } from './floating-addresses.ts';
import { ruleLine } from './iptables-save.ts';
import type { Neighbours } from './neighbours.ts';
import type { NetEvent } from './net-event.ts';
import { Flight, type PacketInFlight, untracedFlight } from './nic.ts';
import type { Netfilter, HookState } from './netfilter.ts';
import { type HopDetail, type IcmpErrorInfo, type Packet, blankPacket, endsOf } from './packet.ts';
import type { RoutedNamespace } from './routed-namespace.ts';
import type { LinkLayer } from './link-layer.ts';
import type { CapturedPacket, Tap } from './tap.ts';
import type { SendingProgram } from './sending-program.ts';

/** The site index of packets that come from outside the local network. */
const externalSite = -1;

/** The UDP port that Linux, and therefore flannel, uses for VXLAN. */
export const vxlanPort = 8472;
/** Linux sends three ARP requests, a second apart, before it gives up. */
const neighbourMs = 3_000;

/** The parts of the network stack that a packet passes through. */
export interface PacketPathStack extends LinkLayer {
  readonly machine: { readonly isOn: boolean; readonly calls: CallTracer };
  readonly host: RoutedNamespace;
  readonly filter: Netfilter;
  readonly fabric: Fabric;
  readonly neighbours: Neighbours;
  readonly floating: FloatingAddresses | undefined;
  /** Incremented by every change that could affect a packet's path. */
  readonly version: number;
  /** net.ipv4.ip_forward. */
  readonly forwards: boolean;
  /** net.bridge.bridge-nf-call-iptables. */
  readonly filtersBridged: boolean;
  /** Returns the Pod namespace with this address on the machine's bridge. */
  podAt(ip: string): RoutedNamespace | undefined;
  machineAt(ip: string): FabricMachine | undefined;
  connection(id: number): { readonly sentBy: SendingProgram | undefined } | undefined;
}

/** Routes packets through one machine, step by step, as Linux does. */
export class PacketPath {
  /** The packet captures on this machine's devices. */
  readonly taps = new Set<Tap>();
  /** Sees each packet that leaves or reaches a socket of this machine. It must change nothing. */
  socketTap: ((packet: Packet, direction: 'sent' | 'received') => void) | undefined;
  private readonly stack: PacketPathStack;
  /** The results of `vtep` by next hop, each valid for one version of the stack. */
  private readonly vteps = new Map<
    string,
    { version: number; device: string; to: FabricMachine | undefined }
  >();

  constructor(stack: PacketPathStack) {
    this.stack = stack;
  }

  /** Sends a packet from a socket. */
  output(namespace: RoutedNamespace, packet: Packet): void {
    if (!this.stack.machine.isOn) return;
    const { kind, sender, payload, sport } = packet;
    this.hop(packet, 'socket', namespace.name, packet.note, { kind, sender, payload, sport });
    this.socketTap?.(packet, 'sent');
    if (namespace.isHost) this.outputHost(packet);
    else this.outputPod(namespace, packet);
  }

  /** Receives a frame from the wire. `wrappedBy` is the machine that encapsulated it in VXLAN. */
  fromWire(packet: Packet, wrappedBy: FabricMachine | undefined): void {
    const tunnel = wrappedBy && { src: wrappedBy.ip, dst: this.stack.self.ip };
    this.capture(packet, 'host', 'eth0', 'In', tunnel);
    if (wrappedBy === undefined) return this.input(packet, 'eth0');
    const device = this.vxlanDevice();
    const refusal = this.tunnelRefusal('INPUT', wrappedBy);
    this.hop(packet, 'eth0', 'eth0', `UDP ${vxlanPort} from the wire`, refusal);
    if (refusal) return this.drop(packet, 'filter INPUT');
    if (device === undefined)
      return this.drop(packet, `no VXLAN device listens on UDP port ${vxlanPort}`);
    this.hop(packet, 'decapsulate', device.name, `VXLAN ${device.vxlan?.id ?? 0}`);
    this.capture(packet, 'host', device.name, 'In');
    this.input(packet, device.name);
  }

  /** Returns the names of the machines whose VXLAN datagrams this machine's iptables would refuse. */
  blockedTunnelPeers(): string[] {
    const { filter, fabric, self } = this.stack;
    return fabric.machines
      .filter(({ ip }) => ip !== self.ip && !filter.wouldAccept('INPUT', datagram(ip, self.ip)))
      .map(({ name }) => name);
  }

  /** Whether this machine's filter accepts the outer VXLAN datagram, like any other packet. */
  admitsTunnel(hook: 'INPUT' | 'OUTPUT', other: FabricMachine): boolean {
    const { filter, self } = this.stack;
    if (!filter.isStrict) return true;
    const [src, dst] = hook === 'INPUT' ? [other.ip, self.ip] : [self.ip, other.ip];
    return filter.admits(hook, datagram(src, dst), 'NEW');
  }

  private tunnelRefusal(hook: 'INPUT' | 'OUTPUT', other: FabricMachine): HopDetail | undefined {
    if (this.admitsTunnel(hook, other)) return undefined;
    return { stoppedBy: stoppingRule(this.stack.filter, hook) };
  }

  /** Delivers a packet that has reached its destination namespace. */
  arrived(namespace: RoutedNamespace | undefined, packet: Packet): void {
    if (namespace === undefined) return this.drop(packet, 'the namespace is gone');
    this.socketTap?.(packet, 'received');
    const { kind, payload } = packet;
    this.hop(packet, 'socket', namespace.name, packet.note, { kind, payload });
    namespace.deliver(packet);
  }

  /** Reports "host unreachable" after ARP requests got no reply. */
  neighbourFailed(packet: Packet): void {
    this.error(this.stack.host, packet, 'host');
  }

  /** Sends an ICMP error to a packet's sender. */
  error(namespace: RoutedNamespace, packet: Packet, reason: IcmpErrorInfo['reason']): void {
    if (packet.about !== undefined || packet.kind === 'RST') return;
    const { src, sport, dst, dport, protocol, from } = packet;
    this.output(namespace, {
      ...packet,
      id: this.stack.packetId(),
      site: this.stack.site.index,
      protocol: 'icmp',
      kind: reason === 'ttl' ? 'TTL-EXCEEDED' : 'UNREACHABLE',
      src: namespace.isLocal(dst) ? dst : (namespace.sourceFor(src) ?? dst),
      sport: 0,
      dst: src,
      dport: 0,
      ttl: 64,
      hops: 0,
      note: errorNotes[reason],
      payload: undefined,
      mark: 0,
      about: { protocol, src, sport, dst, dport, from, reason },
    });
  }

  private outputHost(packet: Packet): void {
    const { filter, host } = this.stack;
    const passage = this.enterOutput(host, filter, packet);
    if (passage === undefined) return;
    if (!host.isLocal(packet.dst)) return this.transmit(packet, passage);
    filter.leave(packet, passage, 'lo');
    this.hop(packet, 'lo', 'lo', '');
    this.loopBack(host, packet, passage);
  }

  private outputPod(pod: RoutedNamespace, packet: Packet): void {
    const { filter } = pod;
    let passage: HookState | undefined;
    if (filter !== undefined) {
      passage = this.enterOutput(pod, filter, packet);
      if (passage === undefined) return;
      filter.leave(packet, passage, pod.deviceFor(packet.dst) ?? '');
    }
    if (pod.isLocal(packet.dst)) this.loopBack(pod, packet, passage);
    else this.transmitFromPod(pod, packet);
  }

  /** Runs the OUTPUT chains. Returns undefined if they stop the packet. */
  private enterOutput(namespace: RoutedNamespace, filter: Netfilter, packet: Packet) {
    const passage = filter.enter('OUTPUT', packet, undefined);
    this.hopNat('OUTPUT', packet, passage);
    return this.passes(namespace, 'OUTPUT', packet, passage) ? passage : undefined;
  }

  private loopBack(namespace: RoutedNamespace, packet: Packet, passage?: HookState): void {
    this.capture(packet, namespace.name, 'lo', 'In');
    const isFiltered = passage !== undefined && namespace.filter?.isStrict === true;
    if (isFiltered && !this.passes(namespace, 'INPUT', packet, { ...passage, inDevice: 'lo' }))
      return;
    this.deliver(namespace, packet);
  }

  private transmitFromPod(pod: RoutedNamespace, packet: Packet): void {
    const route = pod.route(packet.dst);
    if (route === undefined) return this.reject(pod, packet, 'net');
    const { peer } = pod.devices.get(route.device) as Device;
    this.hopRoute(packet, route);
    if (peer === undefined) return this.drop(packet, `${route.device} leads nowhere`);
    packet.mark = 0;
    if (pod.netem === undefined) return this.crossVeth(pod, packet, route, peer.device);
    if (!pod.netem.enqueue(() => this.crossVeth(pod, packet, route, peer.device)))
      this.drop(packet, 'lost');
  }

  private crossVeth(pod: RoutedNamespace, packet: Packet, route: Route, veth: string): void {
    const { host } = this.stack;
    const nextHop = route.via ?? packet.dst;
    const neighbour = pod.learn(nextHop, arpAnswer(this.stack, pod, nextHop) ?? '', route.device);
    const direction = (route.via ?? host.isLocal(nextHop)) ? 'In' : 'P';
    this.hop(packet, 'veth', veth, '', { neighbour, downDevice: this.downVethOf(pod), direction });
    this.capture(packet, pod.name, route.device, 'Out');
    this.capture(packet, 'host', veth, direction);
    if (!isAttached(host, pod)) return this.drop(packet, 'the veth is on no bridge');
    if (host.devices.get(veth)?.hasProxyArp) return this.input(packet, veth);
    // Only the bridge's own address is a gateway.
    if (route.protocol !== 'kernel' && !host.isLocal(nextHop))
      return this.awaitNeighbour(packet, route.device);
    this.fromPod(packet, nextHop, host.devices.get(veth)?.master ?? '');
  }

  /** Handles a packet that arrives on the eth0 of a Pod that has its own rules. */
  private inputPod(pod: RoutedNamespace, filter: Netfilter, packet: Packet): void {
    const passage = filter.enter('PREROUTING', packet, 'eth0');
    this.hopNat('PREROUTING', packet, passage);
    if (pod.isLocal(packet.dst)) {
      if (!this.passes(pod, 'INPUT', packet, passage)) return;
      filter.confirm(packet, passage);
      return this.deliver(pod, packet);
    }
    if (pod.parameters.get('net.ipv4.ip_forward') === '0')
      return this.drop(packet, 'net.ipv4.ip_forward is 0');
    packet.ttl -= 1;
    if (packet.ttl <= 0) return this.reject(pod, packet, 'ttl');
    if (!this.passes(pod, 'FORWARD', packet, passage)) return;
    filter.leave(packet, passage, 'eth0');
    this.transmitFromPod(pod, packet);
  }

  /** Handles a packet at the bridge. It goes to the gateway address or across to another port. */
  private fromPod(packet: Packet, nextHop: string, bridge: string): void {
    const { host } = this.stack;
    const isBridged = !host.isLocal(nextHop);
    this.hop(packet, 'bridge', bridge, isBridged ? 'to a port (br_netfilter)' : 'to the host');
    if (!this.stack.filtersBridged) this.capture(packet, 'host', bridge, isBridged ? 'P' : 'In');
    if (isBridged && !this.stack.filtersBridged) this.toPod(packet, bridge, true);
    else this.input(packet, bridge, isBridged);
  }

  /** Handles a packet that arrives on a device of the host. */
  private input(packet: Packet, device: string, isBridged = false): void {
    const { filter, host } = this.stack;
    this.hop(packet, device, device, packet.note);
    const passage = filter.enter('PREROUTING', packet, device);
    this.hopNat('PREROUTING', packet, passage);
    // br_netfilter runs PREROUTING at the port, so the bridge itself sees the translated packet.
    if (
      this.taps.size > 0 &&
      host.devices.get(device)?.kind === 'bridge' &&
      this.stack.filtersBridged
    )
      this.capture(packet, 'host', device, isBridged ? 'P' : 'In');
    if (host.isLocal(packet.dst)) {
      if (!this.passes(host, 'INPUT', packet, passage)) return;
      filter.confirm(packet, passage);
      return this.deliver(host, packet);
    }
    if (!isBridged) {
      if (!this.stack.forwards) return this.drop(packet, 'net.ipv4.ip_forward is 0');
      packet.ttl -= 1;
      if (packet.ttl <= 0) return this.reject(host, packet, 'ttl');
    }
    if (!this.passes(host, 'FORWARD', packet, passage)) return;
    this.transmit(packet, passage, isBridged);
  }

  /** Routes a packet, runs POSTROUTING, and sends it out of a device of the host. */
  private transmit(packet: Packet, passage: HookState, isBridged = false): void {
    const { filter, host } = this.stack;
    const route = host.route(packet.dst);
    if (route === undefined) return this.reject(host, packet, 'net');
    this.hopRoute(packet, route, isBridged);
    const { src } = packet;
    const decision = filter.leave(packet, passage, route.device);
    if (packet.src !== src && !packet.isBrief) {
      this.hop(packet, 'nat POSTROUTING', route.device, `MASQUERADE ${src} to ${packet.src}`, {
        natRules: decision?.matched.map(ruleLine),
      });
    }
    packet.mark = 0;
    const nextHop = route.via ?? packet.dst;
    switch (host.devices.get(route.device)?.kind) {
      case 'bridge':
        return this.toPod(packet, route.device, isBridged);
      case 'veth':
        return this.toRoutedPod(packet, route.device);
      case 'vxlan':
        return this.toTunnel(packet, route.device, nextHop);
      case 'ether':
        return this.toWire(packet, nextHop, false);
      default:
        return this.drop(packet, `${route.device} leads nowhere`);
    }
  }

  private toPod(packet: Packet, bridge: string, isBridged: boolean): void {
    const pod = this.stack.podAt(packet.dst);
    const device = pod?.devices.get('eth0');
    const master = this.stack.host.devices.get(device?.peer?.device ?? '')?.master;
    const isThere = pod !== undefined && bridge === master && isAttached(this.stack.host, pod);
    if (!isThere || device?.peer === undefined) {
      return this.awaitNeighbour(packet, bridge, pod && this.downVethOf(pod));
    }
    if (!isBridged) this.stack.host.learn(packet.dst, device.mac, bridge);
    this.hop(packet, 'bridge', bridge, device.mac);
    this.hop(packet, 'veth', device.peer.device, '', { direction: 'Out' });
    // A packet that goes from port to port passes the bridge only once.
    if (!isBridged) this.capture(packet, 'host', bridge, 'Out');
    this.enterPod(pod, packet, device.peer.device);
  }

  private toRoutedPod(packet: Packet, veth: string): void {
    const pod = this.stack.podAt(packet.dst);
    if (pod?.devices.get('eth0')?.peer?.device !== veth || !isAttached(this.stack.host, pod))
      return this.drop(packet, `${veth} leads nowhere`);
    this.hop(packet, 'veth', veth, '', { direction: 'Out' });
    this.enterPod(pod, packet, veth);
  }

  private enterPod(pod: RoutedNamespace, packet: Packet, veth: string): void {
    this.capture(packet, 'host', veth, 'Out');
    this.capture(packet, pod.name, 'eth0', 'In');
    if (pod.filter === undefined) this.deliver(pod, packet);
    else this.inputPod(pod, pod.filter, packet);
  }

  private toTunnel(packet: Packet, device: string, nextHop: string): void {
    const to = this.vtep(device, nextHop);
    if (to === undefined) return this.awaitNeighbour(packet, device);
    this.capture(packet, 'host', device, 'Out');
    const entries = packet.isBrief ? undefined : this.tunnelEntries(device, nextHop);
    this.hop(packet, 'encapsulate', device, `VXLAN to ${to.ip}:${vxlanPort}`, entries);
    const refusal = this.tunnelRefusal('OUTPUT', to);
    this.hop(packet, 'route', 'eth0', `${to.ip} dev eth0`, refusal);
    if (refusal) return this.drop(packet, 'filter OUTPUT');
    this.toWire(packet, to.ip, true);
  }

  /** Sends a packet out of eth0, to a machine, a floating address or the router. */
  toWire(packet: Packet, nextHop: string, vxlan: boolean): void {
    const { fabric, floating } = this.stack;
    const fixed = this.stack.machineAt(nextHop);
    if (fixed === undefined && (floating === undefined || nextHop === fabric.gateway))
      return this.toRouter(packet, nextHop);
    const to = fixed ?? floating?.resolve(nextHop, packet);
    if (to === undefined) return;
    this.stack.host.learn(nextHop, to.mac, 'eth0');
    this.hop(packet, 'wire', 'eth0', to.name);
    this.capture(
      packet,
      'host',
      'eth0',
      'Out',
      vxlan ? { src: this.stack.self.ip, dst: to.ip } : undefined,
    );
    const expectsReply = packet.kind === 'SYN' || packet.kind === 'ECHO-REQUEST';
    if (expectsReply && !vxlan && to === fixed) this.stack.neighbours.sent(to, packet);
    const event: NetEvent = { type: 'frame', hop: this.stack.site.index, vxlan, packet };
    this.stack.nic.send(to, event, this.flight(packet, vxlan));
  }

  /** Sends a packet to the router. The simulated internet produces the reply, if any. */
  private toRouter(packet: Packet, nextHop: string): void {
    const { fabric, machine, nic, site } = this.stack;
    const answer =
      nextHop === fabric.gateway ? fabric.outside?.(packet, nextHop, machine) : undefined;
    if (answer === undefined) return this.drop(packet, `nobody is ${nextHop}`);
    if (nic.isCut) return this.drop(packet, 'link down');
    if (nic.isLost()) return this.drop(packet, 'lost');
    this.hop(packet, 'wire', 'eth0', 'the internet');
    this.capture(packet, 'host', 'eth0', 'Out');
    const reply: Packet = {
      ...blankPacket(this.stack.packetId(), externalSite),
      protocol: packet.protocol,
      src: packet.dst,
      sport: packet.dport,
      dst: packet.src,
      dport: packet.sport,
      from: packet.from,
      to: packet.from,
      isBrief: packet.isBrief,
      call: packet.call,
      ...answer.reply,
    };
    const event: NetEvent = { type: 'frame', hop: externalSite, packet: reply };
    site.after(answer.ms + nic.extraDelayMs, nicAddress, event);
  }

  /**
   * A local packet is delivered in a new event. A packet from the wire is already in its own event.
   */
  private deliver(namespace: RoutedNamespace, packet: Packet): void {
    if (packet.site !== this.stack.site.index) return this.arrived(namespace, packet);
    const event: NetEvent = { type: 'local', namespace: namespace.name, packet };
    this.stack.site.after(loopbackMs, nicAddress, event);
    const due = this.stack.site.now + loopbackMs;
    this.stack.nic.traceFlight(this.flight(packet, false), this.stack.self.name, due);
  }

  private passes(
    namespace: RoutedNamespace,
    hook: 'INPUT' | 'FORWARD' | 'OUTPUT',
    packet: Packet,
    passage: HookState,
  ): boolean {
    const filter = namespace.filter as Netfilter;
    // Only rules that were added by hand need the device in the OUTPUT chain.
    const isRouted = hook === 'FORWARD' || (hook === 'OUTPUT' && filter.isStrict);
    const outDevice = isRouted ? namespace.deviceFor(packet.dst) : undefined;
    const verdict = filter.filter(hook, packet, passage, outDevice);
    if (verdict === 'ACCEPT') return true;
    const rule = {
      chain: filter.lastDecision?.chains.at(-1),
      comment: filter.lastDecision?.rule?.comment,
    };
    if (packet.call)
      reportDrop(this.stack.site, packet.call, { reason: `filter ${hook}`, ...rule });
    this.hop(
      packet,
      `filter ${hook}`,
      passage.inDevice ?? '',
      verdict.replace('PROHIBIT', 'REJECT'),
      packet.isBrief ? rule : { ...rule, stoppedBy: stoppingRule(filter, hook) },
    );
    if (verdict === 'REJECT') this.reject(namespace, packet, 'port');
    else if (verdict === 'PROHIBIT') this.reject(namespace, packet, 'host');
    else this.drop(packet, `filter ${hook}`);
    return false;
  }

  private reject(
    namespace: RoutedNamespace,
    packet: Packet,
    reason: IcmpErrorInfo['reason'],
  ): void {
    this.drop(packet, errorNotes[reason]);
    this.error(namespace, packet, reason);
  }

  private awaitNeighbour(packet: Packet, device: string, downDevice?: string): void {
    this.hop(packet, 'arp', device, `who has ${packet.dst}? nobody answers`, { downDevice });
    this.drop(packet, `no neighbour ${packet.dst} on ${device}`);
    this.stack.site.after(neighbourMs, nicAddress, { type: 'neighbourFailed', packet });
  }

  /** Returns the machine at the other end of the VXLAN tunnel to a next hop. */
  vtep(device: string, nextHop: string): FabricMachine | undefined {
    const { version } = this.stack;
    const known = this.vteps.get(nextHop);
    if (known?.version === version && known.device === device) return known.to;
    const remote = this.tunnelEntries(device, nextHop).fdb?.remote;
    const to = remote === undefined ? undefined : this.stack.machineAt(remote);
    this.vteps.set(nextHop, { version, device, to });
    return to;
  }

  private tunnelEntries(device: string, nextHop: string): Pick<HopDetail, 'neighbour' | 'fdb'> {
    const { host } = this.stack;
    const neighbour = host.neighbour(nextHop, device);
    return { neighbour, fdb: neighbour && host.fdbEntry(neighbour.mac, device) };
  }

  /** Returns the name of the machine's end of a Pod's veth pair, if that end is down. */
  private downVethOf(pod: RoutedNamespace): string | undefined {
    const name = pod.devices.get('eth0')?.peer?.device ?? '';
    return this.stack.host.devices.get(name)?.isUp === false ? name : undefined;
  }

  private vxlanDevice(): Device | undefined {
    for (const device of this.stack.host.devices.values())
      if (device.kind === 'vxlan' && device.isUp) return device;
    return undefined;
  }

  private hopRoute(packet: Packet, route: Route, isBridged = false): void {
    if (packet.isBrief) return;
    const detail = { ttl: packet.ttl, route: isBridged ? undefined : route };
    this.hop(packet, 'route', route.device, routeText(route), detail);
  }

  private hopNat(hook: string, packet: Packet, passage: HookState): void {
    const { original, decision } = passage;
    if (packet.dst === original.dst && packet.src === original.src) return;
    if (packet.call && packet.kind === 'SYN')
      this.stack.machine.calls.route(packet.call, packet.dst);
    if (packet.isBrief) return;
    const chains = decision?.chains ?? [];
    const last = chains.at(-1) ?? 'conntrack';
    const way = chains.length > 0 ? ` by ${chains.join(', ')}` : '';
    const changed =
      packet.dst === original.dst
        ? `source ${original.src}:${original.sport} is ${packet.src}:${packet.sport} again`
        : `${original.dst}:${original.dport} becomes ${packet.dst}:${packet.dport}${way}`;
    this.hop(packet, `nat ${hook} ${last}`, passage.inDevice ?? '', changed, {
      natRules: decision?.matched.map(ruleLine),
    });
  }

  // oxlint-disable-next-line max-params -- the captured packet is only built if there is a tap
  private capture(
    packet: Packet,
    namespace: string,
    device: string,
    direction: CapturedPacket['direction'],
    tunnel?: CapturedPacket['tunnel'],
  ): void {
    if (packet.isBrief) return;
    for (const tap of this.taps) tap({ packet, namespace, device, direction, tunnel });
  }

  /** Traces one step of a packet's path, for the cluster view. */
  private hop(
    packet: Packet,
    where: string,
    device: string,
    note: string,
    detail?: HopDetail,
  ): void {
    if (packet.isBrief) return;
    packet.hops += 1;
    const { id, hops: seq, protocol } = packet;
    const machine = this.stack.self.name;
    this.stack.site.trace({
      type: 'hop',
      id,
      seq,
      machine,
      where,
      device,
      note,
      protocol,
      ...endsOf(packet),
      detail,
    });
  }

  private drop(packet: Packet, reason: string): void {
    this.stack.nic.drop(packet.id, reason, packet.call);
  }

  private flight(packet: Packet, isEncapsulated: boolean): PacketInFlight {
    const { id, protocol, note, sender = '', isBrief, call } = packet;
    if (call) return { id, what: note, flight: untracedFlight(isEncapsulated), call };
    const program = protocol === 'tcp' ? sender : '';
    const flight = new Flight(protocol, endsOf(packet), isEncapsulated, program, isBrief);
    const isOwn = protocol === 'tcp' && packet.site === this.stack.site.index;
    const sentBy = isOwn ? this.stack.connection(packet.from)?.sentBy : undefined;
    return { id, what: note, flight, sentBy };
  }
}

/** Returns the line of `iptables -S` behind the latest refusal. The firewall beside iptables has none. */
function stoppingRule({ lastDecision, tables }: Netfilter, hook: string): string | undefined {
  const last = lastDecision?.rule && lastDecision.matched.at(-1);
  if (last) return last.rule.target.type === 'ACCEPT' ? undefined : ruleLine(last);
  return tables.chain('filter', hook)?.policy === 'DROP' ? `-P ${hook} DROP` : undefined;
}

/** Returns the outer packet of a VXLAN tunnel, for matching against rules. */
const datagram = (src: string, dst: string): Packet => ({
  ...blankPacket(0, 0),
  protocol: 'udp',
  kind: 'DATAGRAM',
  src,
  // Linux derives this port from the inner packet.
  sport: 49_152,
  dst,
  dport: vxlanPort,
});

const errorNotes: Readonly<Record<IcmpErrorInfo['reason'], string>> = {
  port: 'ICMP port unreachable',
  host: 'ICMP host unreachable',
  net: 'ICMP network unreachable',
  ttl: 'ICMP time exceeded',
};

const routeText = ({ destination, via, device }: Route): string => {
  const to = destination === '0.0.0.0/0' ? 'default' : destination;
  return `${to}${via === undefined ? '' : ` via ${via}`} dev ${device}`;
};
