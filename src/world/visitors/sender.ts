/** Sends visitors' requests from a node, each on a new connection. */
import { type Machine, type Process, type Program, select } from '../../host/index.ts';
import type { RequestStart } from '../../host/net/call-tracer.ts';
import { type DnsQuery, isDnsAnswer } from '../../host/net/dns.ts';
import { httpRequest } from '../../host/net/http.ts';
import { type PendingRequest, VisitorClient } from '../../host/net/visitor-client.ts';
import type { UdpSocket } from '../../host/socket.ts';
import { overTls } from '../../k8s/client/tls-port.ts';
import { type VisitorTarget, visitorTimeoutMs } from '../../lib/visitors.ts';
import type { VisitorRoute } from './route.ts';

const program: Program = {
  name: 'visitors',
  *main() {
    for (;;) yield* select([]);
  },
};

/** The longest chain of CNAME records. */
const maxAliases = 8;
/** A name is resolved again this long before it expires, so that one lost query fails no request. */
const prefetchMs = 1_000;

interface CachedName {
  readonly uid: string;
  readonly ips: readonly string[];
  readonly expiresAt: number;
}

export class VisitorSender {
  readonly process: Process;
  private readonly client: VisitorClient;
  private readonly names = new Map<string, CachedName>();

  constructor(machine: Machine) {
    this.process = machine.spawn({ program, args: [program.name] });
    this.client = new VisitorClient(this.process);
    this.process.onExit(() => this.client.failAll('reset'));
  }

  send(start: RequestStart, to: VisitorTarget, route: VisitorRoute): void {
    const { client } = this;
    const { site } = this.process;
    const { host, port, dns, authority, scheme } = route;
    const headers = { host: authority, 'user-agent': 'kubarium-visitor', accept: '*/*' };
    const plain = httpRequest('GET', start.path, headers);
    const payload = scheme === 'https' ? overTls(plain) : plain;
    let socket: UdpSocket | undefined;
    const request = client.begin(start, { host, port, service: dns && to }, visitorTimeoutMs, () =>
      socket?.close(),
    );
    const connect = (ips: readonly string[]): void => {
      const ip = ips[start.number % ips.length];
      if (ip === undefined) client.fail(request, 'unresolved');
      else client.send(request, { ip, port }, payload);
    };
    if (dns === undefined) return connect([host]);
    const known = this.names.get(host);
    const cached = known?.uid === dns.uid && site.now < known.expiresAt ? known : undefined;
    if (dns.server === undefined) return connect(cached?.ips ?? []);
    if (cached === undefined || cached.expiresAt - site.now < prefetchMs) {
      socket = this.lookUp(request, dns.server, host, (ips, ttl) => {
        if (ips.length > 0)
          this.names.set(host, { uid: dns.uid, ips, expiresAt: site.now + ttl * 1_000 });
        if (cached === undefined) connect(ips);
      });
    }
    if (cached !== undefined) connect(cached.ips);
  }

  /** Asks for a name's addresses, and follows aliases. The caller closes the socket. */
  private lookUp(
    { call }: PendingRequest,
    server: string,
    host: string,
    done: (ips: readonly string[], ttl: number) => void,
  ): UdpSocket | undefined {
    const ask = (name: string, id: number): void => {
      const query: DnsQuery = { type: 'dns-query', id, name, recordType: 'A' };
      socket?.send({ ip: server, port: 53 }, query, 'DNS', { call });
    };
    const socket = this.process.net.openUdp(this.process, 0, ({ payload }) => {
      if (!isDnsAnswer(payload)) return;
      const addresses = payload.records.filter(({ type }) => type === 'A');
      const alias = payload.records.findLast(({ type }) => type === 'CNAME');
      if (addresses.length === 0 && alias && payload.id < maxAliases)
        ask(alias.data, payload.id + 1);
      else
        done(
          addresses.map(({ data }) => data),
          Math.min(...payload.records.map(({ ttl }) => ttl)),
        );
    });
    ask(host, 1);
    return socket;
  }
}
