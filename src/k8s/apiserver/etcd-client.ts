/**
 * The API server's etcd client: one connection that carries many requests and watches. Upstream
 * uses etcd's client/v3 under apiserver pkg/storage/etcd3.
 *
 * Simplified (API server): While etcd is unreachable, new requests wait in one queue. Requests in
 * progress fail as soon as the connection to etcd breaks.
 */
import type { CloseReason, Connection, ConnectionHandler, Process } from '../../host/index.ts';
import { Actor, assert } from '../../kernel/index.ts';
import {
  type EtcdRequestBody,
  type EtcdAnswer,
  etcdErrors,
  type EtcdMessage,
  type EtcdRequest,
  clientHelloFor,
  dialError,
  parseEndpointUrl,
  type StoreEvent,
  type TlsFiles,
} from '../etcd/index.ts';
import { klog } from '../client/klog.ts';
import { etcdLinkChart } from './etcd-link-chart.ts';
import { listenAddress } from '../../host/net/bind.ts';
import { isHttpResponse } from '../../host/net/http.ts';

/** @param revision the store's revision at the response, or 0 if there was no response. */
export type EtcdCallback = (answer: EtcdAnswer, revision: number) => void;

export interface EtcdWatch {
  /** Called when the watch has started, or with an `error` if it cannot start. */
  readonly onStart: EtcdCallback;
  readonly events: (events: readonly StoreEvent[], revision: number) => void;
}

/** etcd's address, and the TLS files for connecting to it. */
export interface EtcdAddress {
  readonly url: string;
  readonly tls: TlsFiles;
}

interface Outstanding {
  readonly request: EtcdRequest;
  readonly answered: EtcdCallback;
}

const lostAnswer: EtcdAnswer = { type: 'error', message: etcdErrors.timeout };

export class EtcdClient implements ConnectionHandler {
  private readonly process: Process;
  private readonly endpoint: EtcdAddress;
  private readonly changed: (isConnected: boolean) => void;
  private link: Actor<typeof etcdLinkChart.machine> | undefined;
  private connection: Connection | undefined;
  private readonly waiting = new Map<number, Outstanding>();
  private readonly inFlight = new Map<number, Outstanding>();
  private readonly watches = new Map<number, EtcdWatch>();
  private lastId = 0;
  private hasSentHello = false;
  /** The store's revision in the last message. All watch events up to it have arrived. */
  revision = 0;
  /** Whether etcd has several members, so that this one may be behind or without a quorum. */
  hasPeers = false;
  /** Called with the outcome of each connection's handshake, which travels with its first request. */
  onHandshake: ((isAccepted: boolean) => void) | undefined;
  private isHandshakePending = false;

  /** @param changed called on connect and disconnect. A disconnect ends all watches. */
  constructor(process: Process, endpoint: EtcdAddress, changed: (isConnected: boolean) => void) {
    this.process = process;
    this.endpoint = endpoint;
    this.changed = changed;
  }

  /** Connects, and reconnects whenever the connection is lost. */
  start(): void {
    const { process } = this;
    this.link = new Actor(
      process.site,
      etcdLinkChart,
      `${process.machine.name} apiserver`,
      undefined as never,
      ({ type }) => this.perform(type),
    );
  }

  get isConnected(): boolean {
    return this.link?.value === 'connected';
  }

  /** Sends a request. Returns an id for `cancel`. */
  request(ask: EtcdRequestBody, callback: EtcdCallback): number {
    const id = (this.lastId += 1);
    const outstanding = { request: { id, ...ask } as EtcdRequest, answered: callback };
    if (this.isConnected) this.send(outstanding);
    else this.waiting.set(id, outstanding);
    return id;
  }

  /** Discards a request, so that its callback is never called. */
  cancel(id: number): void {
    this.waiting.delete(id);
    this.inFlight.delete(id);
  }

  /** Starts a watch. It needs a connection, and ends with it. */
  watch(key: string, end: string, startRevision: number, watch: EtcdWatch): number {
    assert(this.isConnected, 'a watch of etcd needs its connection:', key);
    const id = (this.lastId += 1);
    this.watches.set(id, watch);
    this.send({ request: { type: 'watch', id, key, end, startRevision }, answered: watch.onStart });
    return id;
  }

  /** Ignores a watch's further events. etcd keeps sending them until the connection ends. */
  unwatch(id: number): void {
    this.watches.delete(id);
  }

  stop(): void {
    this.link?.stop();
    this.connection?.close();
  }

  opened(): void {
    this.isHandshakePending = true;
    this.link?.send({ type: 'opened' });
  }

  received(payload: unknown): void {
    const message = payload as EtcdMessage;
    if (message.type === 'rejected') return this.endHandshake(message.problem);
    if (message.revision === undefined) return this.leaveOtherServer(payload);
    this.endHandshake();
    this.revision = message.revision;
    if (message.type === 'events') {
      this.watches.get(message.id)?.events(message.events, message.revision);
      return;
    }
    this.hasPeers = message.hasPeers;
    const outstanding = this.inFlight.get(message.id);
    this.inFlight.delete(message.id);
    outstanding?.answered(message.answer, message.revision);
  }

  closed(reason?: CloseReason): void {
    if (this.isConnected) this.endHandshake('error reading server preface: EOF');
    else
      this.logDialError(`transport: Error while dialing: ${dialError(this.endpoint.url, reason)}`);
    this.link?.send({ type: 'lost' });
  }

  private endHandshake(problem?: string): void {
    if (!this.isHandshakePending) return;
    this.isHandshakePending = false;
    if (problem !== undefined) this.logDialError(problem);
    this.onHandshake?.(problem === undefined);
  }

  /** Closes the connection to a server that does not speak etcd's protocol. */
  private leaveOtherServer(payload: unknown): void {
    this.endHandshake(
      isHttpResponse(payload) && this.endpoint.url.startsWith('https:')
        ? 'transport: authentication handshake failed: tls: first record does not look like a TLS handshake'
        : 'error reading server preface: http2: frame too large',
    );
    this.connection?.close();
    this.link?.send({ type: 'lost' });
  }

  /** Logs the address if the server has been silent since the connection attempt began. */
  logTimeout(): void {
    if (this.connection === undefined) return;
    if (this.link?.value === 'dialing')
      this.logDialError(
        `transport: Error while dialing: ${dialError(this.endpoint.url, 'timeout')}`,
      );
    else if (this.isHandshakePending) {
      const entry = {
        level: 'warn',
        logger: 'etcd-client',
        msg: 'retrying of unary invoker failed',
        target: this.endpoint.url.replace(/^(\w+:\/\/)?/, 'etcd-endpoints:///'),
        error: 'rpc error: code = DeadlineExceeded desc = context deadline exceeded',
      };
      this.process.printError(`${JSON.stringify(entry)}\n`);
    }
  }

  /** Logs gRPC's warning about a failed connection attempt. */
  private logDialError(error: string): void {
    const { host, port } = parseEndpointUrl(this.endpoint.url);
    const at = `${host}:${port}`;
    klog(
      this.process,
      'W',
      'logging.go:55',
      `[core] [Channel #1 SubChannel #2]grpc: addrConn.createTransport failed to connect to ` +
        `{Addr: "${at}", ServerName: "${at}", }. Err: connection error: desc = "${error}"`,
    );
  }

  private perform(effect: 'dial' | 'connected' | 'disconnected'): void {
    if (effect === 'dial') {
      const { host, port } = parseEndpointUrl(this.endpoint.url);
      const ip = listenAddress(this.process, host);
      if (ip === undefined) return this.closed();
      this.hasSentHello = false;
      this.connection = this.process.net.connect(this.process, { ip, port }, this, {
        detail: 'brief',
      });
    } else if (effect === 'connected') {
      const waiting = [...this.waiting.values()];
      this.waiting.clear();
      for (const outstanding of waiting) this.send(outstanding);
      this.changed(true);
    } else {
      const lost = [...this.inFlight.values()];
      this.inFlight.clear();
      this.watches.clear();
      this.changed(false);
      for (const { answered: callback } of lost) callback(lostAnswer, 0);
    }
  }

  private send(outstanding: Outstanding): void {
    const { request } = outstanding;
    const hello = this.hasSentHello
      ? undefined
      : clientHelloFor(this.process, this.endpoint.url, this.endpoint.tls);
    this.hasSentHello = true;
    this.inFlight.set(request.id, outstanding);
    this.connection?.send(hello ? { ...request, hello } : request, request.type);
  }
}
