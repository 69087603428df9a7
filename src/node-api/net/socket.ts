/** The `socket` of a request. It has addresses, a timeout and an end, but carries no bytes. */
import { EventEmitter } from 'events';
import { notSimulated } from '../errors.ts';

export class HttpSocket extends EventEmitter {
  declare localAddress?: string;
  declare localPort?: number;
  declare remoteFamily?: string;
  destroyed = false;
  readable = true;
  writable = true;
  readonly #release: (error?: Error) => void;
  #timer: NodeJS.Timeout | undefined;

  constructor(release: (error?: Error) => void) {
    super();
    this.#release = release;
  }

  address(): object {
    if (this.localAddress === undefined) throw notSimulated("The address of a client's socket");
    return { address: this.localAddress, family: this.remoteFamily, port: this.localPort };
  }

  setTimeout(ms: number, callback?: () => void): this {
    clearTimeout(this.#timer);
    this.#timer =
      ms > 0 && !this.destroyed ? setTimeout(() => this.emit('timeout'), ms).unref() : undefined;
    if (callback) this.once('timeout', callback);
    return this;
  }

  /** Starts the timeout again, after traffic. */
  touch(): void {
    this.#timer?.refresh();
  }

  destroy(error?: Error): this {
    if (this.destroyed) return this;
    this.destroyed = true;
    this.readable = this.writable = false;
    if (this.#timer) this.setTimeout(0);
    this.#release(error);
    if (this.listenerCount('close') > 0)
      process.nextTick(() => this.emit('close', error !== undefined));
    return this;
  }

  end(data?: unknown): this {
    if (typeof data === 'function') this.once('close', data as () => void);
    else if (data) this.write();
    return this.destroy();
  }

  write(): never {
    throw notSimulated('Writing to a raw socket');
  }

  /** The simulated network never delays small packets. */
  setNoDelay(): this {
    return this;
  }

  /** The simulated network always probes idle connections. */
  setKeepAlive(): this {
    return this;
  }
}
