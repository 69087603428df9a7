/** The headers and the writing side that a server's response and a client's request share. */
import { Stream } from 'stream';
import { nodeError } from '../errors.ts';
import type { HttpSocket } from './socket.ts';
import { toWireText } from './wire-text.ts';

export type HeaderValue = string | number | readonly string[];
export type GivenHeaders =
  | Readonly<Record<string, HeaderValue>>
  | readonly (string | readonly string[])[];
type Done = (error?: Error) => void;

export const httpToken = /^[\w!#$%&'*+.^`|~-]+$/;
const invalidInValue = /[^\t -~\x80-\xff]/;
/** After this much, `write` asks the program to wait for `drain`. */
const highWaterMark = 65_536;

export function validateHeaderName(name: unknown, label = 'Header name'): void {
  if (typeof name !== 'string' || !httpToken.test(name))
    throw nodeError(
      'ERR_INVALID_HTTP_TOKEN',
      `${label} must be a valid HTTP token ["${String(name)}"]`,
      TypeError,
    );
}

export function validateHeaderValue(name: string, value: HeaderValue | undefined): void {
  if (value === undefined)
    throw nodeError(
      'ERR_HTTP_INVALID_HEADER_VALUE',
      `Invalid value "undefined" for header "${name}"`,
      TypeError,
    );
  if (invalidInValue.test(String(value)))
    throw nodeError(
      'ERR_INVALID_CHAR',
      `Invalid character in header content ["${name}"]`,
      TypeError,
    );
}

export const headersSentError = (verb: string): Error =>
  nodeError('ERR_HTTP_HEADERS_SENT', `Cannot ${verb} headers after they are sent to the client`);

export abstract class OutgoingMessage extends Stream {
  declare socket: HttpSocket;
  headersSent = false;
  finished = false;
  writable = true;
  writableFinished = false;
  writableNeedDrain = false;
  destroyed = false;
  closed = false;
  readonly #headers = new Map<string, [name: string, value: HeaderValue]>();
  #lengthSinceDrain = 0;

  protected abstract _transmit(text: string, isEnd: boolean): void;

  get connection(): HttpSocket {
    return this.socket;
  }

  get writableEnded(): boolean {
    return this.finished;
  }

  setHeader(name: string, value: HeaderValue): this {
    if (this.headersSent) throw headersSentError('set');
    validateHeaderName(name);
    validateHeaderValue(name, value);
    this.#headers.set(name.toLowerCase(), [name, value]);
    return this;
  }

  setHeaders(headers: Iterable<[string, HeaderValue]>): this {
    const pairs = [...headers];
    for (const [name] of pairs) this.removeHeader(name);
    for (const [name, value] of pairs) this.appendHeader(name, value);
    return this;
  }

  appendHeader(name: string, value: HeaderValue): this {
    const known = this.getHeader(name);
    return this.setHeader(name, known === undefined ? value : [known, value].flat().map(String));
  }

  getHeader(name: string): HeaderValue | undefined {
    return this.#headers.get(name.toLowerCase())?.[1];
  }

  hasHeader(name: string): boolean {
    return this.#headers.has(name.toLowerCase());
  }

  removeHeader(name: string): void {
    if (this.headersSent) throw headersSentError('remove');
    this.#headers.delete(name.toLowerCase());
  }

  getHeaderNames(): string[] {
    return [...this.#headers.keys()];
  }

  getHeaders(): Record<string, HeaderValue> {
    const headers = Object.create(null) as Record<string, HeaderValue>;
    for (const [name, [, value]] of this.#headers) headers[name] = value;
    return headers;
  }

  flushHeaders(): void {
    if (!this.finished) this._transmit('', false);
  }

  setTimeout(ms: number, callback?: () => void): this {
    if (callback) this.once('timeout', callback);
    this.socket.setTimeout(ms);
    return this;
  }

  write(chunk: unknown, encoding?: BufferEncoding | Done, done?: Done): boolean {
    if (typeof encoding === 'function') [encoding, done] = [undefined, encoding];
    const text = toWireText(chunk, encoding);
    if (this.finished || this.destroyed) return this.#refuseWrite(done);
    this._transmit(text, false);
    if (done) process.nextTick(done);
    this.#lengthSinceDrain += text.length;
    if (this.#lengthSinceDrain < highWaterMark) return true;
    if (!this.writableNeedDrain) setImmediate(() => this.#drain());
    this.writableNeedDrain = true;
    return false;
  }

  end(chunk?: unknown, encoding?: BufferEncoding | Done, done?: Done): this {
    if (typeof chunk === 'function') [chunk, done] = [undefined, chunk as Done];
    if (typeof encoding === 'function') [encoding, done] = [undefined, encoding];
    if (this.finished) {
      if (chunk) this.#refuseWrite(done);
      return this;
    }
    this._transmit(chunk ? toWireText(chunk, encoding) : '', true);
    this.finished = true;
    if (done) this.once('finish', done);
    if (!this.destroyed) process.nextTick(() => this._finish());
    return this;
  }

  destroy(error?: Error): this {
    if (this.destroyed) return this;
    this.destroyed = true;
    this.socket.destroy(error);
    return this;
  }

  /** Emits `close`, once. */
  _close(): void {
    if (this.closed) return;
    this.destroyed = this.closed = true;
    this.emit('close');
  }

  protected _finish(): void {
    this.writableFinished = true;
    this.emit('finish');
  }

  protected _addHeaders(headers: GivenHeaders): void {
    if (Array.isArray(headers)) {
      const flat = headers.flat() as string[];
      for (let at = 0; at < flat.length; at += 2)
        this.appendHeader(flat[at] as string, flat[at + 1] as string);
    } else for (const [name, value] of Object.entries(headers)) this.setHeader(name, value);
  }

  protected _listHeaders(): [string, string][] {
    const list: [string, string][] = [];
    for (const [name, value] of this.#headers.values()) {
      if (Array.isArray(value)) for (const one of value) list.push([name, String(one)]);
      else list.push([name, String(value)]);
    }
    return list;
  }

  #drain(): void {
    this.#lengthSinceDrain = 0;
    this.writableNeedDrain = false;
    if (!this.destroyed) this.emit('drain');
  }

  #refuseWrite(done: Done | undefined): false {
    const error = this.finished
      ? nodeError('ERR_STREAM_WRITE_AFTER_END', 'write after end')
      : nodeError('ERR_STREAM_DESTROYED', 'Cannot call write after a stream was destroyed');
    if (done) process.nextTick(done, error);
    if (!this.destroyed) process.nextTick(() => this.emit('error', error));
    return false;
  }
}
