/**
 * Tracks requests over the simulated network from the hops of their packets: which address was
 * called, and whether a response came. Unanswered requests time out.
 */
import { type Ms, second, type TraceEntry } from '../../kernel/index.ts';
import {
  type WatchedRequest,
  type WatchedResponse,
  watchRecordOf,
} from '../../trace/watch-records.ts';

/** A request without a response fails after this long. */
const timeoutMs: Ms = 10 * second;

/** The endpoints of a call. */
interface Route {
  /** The address that the caller used (`10.96.3.7:80`), or a name that did not resolve. */
  readonly to: string;
  /** The caller's IP address, and its machine. */
  readonly fromIp: string;
  readonly machine: string;
}

export interface NetworkCall extends Route {
  readonly hasWorked: boolean;
  /** The IP address at which the request arrived, after any translation. */
  readonly receiverIp?: string | undefined;
  /** The request and response of an HTTP or HTTPS call, if they were sent. */
  readonly request?: WatchedRequest | undefined;
  readonly response?: WatchedResponse | undefined;
  /** The connection was opened, and the caller sent something. */
  readonly hasSent?: boolean;
  /** The caller stopped waiting for the connection, so the call has been in `abandoned`. */
  readonly isAbandoned?: boolean;
}

interface PendingCall extends Route {
  readonly at: Ms;
  /** The ids of the caller's packets. Any of them may be lost or rejected. */
  readonly packets: Set<number>;
  receiverIp?: string;
  request?: WatchedRequest;
  hasSent?: boolean;
  isAbandoned?: boolean;
}

/** A packet's hop as src/host/net/path.ts traces it. */
interface Hop {
  readonly id: number;
  readonly seq: number;
  readonly machine: string;
  readonly where: string;
  readonly note: string;
  readonly protocol: string;
  readonly src: string;
  readonly dst: string;
}

/** TCP segments that carry no application data. */
const controlSegments: ReadonlySet<string> = new Set([
  'SYN',
  'SYN-ACK',
  'ACK',
  'FIN',
  'RST',
  'PROBE',
]);

export class CallTracker {
  /** Finished calls, in the order in which they finished. */
  readonly ended: NetworkCall[] = [];
  /** Calls whose caller has stopped waiting for the connection. Each still ends by its timeout. */
  readonly abandoned: NetworkCall[] = [];
  /** Pending calls, by source and destination address. */
  private readonly open = new Map<string, PendingCall>();
  private readonly callOf = new Map<number, string>();
  /** Open connections, by client and server address. Only the client sends requests. */
  private readonly connections = new Set<string>();
  /** The response in the packet that is about to arrive. */
  private arriving: (WatchedResponse & { readonly packet: number }) | undefined;

  /** Processes a trace entry. Returns whether a call finished or was abandoned. */
  handleEntry(entry: TraceEntry): boolean {
    const { at, record } = entry;
    const watched = watchRecordOf(entry);
    if (watched?.type === 'watched-response') this.arriving = watched;
    if (watched?.type === 'watched-request') {
      const open = this.pendingCallOf(watched.packet);
      if (open !== undefined) open.request = watched.request;
    }
    if (watched?.type === 'watched-goal-request')
      this.forget(this.callOf.get(watched.packet) ?? '');
    if (watched?.type === 'watched-abandoned') return this.abandon(`${watched.src} ${watched.dst}`);
    if (record.type === 'drop') return this.drop(record['id'] as number, String(record['reason']));
    if (record.type !== 'hop' || record['where'] !== 'socket') return false;
    const hop = record as unknown as Hop;
    if (hop.protocol === 'udp') return hop.seq > 1 && this.handleDnsResponse(hop);
    if (hop.protocol !== 'tcp') return false;
    return hop.seq === 1 ? this.handleSent(hop, at) : this.handleReceived(hop);
  }

  /** Records a failed DNS lookup as a failed call. */
  private handleDnsResponse({ note, dst, machine }: Hop): boolean {
    const [, name] = /^DNS A (\S+): NXDOMAIN$/.exec(note) ?? [];
    if (name !== undefined)
      this.ended.push({ to: name, fromIp: ipOf(dst), machine, hasWorked: false });
    return name !== undefined;
  }

  /** Fails the calls that have timed out by `now`. Returns whether there were any. */
  advanceTo(now: Ms): boolean {
    let isChanged = false;
    for (const [key, { at }] of this.open) {
      // Calls are ordered by start time.
      if (now - at < timeoutMs) break;
      isChanged = this.end(key, false);
    }
    return isChanged;
  }

  /** Handles a packet that leaves its sender's socket. */
  private handleSent({ id, src, dst, note, machine }: Hop, at: Ms): boolean {
    const key = `${src} ${dst}`;
    if (note === 'SYN') this.connections.add(key);
    if (!this.connections.has(key)) return false;
    if (note === 'FIN' || note === 'RST') {
      this.connections.delete(key);
      return this.end(key, false);
    }
    if (note !== 'SYN' && controlSegments.has(note)) return false;
    const route = { to: dst, fromIp: ipOf(src), machine };
    const open: PendingCall = this.open.get(key) ?? { ...route, at, packets: new Set<number>() };
    if (note !== 'SYN') open.hasSent = true;
    open.packets.add(id);
    this.open.set(key, open);
    this.callOf.set(id, key);
    return false;
  }

  private handleReceived({ id, src, dst, note }: Hop): boolean {
    const pending = this.pendingCallOf(id);
    if (pending !== undefined) pending.receiverIp = ipOf(dst);
    const key = `${dst} ${src}`;
    if (!this.open.has(key)) return false;
    if (note === 'RST' || note === 'FIN') return this.end(key, false);
    if (controlSegments.has(note)) return false;
    const response = this.arriving?.packet === id ? this.arriving : undefined;
    const hasWorked = response ? response.status < 400 : !/^[45]\d\d /.test(note);
    return this.end(key, hasWorked, response);
  }

  private pendingCallOf(packet: number): PendingCall | undefined {
    return this.open.get(this.callOf.get(packet) ?? '');
  }

  /** Fails a call whose packet was rejected with ICMP. A lost packet is retransmitted. */
  private drop(packet: number, reason: string): boolean {
    const key = this.callOf.get(packet);
    return key !== undefined && /^ICMP/.test(reason) && this.end(key, false);
  }

  private abandon(key: string): boolean {
    const open = this.open.get(key);
    if (open === undefined || open.isAbandoned) return false;
    open.isAbandoned = true;
    this.abandoned.push({ ...open, hasWorked: false });
    return true;
  }

  private forget(key: string): void {
    for (const packet of this.open.get(key)?.packets ?? []) this.callOf.delete(packet);
    this.open.delete(key);
  }

  private end(key: string, hasWorked: boolean, response?: WatchedResponse): boolean {
    const open = this.open.get(key);
    if (open === undefined) return false;
    this.forget(key);
    const { at: _, packets: _packets, ...call } = open;
    this.ended.push({ ...call, hasWorked, response });
    return true;
  }
}

const ipOf = (end: string): string => end.slice(0, end.lastIndexOf(':'));
