import type { Endpoint } from './socket.ts';
import type { FdbEntry, Neighbour, Route } from './device.ts';

export type Protocol = 'tcp' | 'udp' | 'icmp';

/** A packet's direction at a device. `P` comes in for another MAC address, as on a bridge. */
export type Direction = 'In' | 'Out' | 'P';

/** The kind of a packet. PROBE is a TCP keep-alive, which asks for an ACK. */
export type PacketKind =
  | 'SYN'
  | 'SYN-ACK'
  | 'ACK'
  | 'DATA'
  | 'FIN'
  | 'RST'
  | 'PROBE'
  | 'DATAGRAM'
  | 'ECHO-REQUEST'
  | 'ECHO-REPLY'
  | 'UNREACHABLE'
  | 'TTL-EXCEEDED';

/**
 * An IP packet. It has one owner at a time, who may rewrite its addresses; its payload is shared
 * and never changed. Between machines it travels as plain data.
 */
export interface Packet {
  /** An id that is unique in the whole world. */
  readonly id: number;
  readonly protocol: Protocol;
  readonly kind: PacketKind;
  src: string;
  /** For ICMP echo: the identifier. */
  sport: number;
  dst: string;
  dport: number;
  ttl: number;
  /** The label shown in the cluster view. */
  readonly note: string;
  readonly payload: unknown;
  /**
   * TCP: this packet's number, and the highest number received in order. ICMP: the sequence number.
   */
  readonly seq: number;
  readonly ack: number;
  /**
   * The sender's connection id, the receiver's connection id (0 if unknown), and the sender's site.
   */
  readonly from: number;
  readonly to: number;
  readonly site: number;
  /** Hops of brief packets are not traced. */
  readonly isBrief: boolean;
  /** The visitor's call that it belongs to, or 0. */
  readonly call: number;
  /** The typed command that has sent it, or 0. */
  readonly command: number;
  /** The program that sent the packet, if known. Used only by observers. */
  readonly sender?: string;
  /** Hops traced so far. */
  hops: number;
  /** The firewall mark (`-j MARK`). It does not leave the machine. */
  mark: number;
  /** For an ICMP error, the packet that failed and the reason. */
  about?: IcmpErrorInfo;
}

/** The unhashed part of a `hop` record: the packet at a socket, or the entries and rules that it used. */
export interface HopDetail {
  readonly kind?: PacketKind;
  readonly sender?: string | undefined;
  readonly payload?: unknown;
  /** The sender's port. For a ping it is the identifier, which the record's `src` lacks. */
  readonly sport?: number;
  /** Set at a route, after a router has lowered it. */
  readonly ttl?: number;
  readonly chain?: string | undefined;
  readonly comment?: string | undefined;
  /** Undefined if a bridge passed the packet on without routing. */
  readonly route?: Route | undefined;
  readonly neighbour?: Neighbour | undefined;
  readonly fdb?: FdbEntry | undefined;
  /** The rules that led to a translation, as `iptables -S` prints them. */
  readonly natRules?: readonly string[] | undefined;
  /** The rule or the policy that stopped the packet, or its outer packet. */
  readonly stoppedBy?: string | undefined;
  /** The device on the packet's way that is down. */
  readonly downDevice?: string | undefined;
  /** On a veth of the host: the direction that a capture there gives. */
  readonly direction?: Direction;
}

export interface IcmpErrorInfo {
  readonly protocol: Protocol;
  src: string;
  sport: number;
  dst: string;
  dport: number;
  /** The id of the connection that sent the failed packet. */
  readonly from: number;
  readonly reason: 'port' | 'host' | 'net' | 'ttl';
}

/** Returns an empty packet, whose fields the sender fills in. */
export const blankPacket = (id: number, site: number): Packet => ({
  id,
  protocol: 'tcp',
  kind: 'DATA',
  src: '',
  sport: 0,
  dst: '',
  dport: 0,
  ttl: 64,
  note: '',
  payload: undefined,
  seq: 0,
  ack: 0,
  from: 0,
  to: 0,
  site,
  isBrief: false,
  call: 0,
  command: 0,
  hops: 0,
  mark: 0,
});

export const hostPortText = ({ ip, port }: Endpoint): string => `${ip}:${port}`;

/** The two ends of a packet, as the trace shows them. */
export const endsOf = (packet: Packet): { readonly src: string; readonly dst: string } =>
  packet.protocol === 'icmp'
    ? { src: packet.src, dst: packet.dst }
    : {
        src: hostPortText({ ip: packet.src, port: packet.sport }),
        dst: hostPortText({ ip: packet.dst, port: packet.dport }),
      };
