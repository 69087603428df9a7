/**
 * One client's connection to etcd, with its watches.
 * The real one is a gRPC stream (server/etcdserver/api/v3rpc).
 */
import type { Connection, ConnectionHandler, Endpoint } from '../../host/index.ts';
import type { Certificate } from '../../lib/x509/certificate.ts';
import { type CertificateQuery, presentCertificate } from '../../host/net/server-certificate.ts';
import type { Respond } from './health.ts';
import type { EtcdAnswer, EtcdMessage, EtcdRequest, StoreEvent } from './protocol.ts';
import type { Store } from './store.ts';
import type { ClientHello } from './tls.ts';
import type { Watch, Watches } from './watches.ts';

/** The part of the server that client connections use. */
export interface ClientRequestHandler {
  readonly certificate: Certificate | undefined;
  readonly hasPeers: boolean;
  readonly revision: number;
  readonly watches: Watches;
  handleRequest(request: EtcdRequest, client: ClientConnection): void;
  /** Checks the TLS handshake. Returns the error that the client reports, or undefined. */
  checkHandshake(hello: ClientHello | undefined, remote: Endpoint): string | undefined;
  serveHttp(path: string, respond: Respond): void;
  trackClient(client: ClientConnection, isConnected: boolean): void;
}

/** An HTTPS request, such as curl sends. */
interface WebRequest {
  readonly type: 'request';
  readonly id: number;
  readonly request: {
    readonly path: string;
    readonly trust?: ClientHello['trust'];
    readonly hello?: CertificateQuery;
    readonly credential?: ClientHello['certificate'];
  };
}

export class ClientConnection implements ConnectionHandler {
  private readonly server: ClientRequestHandler;
  private readonly connection: Connection;
  private readonly watching = new Map<number, Watch>();
  private isHandshakeDone = false;

  constructor(server: ClientRequestHandler, connection: Connection) {
    this.server = server;
    this.connection = connection;
    server.trackClient(this, true);
  }

  received(payload: unknown): void {
    const request = payload as WebRequest | (EtcdRequest & { readonly hello?: ClientHello });
    // Close the connection of a client that speaks plain HTTP or another protocol.
    if (request.id === undefined) return this.close();
    if (request.type === 'request') return this.serveWeb(request);
    const problem = this.isHandshakeDone
      ? undefined
      : this.server.checkHandshake(request.hello, this.connection.remote);
    if (problem !== undefined) {
      this.send({ type: 'rejected', problem });
      return this.close();
    }
    this.isHandshakeDone = true;
    this.server.handleRequest(request, this);
  }

  closed(): void {
    this.server.trackClient(this, false);
    for (const id of [...this.watching.keys()]) this.unwatch(id);
  }

  answer(id: number, answer: EtcdAnswer): void {
    const { revision, hasPeers } = this.server;
    this.send({ type: 'answer', id, revision, answer, hasPeers });
  }

  /** Closes the connection from the server's side. */
  close(): void {
    this.connection.close();
    this.closed();
  }

  watch(request: Extract<EtcdRequest, { type: 'watch' }>, store: Store): EtcdAnswer {
    const { id, key, end, startRevision } = request;
    const past =
      startRevision === 0 || startRevision > store.revision
        ? []
        : store.eventsFrom(startRevision, key, end);
    const watch: Watch = { id, key, end, notify: this.notify };
    this.watching.set(id, watch);
    this.server.watches.add(watch);
    if (past.length > 0) this.notify(watch, past);
    return { type: 'watch' };
  }

  unwatch(id: number): void {
    const watch = this.watching.get(id);
    if (watch === undefined) return;
    this.watching.delete(id);
    this.server.watches.remove(watch);
  }

  private serveWeb({ id, request }: WebRequest): void {
    const { server, connection } = this;
    const { path, trust, credential } = request;
    if (presentCertificate(connection, request, request.hello && server.certificate)) return;
    const respond: Respond = (status, body) => {
      if (connection.isOpen)
        connection.send({ type: 'response', id, response: { status, body } }, String(status));
    };
    const certificate = credential?.commonName === undefined ? undefined : credential;
    const problem = server.checkHandshake({ trust, certificate }, connection.remote);
    if (problem === undefined) server.serveHttp(path, respond);
    else respond(0, problem);
  }

  private readonly notify = (watch: Watch, events: readonly StoreEvent[]): void => {
    this.send({ type: 'events', id: watch.id, revision: this.server.revision, events });
  };

  private send(message: EtcdMessage): void {
    if (this.connection.isOpen) this.connection.send(message, message.type);
  }
}
