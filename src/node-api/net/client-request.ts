/** The result of `http.request`. */
import type { ClientTls, ResponseHead } from '../../images/node/calls/network/protocol.ts';
import { byteLength } from '../../kernel/bytes.ts';
import { abortError, nodeError } from '../errors.ts';
import { fromHostText } from '../globals/buffer.ts';
import { abortMessage, IncomingMessage } from './incoming-message.ts';
import { checkPort } from './listen.ts';
import { OutgoingMessage, validateHeaderName } from './outgoing-message.ts';
import type { RequestOptions } from './request-options.ts';
import { HttpSocket } from './socket.ts';
import { clientTls } from './tls-options.ts';
import { Transfer } from './transfer.ts';

export class ClientRequest extends OutgoingMessage {
  readonly method: string;
  readonly host: string;
  readonly path: string;
  readonly protocol: string | undefined;
  res: IncomingMessage | null = null;
  aborted = false;
  readonly #port: number;
  readonly #tls: ClientTls | undefined;
  readonly #connection: string;
  #body = '';
  #transfer: Transfer | undefined;

  constructor(options: RequestOptions) {
    super();
    const { protocol, headers, auth, timeout, signal } = options;
    const defaultPort = protocol === 'https:' ? 443 : 80;
    this.protocol = protocol;
    this.#connection = options.agent === false ? 'close' : 'keep-alive';
    this.method = (options.method || 'GET').toUpperCase();
    validateHeaderName(this.method, 'Method');
    this.host = options.hostname || options.host || 'localhost';
    this.path = options.path || '/';
    this.#port = checkPort(options.port || defaultPort, 'Port');
    if (headers) this._addHeaders(headers);
    if (!this.hasHeader('host'))
      this.setHeader('Host', this.#port === defaultPort ? this.host : `${this.host}:${this.#port}`);
    if (auth && !this.hasHeader('authorization'))
      this.setHeader('Authorization', `Basic ${Buffer.from(auth).toString('base64')}`);
    if (protocol === 'https:')
      this.#tls = clientTls(String(this.getHeader('host')).replace(/:\d+$/, ''), options);
    this.socket = new HttpSocket((error) => this.#release(error));
    this.socket.on('timeout', () => {
      this.emit('timeout');
      this.res?.emit('timeout');
    });
    if (timeout) this.setTimeout(timeout);
    process.nextTick(() => this.emit('socket', this.socket));
    if (signal) this.#follow(signal);
  }

  abort(): void {
    if (!this.aborted) process.nextTick(() => this.emit('abort'));
    this.aborted = true;
    this.destroy();
  }

  protected _transmit(text: string, isEnd: boolean): void {
    this.headersSent = true;
    this.#body += text;
    if (!isEnd || this.socket.destroyed) return;
    const { method, host, path } = this;
    const body = this.#body;
    const headers = this._listHeaders();
    if (!this.hasHeader('connection')) headers.push(['Connection', this.#connection]);
    if (!this.hasHeader('content-length') && (body !== '' || method.startsWith('P')))
      headers.push(['Content-Length', String(byteLength(body))]);
    this.#transfer = new Transfer(
      { host, port: this.#port, method, path, headers, body, tls: this.#tls, isFetch: false },
      {
        head: (head) => this.#receiveHead(head),
        piece: (piece) => {
          this.socket.touch();
          this.res?.push(fromHostText(piece));
        },
        end: (error) => this.#receiveEnd(error),
      },
    );
  }

  #follow(signal: AbortSignal): void {
    const abort = (): void => void this.destroy(abortError(signal.reason));
    if (signal.aborted) return abort();
    signal.addEventListener('abort', abort);
    this.once('close', () => signal.removeEventListener('abort', abort));
  }

  #receiveHead({ status, reason, headers }: ResponseHead): void {
    this.socket.touch();
    this.res = Object.assign(new IncomingMessage(this.socket, undefined, headers), {
      statusCode: status,
      statusMessage: reason,
      req: this,
    });
    if (!this.emit('response', this.res)) this.res.resume();
  }

  #receiveEnd(error: Error | undefined): void {
    const { res } = this;
    if (res && error === undefined) {
      res.complete = true;
      res.push(null);
    }
    // A connection that the server closes during the body is an error of the response only.
    this.socket.destroy(error?.message === 'aborted' ? undefined : error);
  }

  #release(error: Error | undefined): void {
    const { res } = this;
    this.#transfer?.close();
    setImmediate(() => {
      if (error || !res) this.emit('error', error ?? nodeError('ECONNRESET', 'socket hang up'));
      if (res && !res.complete) abortMessage(res);
      this._close();
    });
  }
}
