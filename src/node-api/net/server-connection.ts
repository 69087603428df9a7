/** A connection that a server has accepted, from its first request on. */
import type { EventEmitter } from 'events';
import type { ReceivedRequest, ResponseHead } from '../../images/node/calls/network/protocol.ts';
import { callHost } from '../engine.ts';
import { abortMessage, IncomingMessage } from './incoming-message.ts';
import { type ResponseChannel, ServerResponse } from './server-response.ts';
import { HttpSocket } from './socket.ts';

interface AcceptingServer extends EventEmitter {
  readonly keepAliveTimeout: number;
}

export const connections = new Map<number, ServerConnection>();

export class ServerConnection implements ResponseChannel {
  readonly server: AcceptingServer;
  readonly socket = new HttpSocket(() => this.#release());
  /** The time at which the last response ended. Undefined during a request. */
  idleSince: number | undefined;
  readonly #id: number;
  #response: ServerResponse | undefined;

  constructor(server: AcceptingServer, id: number) {
    this.server = server;
    this.#id = id;
    this.socket.on('timeout', () => this.#timeOut());
    connections.set(id, this);
  }

  get keepAliveMs(): number {
    return this.server.keepAliveTimeout;
  }

  receive({ method, path, headers, body }: ReceivedRequest): void {
    const request = new IncomingMessage(this.socket, body);
    request.method = method;
    request.url = path;
    request.headers = headers;
    this.idleSince = undefined;
    this.socket.touch();
    this.#response = new ServerResponse(request, this);
    this.server.emit('request', request, this.#response);
  }

  send(head: ResponseHead | null, text: string, isEnd: boolean): void {
    if (this.socket.destroyed) return;
    callHost('respond', this.#id, head, text, isEnd);
    this.socket.touch();
    if (!isEnd) return;
    this.#response = undefined;
    this.idleSince = Date.now();
  }

  #timeOut(): void {
    const targets = [this.#response?.req, this.#response, this.server];
    if (!targets.map((one) => one?.emit('timeout', this.socket)).includes(true))
      this.socket.destroy();
  }

  #release(): void {
    connections.delete(this.#id);
    callHost('closeConnection', this.#id);
    const response = this.#response;
    if (response === undefined) return;
    process.nextTick(() => {
      abortMessage(response.req);
      response._close();
    });
  }
}
