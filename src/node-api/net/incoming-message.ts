/** A request that a server receives, or a response that a client receives. */
import { Readable } from 'stream';
import type { HeaderList } from '../../images/node/calls/network/protocol.ts';
import { nodeError } from '../errors.ts';
import { fromHostText } from '../globals/buffer.ts';
import type { HttpSocket } from './socket.ts';

export class IncomingMessage extends Readable {
  socket: HttpSocket;
  httpVersion = '1.1';
  httpVersionMajor = 1;
  httpVersionMinor = 1;
  headers: Record<string, string | string[]> = {};
  trailers = {};
  method: string | null = null;
  url = '';
  statusCode: number | null = null;
  statusMessage: string | null = null;
  complete = false;
  aborted = false;
  #headerList: HeaderList | undefined;
  #wholeBody: string | undefined;

  /** @param wholeBody a request's body. It is converted only if the program reads it. */
  constructor(socket: HttpSocket, wholeBody?: string, headerList?: HeaderList) {
    super();
    this.socket = socket;
    this.#wholeBody = wholeBody;
    this.#headerList = headerList;
    if (headerList) this.headers = joinHeaders(headerList);
  }

  get connection(): HttpSocket {
    return this.socket;
  }

  get rawHeaders(): string[] {
    return (this.#headerList ?? Object.entries(this.headers)).flat(2);
  }

  setTimeout(ms: number, callback?: () => void): this {
    if (callback) this.on('timeout', callback);
    this.socket.setTimeout(ms);
    return this;
  }

  override _read(): void {
    const body = this.#wholeBody;
    if (body === undefined) return;
    this.#wholeBody = undefined;
    this.complete = true;
    if (body !== '') this.push(fromHostText(body));
    this.push(null);
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    if (!this.complete) {
      this.aborted = true;
      this.emit('aborted');
    }
    // A loop that stops reading a request takes the socket away first.
    if (!this.readableEnded) this.socket?.destroy();
    done(this.listenerCount('error') > 0 ? error : null);
  }
}

export const abortMessage = (message: IncomingMessage): void =>
  void message.destroy(nodeError('ECONNRESET', 'aborted'));

function joinHeaders(list: HeaderList): IncomingMessage['headers'] {
  const groups = Map.groupBy(list, ([name]) => name.toLowerCase());
  return Object.fromEntries(
    Array.from(groups, ([name, pairs]) => {
      const values = pairs.map(([, value]) => value);
      return [name, name === 'set-cookie' ? values : values.join(', ')];
    }),
  );
}
