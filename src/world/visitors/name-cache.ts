/** Resolves the names of Services for visitors, and keeps each answer for its TTL. */
import type { Process } from '../../host/index.ts';
import { type DnsAnswer, type DnsQuery, isDnsAnswer } from '../../host/net/dns.ts';
import type { UdpSocket } from '../../host/net/socket.ts';

export interface ServiceLookup {
  /** The address of the cluster's name server, if it has one. */
  readonly server: string | undefined;
  /** The Service's uid. A Service that is created again is resolved again. */
  readonly uid: string;
}

type AddressCallback = (ips: readonly string[]) => void;

interface CachedName {
  readonly uid: string;
  readonly waiting: Set<AddressCallback>;
  ips: readonly string[];
  refreshAt: number;
  expiresAt: number;
}

/** The longest chain of CNAME records. */
const maxAliases = 8;
/** The share of its TTL after which a name is resolved again, so that a lost query fails no request. */
const refreshShare = 0.8;

export class NameCache {
  private readonly process: Process;
  private readonly names = new Map<string, CachedName>();

  constructor(process: Process) {
    this.process = process;
  }

  /**
   * Calls `done` with a name's addresses. Each waiting request sends a query, and the first answer
   * serves them all. If it has sent one, returns a function to call when the request ends.
   */
  resolve(
    host: string,
    { server, uid }: ServiceLookup,
    call: number,
    done: AddressCallback,
  ): (() => void) | undefined {
    const { now } = this.process.site;
    const name = this.entryOf(host, uid);
    if (now < name.expiresAt) done(name.ips);
    else if (server === undefined) done([]);
    else name.waiting.add(done);
    if (now < name.refreshAt || server === undefined) return undefined;
    const socket = this.query(host, server, call, (answer) => this.store(name, answer));
    return () => {
      name.waiting.delete(done);
      socket?.close();
    };
  }

  private entryOf(host: string, uid: string): CachedName {
    const known = this.names.get(host);
    if (known?.uid === uid) return known;
    const name: CachedName = { uid, waiting: new Set(), ips: [], refreshAt: 0, expiresAt: 0 };
    this.names.set(host, name);
    return name;
  }

  private store(name: CachedName, { records }: DnsAnswer): void {
    const { now } = this.process.site;
    const ips = records.filter(({ type }) => type === 'A').map(({ data }) => data);
    if (ips.length > 0) {
      const ttlMs = 1_000 * Math.min(...records.map(({ ttl }) => ttl));
      name.ips = ips;
      name.refreshAt = now + refreshShare * ttlMs;
      name.expiresAt = now + ttlMs;
    }
    for (const done of name.waiting) done(ips);
    name.waiting.clear();
  }

  /** Asks for a name's addresses, and follows aliases. The caller closes the socket. */
  private query(
    host: string,
    server: string,
    call: number,
    done: (answer: DnsAnswer) => void,
  ): UdpSocket | undefined {
    const ask = (name: string, id: number): void => {
      const query: DnsQuery = { type: 'dns-query', id, name, recordType: 'A' };
      socket?.send({ ip: server, port: 53 }, query, 'DNS', { call });
    };
    const socket = this.process.net.openUdp(this.process, 0, ({ payload }) => {
      if (!isDnsAnswer(payload)) return;
      const { records, id } = payload;
      const alias = records.every(({ type }) => type === 'CNAME') ? records.at(-1) : undefined;
      if (alias !== undefined && id < maxAliases) ask(alias.data, id + 1);
      else done(payload);
    });
    ask(host, 1);
    return socket;
  }
}
