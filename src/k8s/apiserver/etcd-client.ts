/**
 * The API server's client of etcd: one connection, many requests and watches at once. The real one
 * is etcd's client/v3 under apiserver pkg/storage/etcd3. Simplified: requests that wait for a
 * connection wait in one queue; those under way when it breaks fail at once.
 */
import type {
  CloseReason,
  Connection,
  ConnectionHandler,
  Endpoint,
  Process,
} from '../../host/index.ts';
import { Actor, assert } from '../../kernel/index.ts';
import {
  type EtcdRequestBody,
  type EtcdAnswer,
  etcdErrors,
  type EtcdMessage,
  type EtcdRequest,
  clientHelloFor,
  type StoreEvent,
  type TlsFiles,
} from '../etcd/index.ts';
import { klog } from '../client/klog.ts';
import { etcdLinkChart } from './etcd-link-chart.ts';

/** @param revision the store's when it answered; 0 when no answer came. */
export type Answered = (answer: EtcdAnswer, revision: number) => void;

export interface EtcdWatch {
  /** Watching has begun, or cannot: an `error` then. */
  readonly begun: Answered;
  readonly events: (events: readonly StoreEvent[], revision: number) => void;
}

/** Where etcd is, and what is shown there. */
export interface EtcdAddress extends Endpoint {
  readonly url: string;
  readonly tls: TlsFiles;
}

interface Outstanding {
  readonly request: EtcdRequest;
  readonly answered: Answered;
}

const lostAnswer: EtcdAnswer = { type: 'error', message: etcdErrors.timeout };

export class EtcdClient implements ConnectionHandler {
  private readonly process: Process;
  private readonly endpoint: EtcdAddress;
  private readonly changed: (isConnected: boolean) => void;
  private link: Actor<typeof etcdLinkChart.machine> | undefined;
  private connection: Connection | undefined;
  private readonly waiting = new Map<number, Outstanding>();
  private readonly underWay = new Map<number, Outstanding>();
  private readonly watches = new Map<number, EtcdWatch>();
  private lastId = 0;
  private hasSaidHello = false;
  /** The store's, as of the last message: all watches' events up to it have come. */
  revision = 0;
  /** etcd is one of several members: it may be behind the others, or without a quorum. */
  hasPeers = false;

  /** @param changed hears when the connection comes and goes; watches end with it. */
  constructor(process: Process, endpoint: EtcdAddress, changed: (isConnected: boolean) => void) {
    this.process = process;
    this.endpoint = endpoint;
    this.changed = changed;
  }

  /** Dials; from then on it keeps the connection up. */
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

  /** Asks; returns a number by which `forget` calls it off. */
  ask(ask: EtcdRequestBody, answered: Answered): number {
    const id = (this.lastId += 1);
    const outstanding = { request: { ...ask, id } as EtcdRequest, answered };
    if (this.isConnected) this.send(outstanding);
    else this.waiting.set(id, outstanding);
    return id;
  }

  /** Whoever asked is no longer interested. */
  forget(id: number): void {
    this.waiting.delete(id);
    this.underWay.delete(id);
  }

  /** Only while connected; ends with the connection. */
  watch(key: string, end: string, startRevision: number, watch: EtcdWatch): number {
    assert(this.isConnected, 'a watch of etcd needs its connection:', key);
    const id = (this.lastId += 1);
    this.watches.set(id, watch);
    this.send({ request: { type: 'watch', id, key, end, startRevision }, answered: watch.begun });
    return id;
  }

  /** Hears no more of it; etcd goes on telling, until the connection ends. */
  unwatch(id: number): void {
    this.watches.delete(id);
  }

  stop(): void {
    this.link?.stop();
    this.connection?.close();
  }

  opened(): void {
    this.link?.send({ type: 'opened' });
  }

  received(payload: unknown): void {
    const message = payload as EtcdMessage;
    if (message.type === 'rejected') return this.tell(message.problem);
    this.revision = message.revision;
    if (message.type === 'events') {
      this.watches.get(message.id)?.events(message.events, message.revision);
      return;
    }
    this.hasPeers = message.hasPeers;
    const outstanding = this.underWay.get(message.id);
    this.underWay.delete(message.id);
    outstanding?.answered(message.answer, message.revision);
  }

  closed(reason?: CloseReason): void {
    const { ip, port } = this.endpoint;
    const why = reason === 'refused' ? 'connect: connection refused' : 'i/o timeout';
    if (!this.isConnected)
      this.tell(`transport: Error while dialing: dial tcp ${ip}:${port}: ${why}`);
    this.link?.send({ type: 'lost' });
  }

  /** What gRPC writes of a connection that did not come about. */
  private tell(error: string): void {
    const at = `${this.endpoint.ip}:${this.endpoint.port}`;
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
      const { ip, port } = this.endpoint;
      this.hasSaidHello = false;
      this.connection = this.process.net.connect(this.process, { ip, port }, this, {
        detail: 'brief',
      });
    } else if (effect === 'connected') {
      const waiting = [...this.waiting.values()];
      this.waiting.clear();
      for (const outstanding of waiting) this.send(outstanding);
      this.changed(true);
    } else {
      const lost = [...this.underWay.values()];
      this.underWay.clear();
      this.watches.clear();
      this.changed(false);
      for (const { answered } of lost) answered(lostAnswer, 0);
    }
  }

  private send(outstanding: Outstanding): void {
    const { request } = outstanding;
    const hello = this.hasSaidHello
      ? undefined
      : clientHelloFor(this.process, this.endpoint.url, this.endpoint.tls);
    this.hasSaidHello = true;
    this.underWay.set(request.id, outstanding);
    this.connection?.send(hello ? { ...request, hello } : request, request.type);
  }
}
