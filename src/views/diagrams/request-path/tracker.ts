/**
 * Groups the `hop` and `drop` records of packets into requests: the DNS lookups, the connection, and
 * the requests that the receiver sent before it answered. The cluster's own traffic is ignored.
 */
import type { ApiObject } from '../../../api/object.ts';
import type { Pod } from '../../../api/types.gen.ts';
import { type DnsQuery, isDnsAnswer, isDnsQuery } from '../../../host/net/dns.ts';
import { type HttpRequest, isHttpRequest } from '../../../host/net/http.ts';
import type { HopDetail } from '../../../host/net/packet.ts';
import type { ChosenRoute, RouteReport } from '../../../images/nginx/route-report.ts';
import type { ClientMessage } from '../../../k8s/client/wire.ts';
import type { TraceEntry } from '../../../kernel/index.ts';
import type { PacketDrop } from '../../../lib/traffic/visitors.ts';
import type { ClusterState } from '../../../trace/cluster-state.ts';
import type { RuntimeObserver } from '../../observer/runtime.ts';
import { desktopProxy } from '../../../programs/docker-desktop/addresses.ts';

/** A packet's hop as src/host/net/path.ts traces it. */
export interface Hop {
  readonly id: number;
  readonly seq: number;
  readonly machine: string;
  readonly where: string;
  /** At a socket, the network namespace: `host`, or a sandbox's id. */
  readonly device: string;
  readonly note: string;
  readonly protocol: string;
  readonly src: string;
  readonly dst: string;
  readonly detail?: HopDetail;
}

export interface TracedPacket {
  readonly hops: Hop[];
  drop?: PacketDrop;
}

/** A message and its reply: a DNS query, a ping, a datagram, or a request on a TCP connection. */
export interface Exchange {
  readonly at: number;
  /** The first hop, at the client's socket. */
  readonly start: Hop;
  /** The packet that shows the path: the first one, or a later one that was dropped. */
  packet: TracedPacket;
  arrival?: { readonly at: number; readonly hop: Hop; readonly pod: Pod | undefined };
  /** The open ports of the Pod that it reached. */
  openPorts?: readonly number[] | undefined;
  /** The first message that the client sent. */
  message?: unknown;
  hasSent?: boolean;
  isConnected?: boolean;
  reply?: { readonly at: number; readonly payload: unknown };
  replyDrop?: PacketDrop | undefined;
  /** The first packet that the receiver sent back. It keeps its drop if a later one arrives. */
  firstReply?: TracedPacket;
  /** The rule that the receiver reported, if it is a proxy. */
  route?: ChosenRoute;
  /** How it ended without a reply. */
  end?: 'reset' | 'closed';
  /** The requests that the receiver sent before it replied. */
  readonly upstream: TracedRequest[];
}

export interface TracedRequest {
  readonly at: number;
  readonly program: string;
  readonly pod: Pod | undefined;
  readonly lookups: Exchange[];
  call?: Exchange;
  /** The objects that decided its path, as they were at the time. */
  readonly cluster: ClusterState;
}

/** Limits on the clients, each client's requests, and the open packets and connections. */
const max = { clients: 24, requests: 60, lookups: 24, upstream: 8, open: 2_000 };
/** The programs on a machine whose requests are the user's. */
const userPrograms =
  /^(curl|wget|nc|ncat|netcat|telnet|ping|nslookup|dig|host|getent|chromium|ab)$/;
const systemNamespaces = /^(kube-|local-path|nginx-gateway$|ingress-nginx)/;
const routingKinds =
  /^(Pod|Service|EndpointSlice|Ingress|IngressClass|NetworkPolicy|Gateway|GatewayClass|HTTPRoute|ReferenceGrant|Namespace|Secret|CustomResourceDefinition)$/;
/** A program's next lookup or connection follows an answer or a request within this many ms. */
const followMs = 20;
/** A resolver repeats an unanswered query within this many ms. */
const retryMs = 5_100;

const flowKey = ({ protocol, machine, device }: Hop, local: string, remote: string): string =>
  `${protocol} ${machine} ${device} ${local} ${remote}`;
const clientKey = ({ machine, device }: Hop): string => `${machine} ${device}`;
export const isLoopback = (address: string): boolean => address.startsWith('127.');
export const queryOf = ({ message }: Exchange): DnsQuery | undefined =>
  isDnsQuery(message) ? message : undefined;

/** Returns the HTTP or HTTPS request in a message. */
export function httpRequestOf(
  message: unknown,
): Partial<Pick<HttpRequest, 'method' | 'path' | 'headers'>> | undefined {
  if (isHttpRequest(message)) return message;
  const tls = message as ClientMessage | undefined;
  return tls?.type === 'request' ? tls.request : undefined;
}

/** Whether the browser asks for an image or a style sheet, and not for a page. */
export const isSubresource = ({ start, message }: Exchange): boolean =>
  start.detail?.sender === 'chromium' &&
  httpRequestOf(message)?.headers?.['accept']?.startsWith('text/html') === false;

type ExchangeListener = (exchange: Exchange, request: TracedRequest) => void;

export class RequestTracker {
  /** The latest packet of `traceroute`. It is in no list, since most of them are meant to expire. */
  lastProbe: TracedRequest | undefined;
  /** The recent requests of each network namespace, oldest first. */
  readonly byClient = new Map<string, TracedRequest[]>();
  private readonly cluster: ClusterState;
  private readonly runtime: RuntimeObserver;
  private readonly onExchange: ExchangeListener;
  private snapshot: ClusterState | undefined;
  /** Exchanges by the client's socket, and by the server's. */
  private readonly clients = new Map<string, Exchange>();
  private readonly servers = new Map<string, Exchange>();
  /** The exchanges that have reached a network namespace and wait for its reply. */
  private readonly serving = new Map<string, Exchange[]>();
  /** The packets in flight, by id. A reply has no `packet`. */
  private readonly packets = new Map<number, { exchange: Exchange; packet?: TracedPacket }>();

  constructor(cluster: ClusterState, runtime: RuntimeObserver, onExchange: ExchangeListener) {
    this.onExchange = onExchange;
    this.cluster = cluster;
    this.runtime = runtime;
  }

  take({ at, record }: TraceEntry): void {
    if (record.type === 'hop') this.hop(at, record as unknown as Hop);
    else if (record.type === 'drop') this.drop(record['id'] as number, record as never);
    else if (record.type === 'chosen-route') this.routed(record as RouteReport);
    else if (record.type === 'write' && routingKinds.test((record['object'] as ApiObject).kind))
      this.snapshot = undefined;
  }

  private hop(at: number, hop: Hop): void {
    if (hop.where === 'socket' && hop.seq === 1) return this.sent(at, hop);
    const known = this.packets.get(hop.id);
    known?.packet?.hops.push(hop);
    const replyHops = known?.exchange.firstReply?.hops;
    if (replyHops?.[0]?.id === hop.id) replyHops.push(hop);
    if (hop.where !== 'socket') return;
    this.packets.delete(hop.id);
    if (known?.packet === undefined) return this.replied(at, hop);
    // A drop remains the cause while a retransmission is on its way.
    if (known.exchange.packet.drop) known.exchange.packet = known.packet;
    this.arrived(at, hop, known.exchange);
  }

  private drop(id: number, drop: PacketDrop): void {
    const known = this.packets.get(id);
    if (known === undefined) return;
    this.packets.delete(id);
    const { exchange, packet } = known;
    if (exchange.firstReply?.hops[0]?.id === id) exchange.firstReply.drop = drop;
    if (packet === undefined) exchange.replyDrop = drop;
    else {
      packet.drop = drop;
      exchange.packet = packet;
    }
  }

  private sent(at: number, hop: Hop): void {
    const { kind, payload } = hop.detail ?? {};
    const key = flowKey(hop, hop.src, hop.dst);
    const served = this.servers.get(key);
    if (served !== undefined) {
      const isReply = kind !== 'ACK' && kind !== 'FIN' && served.reply === undefined;
      if (isReply) served.firstReply ??= { hops: [hop] };
      return isReply ? remember(this.packets, hop.id, { exchange: served }) : undefined;
    }
    let exchange = this.clients.get(key);
    if (exchange !== undefined && (kind === 'FIN' || kind === 'RST')) exchange.end ??= 'closed';
    if (!/^(SYN|DATA|DATAGRAM|ECHO-REQUEST)$/.test(kind ?? '')) return;
    if (exchange === undefined && kind === 'DATA') return;
    if (exchange?.reply !== undefined && kind === 'DATA' && !httpRequestOf(payload)) return;
    const packet = { hops: [hop] };
    const isOtherSocket = exchange?.start.detail?.sport !== hop.detail?.sport;
    if (exchange === undefined || !isOpen(exchange) || isOtherSocket) {
      exchange = { at, start: hop, packet, upstream: [], isConnected: kind === 'DATA' };
      if (kind !== 'SYN') exchange.message = payload;
      if (!this.add(exchange)) return;
      remember(this.clients, key, exchange);
    } else if (kind !== 'DATA' && !exchange.packet.drop) exchange.packet = packet;
    if (kind !== 'SYN') {
      exchange.message ??= payload;
      exchange.hasSent = true;
    }
    remember(this.packets, hop.id, { exchange, packet });
    if (isSubresource(exchange)) this.forgetSubresource(exchange);
  }

  private arrived(at: number, hop: Hop, exchange: Exchange): void {
    const pod = exchange.arrival?.pod ?? this.podAt(hop);
    exchange.arrival = { at, hop, pod };
    exchange.openPorts = pod && this.runtime.get(pod.metadata.uid)?.listening;
    remember(this.servers, flowKey(hop, hop.dst, hop.src), exchange);
    if (hop.protocol !== 'tcp') return;
    const others = (this.serving.get(clientKey(hop)) ?? []).filter(
      (each) => each !== exchange && isOpen(each),
    );
    remember(this.serving, clientKey(hop), [...others.slice(-max.upstream), exchange]);
  }

  private routed({ client, proxyIp, route }: RouteReport): void {
    for (const exchange of [...this.serving.values()].flat()) {
      const { src, dst = '' } = exchange.arrival?.hop ?? {};
      if (isOpen(exchange) && src === client && dst.startsWith(`${proxyIp}:`))
        exchange.route = route;
    }
  }

  private replied(at: number, hop: Hop): void {
    const exchange = this.clients.get(flowKey(hop, hop.dst, hop.src));
    if (exchange === undefined || !isOpen(exchange)) return;
    const { kind, payload } = hop.detail ?? {};
    exchange.replyDrop = undefined;
    if (kind === 'SYN-ACK') exchange.isConnected = true;
    else if (kind === 'RST' || kind === 'FIN') exchange.end = kind === 'RST' ? 'reset' : 'closed';
    else if (kind !== 'ACK' && kind !== 'PROBE') exchange.reply = { at, payload };
  }

  /** Adds an exchange to a new request, or to the one that it continues. Returns false to ignore it. */
  private add(exchange: Exchange): boolean {
    const { at, start } = exchange;
    const program = start.detail?.sender ?? '';
    const pod = this.podAt(start);
    // A Gateway's agent only calls its controller.
    if (program === 'nginx-agent') return false;
    if (program === 'traceroute' && queryOf(exchange) === undefined) {
      this.lastProbe = {
        at,
        program,
        pod,
        lookups: [],
        call: exchange,
        cluster: this.currentObjects(),
      };
      return true;
    }
    const parent = this.parentOf(exchange, program);
    if (parent === undefined && !isUsers(exchange, program, pod)) return false;
    const list = parent?.upstream ?? this.byClient.get(clientKey(start)) ?? [];
    if (parent === undefined) remember(this.byClient, clientKey(start), list, max.clients);
    let request = list.findLast((each) => each.program === program);
    if (request === undefined || !continues(request, exchange)) {
      request = { at, program, pod, lookups: [], cluster: this.currentObjects() };
      if (list.push(request) > (parent ? max.upstream : max.requests)) list.shift();
    }
    if (queryOf(exchange) === undefined) request.call = exchange;
    else request.lookups.push(exchange);
    this.onExchange(exchange, request);
    return true;
  }

  /** Returns the unanswered request that made its receiver start this exchange. */
  private parentOf({ at, start }: Exchange, program: string): Exchange | undefined {
    // For port-forward, the Pod's pause process connects on the loopback interface.
    if (program === 'pause') {
      return [...this.serving.values()]
        .flat()
        .findLast(
          (each) =>
            isOpen(each) &&
            each.upstream.length === 0 &&
            each.arrival?.hop.device === 'host' &&
            isLoopback(each.start.dst),
        );
    }
    // Docker Desktop connects to the node before the client has sent anything.
    if (program === desktopProxy)
      return this.serving
        .get(clientKey(start))
        ?.findLast((each) => isOpen(each) && each.upstream.length === 0);
    if (start.device === 'host' && program !== 'haproxy') return undefined;
    const open = (this.serving.get(clientKey(start)) ?? []).filter(
      (each) => isOpen(each) && each.hasSent === true,
    );
    const isBusy = ({ upstream }: Exchange): boolean => {
      const call = upstream.at(-1)?.call;
      return call !== undefined && isOpen(call) && call.packet.drop === undefined;
    };
    return (
      open.findLast(
        (each) => each.upstream.length === 0 && at - (each.arrival?.at ?? 0) < followMs,
      ) ?? open.findLast((each) => each.upstream.at(-1)?.program === program && !isBusy(each))
    );
  }

  /** Removes a request for an image or a style sheet, so that the page itself stays the latest. */
  private forgetSubresource(exchange: Exchange): void {
    const list = this.byClient.get(clientKey(exchange.start)) ?? [];
    if (list.at(-1)?.call === exchange) list.pop();
  }

  private podAt({ device }: Hop): Pod | undefined {
    return this.cluster.of<Pod>('Pod').get(this.runtime.podIn(device) ?? '');
  }

  /** Returns a copy of the routing objects. Requests share it until one of those objects changes. */
  private currentObjects(): ClusterState {
    this.snapshot ??= this.cluster.copyOf(routingKinds);
    return this.snapshot;
  }
}

const isOpen = ({ reply, end }: Exchange): boolean => (reply ?? end) === undefined;

/** Sets a map's newest entry, and removes the oldest one if the map is full. */
function remember<K, V>(map: Map<K, V>, key: K, value: V, most = max.open): void {
  map.delete(key);
  map.set(key, value);
  if (map.size > most) map.delete(map.keys().next().value as K);
}

/** Whether an exchange is the user's: no probe, and not sent by the cluster's own programs. */
function isUsers(exchange: Exchange, program: string, pod: Pod | undefined): boolean {
  if (pod === undefined || systemNamespaces.test(pod.metadata.namespace ?? ''))
    return userPrograms.test(program);
  if (/^(kubelet|pause|traceroute)$/.test(program)) return false;
  const { dst } = exchange.start;
  const target = queryOf(exchange)?.name.split('.')[0] ?? dst.split(':')[0] ?? '';
  return !pod.spec.containers
    .flatMap((each) => [each.livenessProbe, each.readinessProbe, each.startupProbe])
    .map((probe) => probe?.exec?.command?.join(' ') ?? '')
    .some((command) => command.includes(program) && (isLoopback(dst) || command.includes(target)));
}

/** Whether an exchange belongs to a request that so far has only looked up a name. */
function continues({ call, lookups }: TracedRequest, next: Exchange): boolean {
  const last = lookups.at(-1);
  if (call !== undefined || last === undefined || lookups.length >= max.lookups) return false;
  const query = queryOf(next);
  const pause = next.at - (last.reply?.at ?? last.at);
  if (pause > (last.reply === undefined ? retryMs : followMs)) return false;
  const answers = lookups.flatMap(({ reply }) =>
    isDnsAnswer(reply?.payload) ? [reply.payload] : [],
  );
  const records = answers.flatMap((answer) => answer.records);
  if (query === undefined) return records.some(({ data }) => data === next.start.dst.split(':')[0]);
  if (records.some(({ data }) => data.replace(/\.$/, '') === query.name)) return true;
  const isRepeated = answers.some(
    ({ name, recordType, code }) =>
      name === query.name && recordType === query.recordType && /NOERROR|NXDOMAIN/.test(code),
  );
  return !isRepeated && queryOf(last)?.name.split('.')[0] === query.name.split('.')[0];
}
