/**
 * What became of requests over the simulated network, read from the hops of their packets: who was
 * called, and whether an answer came. Requests that nobody answers are counted after a while.
 */
import { type Ms, second, type TraceEntry } from '../kernel/index.ts';
import {
  type WatchedRequest,
  type WatchedResponse,
  watchRecordOf,
} from '../world/watch-records.ts';

/** Longer than any answer takes that somebody still waits for. */
const patience: Ms = 10 * second;

/** The ends of a call. */
interface Route {
  /** `10.96.3.7:80`, as the caller knows it; a name that has no address. */
  readonly to: string;
  /** The caller's IP address, and its machine. */
  readonly fromIp: string;
  readonly machine: string;
}

export interface Call extends Route {
  readonly hasWorked: boolean;
  /** The IP address at which the request arrived, after any translation. */
  readonly receiverIp?: string | undefined;
  /** Of HTTP and HTTPS, as far as they were exchanged. */
  readonly request?: WatchedRequest | undefined;
  readonly response?: WatchedResponse | undefined;
  /** The connection was opened, and the caller sent something. */
  readonly hasSent?: boolean;
}

interface Open extends Route {
  readonly at: Ms;
  /** Packets that ask for something: one of them may be lost or refused. */
  readonly packets: Set<number>;
  receiverIp?: string;
  request?: WatchedRequest;
  hasSent?: boolean;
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

/** What TCP says for itself. */
const ofTcp: ReadonlySet<string> = new Set(['SYN', 'SYN-ACK', 'ACK', 'FIN', 'RST', 'PROBE']);

export class Calls {
  /** In the order in which they came to their end. */
  readonly ended: Call[] = [];
  /** By the caller's end and the one that was called. */
  private readonly open = new Map<string, Open>();
  private readonly callOf = new Map<number, string>();
  /** Connections, as whoever began them knows them: only from there come requests. */
  private readonly begun = new Set<string>();
  /** The response in the packet that is about to arrive. */
  private arriving: (WatchedResponse & { readonly packet: number }) | undefined;

  /** Gives whether a call has come to its end. */
  take(entry: TraceEntry): boolean {
    const { at, record } = entry;
    const watched = watchRecordOf(entry);
    if (watched?.type === 'watched-response') this.arriving = watched;
    if (watched?.type === 'watched-request') {
      const open = this.openOf(watched.packet);
      if (open !== undefined) open.request = watched.request;
    }
    if (record.type === 'drop') return this.drop(record['id'] as number, String(record['reason']));
    if (record.type !== 'hop' || record['where'] !== 'socket') return false;
    const hop = record as unknown as Hop;
    if (hop.protocol === 'udp') return hop.seq > 1 && this.resolve(hop);
    if (hop.protocol !== 'tcp') return false;
    return hop.seq === 1 ? this.leave(hop, at) : this.arrive(hop);
  }

  /** Whoever gets no address for a name cannot even call. */
  private resolve({ note, dst, machine }: Hop): boolean {
    const [, name] = /^DNS A (\S+): NXDOMAIN$/.exec(note) ?? [];
    if (name !== undefined)
      this.ended.push({ to: name, fromIp: ipOf(dst), machine, hasWorked: false });
    return name !== undefined;
  }

  /** Time has passed; gives whether somebody has given up. */
  reach(now: Ms): boolean {
    let isChanged = false;
    for (const [key, { at }] of this.open) {
      // They are in the order in which they began.
      if (now - at < patience) break;
      isChanged = this.end(key, false);
    }
    return isChanged;
  }

  /** A packet leaves the socket of whoever sends it. */
  private leave({ id, src, dst, note, machine }: Hop, at: Ms): boolean {
    const key = `${src} ${dst}`;
    if (note === 'SYN') this.begun.add(key);
    if (!this.begun.has(key)) return false;
    if (note === 'FIN' || note === 'RST') {
      this.begun.delete(key);
      return this.end(key, false);
    }
    if (note !== 'SYN' && ofTcp.has(note)) return false;
    const route = { to: dst, fromIp: ipOf(src), machine };
    const open: Open = this.open.get(key) ?? { ...route, at, packets: new Set<number>() };
    if (note !== 'SYN') open.hasSent = true;
    open.packets.add(id);
    this.open.set(key, open);
    this.callOf.set(id, key);
    return false;
  }

  private arrive({ id, src, dst, note }: Hop): boolean {
    const asked = this.openOf(id);
    if (asked !== undefined) asked.receiverIp = ipOf(dst);
    const key = `${dst} ${src}`;
    if (!this.open.has(key)) return false;
    if (note === 'RST' || note === 'FIN') return this.end(key, false);
    if (ofTcp.has(note)) return false;
    const response = this.arriving?.packet === id ? this.arriving : undefined;
    const hasWorked = response ? response.status < 400 : !/^[45]\d\d /.test(note);
    return this.end(key, hasWorked, response);
  }

  private openOf(packet: number): Open | undefined {
    return this.open.get(this.callOf.get(packet) ?? '');
  }

  /** A lost packet is sent again; one that was refused is not. */
  private drop(packet: number, reason: string): boolean {
    const key = this.callOf.get(packet);
    return key !== undefined && /^ICMP/.test(reason) && this.end(key, false);
  }

  private end(key: string, hasWorked: boolean, response?: WatchedResponse): boolean {
    const open = this.open.get(key);
    if (open === undefined) return false;
    this.open.delete(key);
    const { at: _, packets, ...call } = open;
    for (const packet of packets) this.callOf.delete(packet);
    this.ended.push({ ...call, hasWorked, response });
    return true;
  }
}

const ipOf = (end: string): string => end.slice(0, end.lastIndexOf(':'));
