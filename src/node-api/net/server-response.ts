/** The `res` of a request handler. */
import type { ResponseHead } from '../../images/node/calls/network/protocol.ts';
import { byteLength } from '../../kernel/bytes.ts';
import { missingFunctions, nodeError } from '../errors.ts';
import { statusCodes } from './http-constants.ts';
import type { IncomingMessage } from './incoming-message.ts';
import { type GivenHeaders, headersSentError, OutgoingMessage } from './outgoing-message.ts';

/** The connection on which a response is sent. */
export interface ResponseChannel {
  readonly keepAliveMs: number;
  send(head: ResponseHead | null, text: string, isEnd: boolean): void;
}

export class ServerResponse extends OutgoingMessage {
  req: IncomingMessage;
  statusCode = 200;
  statusMessage: string | undefined;
  sendDate = true;
  shouldKeepAlive: boolean;
  readonly #channel: ResponseChannel;
  #unsentHead: ResponseHead | null = null;
  /** The body's length, if `end` comes before the head is written. */
  #length: number | undefined;
  #hasBody = true;

  constructor(request: IncomingMessage, channel: ResponseChannel) {
    super();
    this.req = request;
    this.socket = request.socket;
    this.shouldKeepAlive = !isClose(request.headers['connection']);
    this.#channel = channel;
  }

  writeHead(code: number, reason?: string | GivenHeaders, given?: GivenHeaders): this {
    if (this.headersSent) throw headersSentError('write');
    const status = Math.trunc(code);
    if (!(status >= 100 && status <= 999))
      throw nodeError('ERR_HTTP_INVALID_STATUS_CODE', `Invalid status code: ${code}`, RangeError);
    if (typeof reason === 'string') this.statusMessage = reason;
    else given ??= reason;
    if (given) this._addHeaders(given);
    this.statusCode = status;
    this.statusMessage ||= statusCodes[status] ?? 'unknown';
    this.#hasBody = this.req.method !== 'HEAD' && status !== 204 && status !== 304;
    this.#unsentHead = { status, reason: this.statusMessage, headers: this.#completeHeaders() };
    this.headersSent = true;
    return this;
  }

  protected _transmit(text: string, isEnd: boolean): void {
    if (!this.headersSent) {
      if (isEnd) this.#length = byteLength(text);
      this.writeHead(this.statusCode);
    }
    this.#channel.send(this.#unsentHead, this.#hasBody ? text : '', isEnd);
    this.#unsentHead = null;
  }

  protected override _finish(): void {
    super._finish();
    const { req } = this;
    if (req.listenerCount('close') + req.listenerCount('end') > 0) req.resume();
    if (!this.shouldKeepAlive) this.socket.destroy();
    this._close();
  }

  #completeHeaders(): [string, string][] {
    const headers = this._listHeaders();
    if (this.sendDate && !this.hasHeader('date')) headers.push(['Date', new Date().toUTCString()]);
    const connection = this.getHeader('connection');
    if (connection !== undefined) this.shouldKeepAlive = !isClose(connection);
    else if (this.shouldKeepAlive) {
      const seconds = Math.floor(this.#channel.keepAliveMs / 1000);
      headers.push(['Connection', 'keep-alive'], ['Keep-Alive', `timeout=${seconds}`]);
    } else headers.push(['Connection', 'close']);
    if (this.#hasBody && !this.hasHeader('content-length') && !this.hasHeader('transfer-encoding'))
      headers.push(
        this.#length === undefined
          ? ['Transfer-Encoding', 'chunked']
          : ['Content-Length', String(this.#length)],
      );
    return headers;
  }
}

const isClose = (value: unknown): boolean =>
  typeof value === 'string' && value.toLowerCase() === 'close';

Object.assign(
  ServerResponse.prototype,
  missingFunctions('response.', 'addTrailers writeContinue writeEarlyHints writeProcessing'),
);
