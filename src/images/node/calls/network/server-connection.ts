/** One connection to a program's server. The program gets its requests one at a time. */
import type { Connection, ConnectionHandler } from '../../../../host/index.ts';
import { RequestReader } from '../../../../host/net/http-text.ts';
import { type HttpRequest, httpResponse, isHttpRequest } from '../../../../host/net/http.ts';
import { showNote } from '../../../../host/notes/not-simulated.ts';
import { bodyEnd, bodyPiece } from '../../../../k8s/client/body-stream.ts';
import { fromTlsRequest, toTlsResponse } from '../../../../k8s/client/tls-port.ts';
import { presentCertificate } from '../../../../host/net/server-certificate.ts';
import { byteLength } from '../../../../kernel/bytes.ts';
import type { Certificate } from '../../../../lib/x509/certificate.ts';
import { handshakeProblem, type VerifyOptions } from '../../../../lib/x509/verify.ts';
import type { NodeHost } from '../host.ts';
import type { BodyBudget } from './limits.ts';
import { type ExactMessage, responseMessage } from './messages.ts';
import type { ReceivedRequest, ResponseHead, SocketAddresses } from './protocol.ts';

export interface ServerContext {
  readonly id: number;
  readonly host: NodeHost;
  readonly budget: BodyBudget;
  /** Undefined for plain HTTP. */
  tls: { readonly certificate: Certificate | undefined } | undefined;
  forget(connection: number): void;
}

interface Exchange {
  readonly request: HttpRequest;
  readonly tlsId: number | undefined;
  heldLength: number;
  /** The response so far, for a client that takes it whole. */
  held?: { readonly head: ResponseHead; readonly since: number; body: string };
}

const maxWaitingRequests = 64;
/** A user can notice that a piece was held back for this long. */
const noticeableMs = 200;

export class ServerConnection implements ConnectionHandler {
  readonly server: ServerContext;
  /** Whether the program has heard of it. It then counts until the program closes it. */
  isAnnounced = false;
  private readonly id: number;
  private readonly connection: Connection;
  private readonly exchanges: Exchange[] = [];
  /** The text of a client such as `nc`. */
  private readonly typed = { reader: new RequestReader(), heldLength: 0 };

  constructor(server: ServerContext, id: number, connection: Connection) {
    this.server = server;
    this.id = id;
    this.connection = connection;
  }

  received(payload: unknown): void {
    if (this.server.tls) return this.receiveTls(payload);
    if (typeof payload !== 'string') return this.receivePlain(payload);
    if (!this.server.budget.take(this.typed, payload.length)) return this.drop();
    for (const message of this.typed.reader.read(payload)) this.receivePlain(message);
  }

  closed(): void {
    if (this.isAnnounced) this.server.host.emit('connectionClosed', this.id);
    else this.close();
  }

  close(): void {
    this.connection.close();
    for (const holder of [this.typed, ...this.exchanges.splice(0)])
      this.server.budget.release(holder);
    this.server.forget(this.id);
  }

  /** Sends a piece of the current response. The first one has the head. */
  respond(head: ResponseHead | undefined, text: string, isEnd: boolean): void {
    const { connection, exchanges } = this;
    const [exchange] = exchanges;
    if (exchange === undefined || !connection.isOpen) return;
    if (!exchange.request.acceptsStream) this.hold(exchange, head, text);
    else if (head) this.send(exchange, head, text, { exactHead: head, isStream: !isEnd });
    else {
      if (text !== '') connection.send(bodyPiece(text, exchange.tlsId));
      if (isEnd) connection.send(bodyEnd(exchange.tlsId));
    }
    if (!isEnd) return;
    if (exchange.held) this.send(exchange, exchange.held.head, exchange.held.body, {});
    this.server.budget.release(exchange);
    exchanges.shift();
    if (exchanges[0]) this.announce(exchanges[0].request);
  }

  /**
   * Simplified (Node.js; note nodeWholeResponse): Only a Node.js client that connects without a proxy gets a
   * response in pieces. Any other client gets it whole when it ends, with a `Content-Length`.
   */
  private hold(exchange: Exchange, head: ResponseHead | undefined, text: string): void {
    const { process } = this.server.host;
    if (head) exchange.held = { head, since: process.site.now, body: '' };
    if (!exchange.held || !this.server.budget.take(exchange, text.length)) return this.drop();
    exchange.held.body += text;
    if (process.site.now - exchange.held.since >= noticeableMs)
      showNote(process, 'nodeWholeResponse');
  }

  // oxlint-disable-next-line max-params -- the parts of a response
  private send({ tlsId }: Exchange, head: ResponseHead, body: string, exact: ExactMessage): void {
    const response = responseMessage(head, body);
    const message = tlsId === undefined ? response : toTlsResponse(tlsId, response);
    this.connection.send({ ...message, ...exact }, `${head.status} ${head.reason.slice(0, 80)}`);
  }

  private drop(): void {
    this.connection.close();
    this.closed();
  }

  private receivePlain(payload: unknown): void {
    if (isHttpRequest(payload)) return this.enqueue(payload, undefined);
    if (typeof payload === 'string' && payload.trim() === '') return;
    this.connection.send(httpResponse(400, '', { Connection: 'close' }), '400 Bad Request');
    this.drop();
  }

  private receiveTls(payload: unknown): void {
    const tls = fromTlsRequest(payload ?? {});
    if (tls === undefined) return this.drop();
    if (presentCertificate(this.connection, tls, this.server.tls?.certificate)) return;
    const problem = this.handshake(tls.trust);
    if (problem === undefined)
      return this.enqueue((payload as ExactMessage).exactRequest ?? tls.request, tls.id);
    this.connection.send(toTlsResponse(tls.id, httpResponse(0, problem)), 'TLS alert');
    this.drop();
  }

  /** Returns the client's error, if any. */
  private handshake(trust: VerifyOptions | undefined): string | undefined {
    const { tls, host } = this.server;
    if (tls?.certificate === undefined) return 'remote error: tls: handshake failure';
    return trust && handshakeProblem(tls.certificate, trust, host.process.site);
  }

  private enqueue(request: HttpRequest, tlsId: number | undefined): void {
    const exchange = { request, tlsId, heldLength: 0 };
    if (
      this.exchanges.length >= maxWaitingRequests ||
      !this.server.budget.take(exchange, request.body.length)
    )
      return this.drop();
    if (this.exchanges.push(exchange) === 1) this.announce(request);
  }

  private announce({ method, path, headers: given, body }: HttpRequest): void {
    const { local, remote } = this.connection;
    const headers = { ...given };
    if (body !== '') headers['content-length'] ??= String(byteLength(body));
    const request: ReceivedRequest = { method, path, headers, body };
    const addresses: SocketAddresses = {
      localAddress: local.ip,
      localPort: local.port,
      remoteAddress: remote.ip,
      remotePort: remote.port,
    };
    this.server.host.emit(
      'request',
      this.id,
      request,
      this.isAnnounced ? null : [this.server.id, addresses],
    );
    this.isAnnounced = true;
  }
}
