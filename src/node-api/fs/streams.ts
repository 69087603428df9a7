/** Streams from and to files. */
import { Readable, Writable } from 'stream';
import { completeLater } from '../globals/timers.ts';
import { descriptorOperations, type FileOptions, optionsOf } from './contents.ts';

export interface StreamOptions extends FileOptions {
  readonly flags?: string;
  readonly fd?: number;
  readonly start?: number;
  readonly end?: number;
  readonly autoClose?: boolean;
}

type Done = (error?: Error | null) => void;

const { open, close, read, write } = descriptorOperations;

function errorOf(work: () => void): Error | null {
  try {
    work();
    return null;
  } catch (error) {
    return error as Error;
  }
}

/** Returns the stream options that open and close the file. */
const lifeCycle = (path: unknown, flags: string, options: StreamOptions): object => ({
  autoDestroy: options.autoClose ?? true,
  construct(this: Readable & { fd: number }, done: Done): void {
    const error = errorOf(
      () => (this.fd = options.fd ?? open(path, options.flags ?? flags, options.mode)),
    );
    completeLater(() => {
      done(error);
      if (error) return;
      this.emit('open', this.fd);
      this.emit('ready');
    });
  },
  destroy(this: { fd: number }, error: Error | null, done: Done): void {
    const closeError = errorOf(() => close(this.fd));
    done(error ?? closeError);
  },
});

export class ReadStream extends Readable {
  readonly path: unknown;
  fd = -1;
  bytesRead = 0;
  readonly #options: StreamOptions;

  constructor(path: unknown, given?: StreamOptions | BufferEncoding) {
    const options = optionsOf(given);
    super({ highWaterMark: 65_536, ...options, ...lifeCycle(path, 'r', options) });
    this.path = path;
    this.#options = options;
  }

  override _read(size: number): void {
    const { start = 0, end = Infinity } = this.#options;
    const position = start + this.bytesRead;
    const buffer = Buffer.alloc(Math.max(0, Math.min(size, end + 1 - position)));
    const length = read(this.fd, buffer, { position });
    this.bytesRead += length;
    completeLater(() => this.push(length === 0 ? null : buffer.subarray(0, length)));
  }

  close(done?: () => void): void {
    if (done) this.once('close', done);
    this.destroy();
  }
}

export class WriteStream extends Writable {
  readonly path: unknown;
  fd = -1;
  bytesWritten = 0;
  readonly #start: number | undefined;

  constructor(path: unknown, given?: StreamOptions | BufferEncoding) {
    const options = optionsOf(given);
    super({ defaultEncoding: options.encoding, ...options, ...lifeCycle(path, 'w', options) });
    this.path = path;
    this.#start = options.start;
  }

  override _write(chunk: Buffer, _: string, done: Done): void {
    const position = this.#start === undefined ? null : this.#start + this.bytesWritten;
    const error = errorOf(() => (this.bytesWritten += write(this.fd, chunk, { position })));
    completeLater(() => done(error));
  }

  close(done?: () => void): void {
    if (done) this.once('close', done);
    this.end();
  }
}
