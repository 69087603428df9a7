/**
 * The socket API that programs use. `net/` implements it: each packet takes the path that it would
 * take in Linux, and each hop is traced.
 */
import type { CallTarget } from './call-tracer.ts';
import type { Process } from '../processes/process.ts';

export interface Endpoint {
  readonly ip: string;
  readonly port: number;
}

/** Why a connection closed. `timeout` means no response, and `unreachable` no route to host. */
export type CloseReason = 'closed' | 'refused' | 'timeout' | 'reset' | 'unreachable';

/** One side of a TCP connection that carries messages (plain data, never changed once sent). */
export interface Connection {
  readonly local: Endpoint;
  readonly remote: Endpoint;
  readonly isOpen: boolean;
  /** The visitor's call that it carries at present, or 0 (see `net/call-tracer.ts`). */
  call?: number;
  /** The typed command whose messages it sends, or 0 (see `host/processes/command-tracer.ts`). */
  command?: number;
  /** @param note the packet's label in the cluster view, such as `GET /api/v1/pods`. */
  send(payload: unknown, note?: string): void;
  close(): void;
}

export interface ConnectionHandler {
  /** Called on the client side when the handshake is done. */
  opened?(connection: Connection): void;
  received(payload: unknown, connection: Connection): void;
  /** Called once; not called on the side that closes. */
  closed?(reason: CloseReason, connection: Connection): void;
  /** Whether this server reads a stand-in's calls (`net/assumed-call.ts`). */
  readonly takesAssumedCalls?: boolean;
  /** Returns the work that this server does for a message, if that is not its image's usual one. */
  workMsFor?(payload: unknown): number | undefined;
}

export interface Listener {
  readonly port: number;
  close(): void;
}

/** A UDP datagram and its sender. */
export interface Datagram {
  readonly from: Endpoint;
  readonly payload: unknown;
}

export interface UdpSocket {
  readonly local: Endpoint;
  /** With `brief`, the datagram's hops are not traced: for a daemon's constant background traffic. */
  send(
    to: Endpoint,
    payload: unknown,
    note?: string,
    detail?: 'brief' | { readonly call: number },
  ): void;
  close(): void;
}

/** The reply to an ICMP echo request. */
export interface EchoReply {
  readonly from: string;
  readonly ttl: number;
  /** Round-trip time in ms. */
  readonly ms: number;
}

export interface ConnectOptions {
  /** The timeout for the handshake. Linux's own is 127 s. */
  readonly timeoutMs?: number;
  /** With `brief`, single hops are not traced. Used for control plane traffic. */
  readonly detail?: 'full' | 'brief';
  /** The visitor's call that it helps to answer. Defaults to the one being received, or the process's. */
  readonly parentCall?: number | undefined;
  /** The destination as that visitor's request lists it. Defaults to the address. */
  readonly target?: CallTarget | undefined;
  /** A call that the caller has begun, and ends itself. */
  readonly call?: number;
}

/** A network namespace: the host's own, or a Pod's (owned by its pause process). */
export interface NetNamespace {
  /** `host`, or the sandbox's id. */
  readonly name: string;
  /** Its first address that is not on the loopback device, if any. */
  readonly ip: string | undefined;
  /** Whether one of its devices has the address. */
  isLocal(ip: string): boolean;
  /** The kernel parameters that were set for a Pod. A machine's are in /proc/sys. */
  readonly parameters: Map<string, string>;
  /** Listens on a TCP port until `owner` exits. Returns undefined if it is in use (EADDRINUSE). */
  listen(
    owner: Process,
    port: number,
    accept: (connection: Connection) => ConnectionHandler,
    options?: { readonly ip?: string },
  ): Listener | undefined;
  connect(
    owner: Process,
    remote: Endpoint,
    handler: ConnectionHandler,
    options?: ConnectOptions,
  ): Connection;
  /** Opens a UDP socket. Port 0 picks a free port. Returns undefined if the port is in use. */
  openUdp(
    owner: Process,
    port: number,
    received: (datagram: Datagram) => void,
  ): UdpSocket | undefined;
  /** Sends one ICMP echo request. `answered` is called only if a reply arrives. */
  echo(owner: Process, ip: string, answered: (reply: EchoReply) => void): void;
  /** Closes all sockets of a process; the host calls it when the process ends. */
  release(owner: Process): void;
}
