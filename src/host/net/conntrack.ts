import type { Site } from '../../kernel/index.ts';
import type { Endpoint } from './socket.ts';
import type { IcmpErrorInfo, Packet, Protocol } from './packet.ts';
import { type ServiceConnection, ServiceConnections } from './service-connections.ts';
import { type Tuple, TupleMap } from './tuple-map.ts';

/** A tracked connection: the addresses of its first packet, and those of its replies. */
export interface Flow {
  readonly protocol: Protocol;
  readonly original: Tuple;
  reply: Tuple;
  /** Whether a reply has been seen. */
  isAnswered: boolean;
  /** The first segment that closed a TCP connection. */
  closedBy: 'FIN' | 'RST' | undefined;
  expiresAt: number;
  /** For a flow to a Service, the statechart that marks it as answered and removes it. */
  readonly connection: ServiceConnection | undefined;
}

type EndCause = 'timeout' | 'deleted';

/**
 * Linux's timeouts, in ms (net.netfilter.nf_conntrack_*_timeout).
 *
 * Simplified (Network tools): `conntrack` shows a connection as `TIME_WAIT` from its first FIN. Those
 * of probes and visitors stay for 10 seconds, not 120. `MASQUERADE --random-fully` keeps the source port if it is free.
 */
const lifetime = {
  tcpNew: 120_000,
  tcp: 432_000_000,
  tcpTimeWait: 120_000,
  tcpClosing: 10_000,
  udpNew: 30_000,
  udp: 120_000,
  icmp: 30_000,
};

/** The table size at which expired flows are removed. */
const sweepAt = 4_096;

/** A machine's connection tracking. It applies the first packet's NAT to the rest of a flow. */
export class Conntrack {
  private readonly site: Site;
  private readonly byTuple = new TupleMap<{ readonly flow: Flow; readonly isReply: boolean }>();
  private sweepSize = sweepAt;
  private services: ServiceConnections | undefined;

  constructor(site: Site) {
    this.site = site;
  }

  /** Returns the connections to Services. Most network namespaces never have any. */
  serviceConnections(): ServiceConnections {
    return (this.services ??= new ServiceConnections(this.site));
  }

  /** Returns the unexpired flow that a packet belongs to. */
  find(packet: Packet): { readonly flow: Flow; readonly isReply: boolean } | undefined {
    const tuple = tupleOf(packet);
    const found = this.byTuple.get(packet.protocol, tuple);
    if (found === undefined) return undefined;
    if (found.flow.expiresAt >= this.site.now) return found;
    this.end(found.flow, 'timeout');
    return this.byTuple.get(packet.protocol, tuple);
  }

  /** Adds a flow. Changes the source port if another flow has the same reply tuple. */
  add(packet: Packet, original: Tuple, connection?: ServiceConnection): Flow {
    while (this.isTaken(packet.protocol, reversed(packet))) {
      packet.sport = packet.sport >= 65_535 ? 1_024 : packet.sport + 1;
    }
    const flow: Flow = {
      protocol: packet.protocol,
      original,
      reply: reversed(packet),
      isAnswered: false,
      closedBy: undefined,
      // The flow has not been touched yet, but the sweep below must keep it.
      expiresAt: this.site.now,
      connection,
    };
    if (connection !== undefined) {
      connection.item.expiresAt = () => flow.expiresAt;
      connection.item.perform = (effect) => {
        if (effect === 'markAnswered') flow.isAnswered = true;
        else if (effect === 'forget') this.remove(flow);
      };
    }
    const { protocol } = flow;
    this.byTuple.set(protocol, original, { flow, isReply: false });
    this.byTuple.set(protocol, flow.reply, { flow, isReply: true });
    if (this.byTuple.entries.size > this.sweepSize) this.sweep();
    return flow;
  }

  /** Keeps a flow alive for as long as Linux would after this packet. */
  touch(flow: Flow, packet: Packet, isReply: boolean): void {
    if (isReply && !flow.isAnswered) {
      if (flow.connection === undefined) flow.isAnswered = true;
      else flow.connection.send({ type: 'reply', detail: `${flow.reply.src}:${flow.reply.sport}` });
    }
    if (packet.kind === 'SYN') flow.closedBy = undefined;
    else if (packet.kind === 'FIN' || packet.kind === 'RST') flow.closedBy ??= packet.kind;
    // The last ACK must not revive a closed flow, or steady traffic would fill the table.
    if (packet.call && packet.kind === 'ACK') return;
    this.keep(flow, lifetimeOf(flow, packet));
  }

  /** Undoes NAT in an ICMP error, so that it has the addresses that the original sender used. */
  translateError(packet: Packet, about: IcmpErrorInfo): void {
    const found = this.byTuple.get(about.protocol, reversed(about));
    if (found === undefined || !found.isReply) return;
    const { original } = found.flow;
    packet.dst = original.src;
    about.src = original.src;
    about.sport = original.sport;
    about.dst = original.dst;
    about.dport = original.dport;
  }

  /** Shortens a TCP flow's lifetime because one side has closed. */
  finish(local: Endpoint, remote: Endpoint): void {
    const found = this.byTuple.get('tcp', {
      src: local.ip,
      sport: local.port,
      dst: remote.ip,
      dport: remote.port,
    });
    if (found === undefined) return;
    found.flow.closedBy ??= 'FIN';
    this.keep(found.flow, lifetime.tcpClosing);
  }

  /** Deletes flows, as `conntrack -D` does. */
  delete(isGone: (flow: Flow) => boolean, cause: EndCause = 'deleted'): void {
    for (const {
      value: { flow, isReply },
    } of [...this.byTuple.entries]) {
      if (!isReply && isGone(flow)) this.end(flow, cause);
    }
  }

  /** Live flows, oldest first. */
  get flows(): readonly Flow[] {
    const { now } = this.site;
    return [...this.byTuple.entries]
      .map(({ value }) => value)
      .filter(({ flow, isReply }) => !isReply && flow.expiresAt >= now)
      .map(({ flow }) => flow);
  }

  clear(): void {
    if (this.services !== undefined) this.delete(() => true);
    this.byTuple.clear();
    this.sweepSize = sweepAt;
  }

  private isTaken(protocol: Protocol, tuple: Tuple): boolean {
    const other = this.byTuple.get(protocol, tuple);
    return other !== undefined && other.flow.expiresAt >= this.site.now;
  }

  private keep(flow: Flow, ms: number): void {
    flow.expiresAt = this.site.now + ms;
    if (flow.connection !== undefined) this.services?.checkAfter(flow.expiresAt);
  }

  private end(flow: Flow, type: EndCause): void {
    if (flow.connection === undefined) this.remove(flow);
    else flow.connection.send({ type });
  }

  /** Removes a flow's two entries. A newer flow may have taken the place of an expired one. */
  private remove(flow: Flow): void {
    for (const tuple of [flow.original, flow.reply]) {
      const { protocol } = flow;
      if (this.byTuple.get(protocol, tuple)?.flow === flow) this.byTuple.delete(protocol, tuple);
    }
  }

  private sweep(): void {
    const { now } = this.site;
    for (const { protocol, tuple, value } of this.byTuple.entries) {
      const { flow, isReply } = value;
      if (flow.expiresAt >= now) continue;
      if (flow.connection === undefined) this.byTuple.delete(protocol, tuple);
      else if (!isReply) this.end(flow, 'timeout');
    }
    this.sweepSize = Math.max(sweepAt, this.byTuple.entries.size * 2);
  }
}

function lifetimeOf(flow: Flow, { kind, isBrief }: Packet): number {
  if (flow.protocol === 'icmp') return lifetime.icmp;
  if (flow.protocol === 'udp') return flow.isAnswered ? lifetime.udp : lifetime.udpNew;
  if (flow.closedBy === 'FIN' && kind !== 'RST' && !isBrief) return lifetime.tcpTimeWait;
  if (flow.closedBy !== undefined) return lifetime.tcpClosing;
  return flow.isAnswered ? lifetime.tcp : lifetime.tcpNew;
}

export const tupleOf = ({ src, sport, dst, dport }: Packet): Tuple => ({ src, sport, dst, dport });

const reversed = ({ src, sport, dst, dport }: Tuple): Tuple => ({
  src: dst,
  sport: dport,
  dst: src,
  dport: sport,
});
