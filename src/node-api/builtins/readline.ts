/** The modules `readline` and `readline/promises`, for whole lines. */
import EventEmitter from 'events';
import { Readable, type Writable } from 'stream';
import { StringDecoder } from 'string_decoder';
import { missingFunctions, nodeError } from '../errors.ts';

interface InterfaceOptions {
  readonly input: Readable;
  readonly output?: Writable | undefined;
  readonly prompt?: string;
  readonly signal?: AbortSignal;
}

class Interface extends EventEmitter {
  readonly input: Readable;
  readonly output: Writable | undefined;
  closed = false;
  readonly #decoder = new StringDecoder();
  #prompt: string;
  #rest = '';
  #onAnswer: ((line: string) => void) | undefined;

  constructor({ input, output, prompt = '> ', signal }: InterfaceOptions) {
    super();
    this.input = input;
    this.output = output;
    this.#prompt = prompt;
    const onData = (chunk: Buffer): void => this.write(chunk);
    const onError = (error: Error): boolean => this.emit('error', error);
    const onEnd = (): void => {
      if (this.#rest !== '') this.write('\n');
      this.close();
    };
    input.on('data', onData).on('end', onEnd).on('error', onError).resume();
    this.once('close', () => input.off('data', onData).off('end', onEnd).off('error', onError));
    signal?.addEventListener('abort', () => this.close());
  }

  write(chunk: string | Buffer): void {
    const lines = (
      this.#rest + (typeof chunk === 'string' ? chunk : this.#decoder.write(chunk))
    ).split('\n');
    this.#rest = lines.pop() ?? '';
    for (const raw of lines) {
      const line = raw.endsWith('\r') ? raw.slice(0, -1) : raw;
      const onAnswer = this.#onAnswer;
      this.#onAnswer = undefined;
      if (onAnswer) onAnswer(line);
      else this.emit('line', line);
    }
  }

  /** Returns a promise if it gets no callback. */
  question(text: string, ...rest: unknown[]): Promise<string> | undefined {
    if (this.closed) throw nodeError('ERR_USE_AFTER_CLOSE', 'readline was closed');
    const callback = rest.at(-1);
    if (typeof callback !== 'function')
      return new Promise((resolve) => void this.question(text, resolve));
    this.#onAnswer = callback as (line: string) => void;
    this.resume().output?.write(text);
    return undefined;
  }

  setPrompt(prompt: string): void {
    this.#prompt = prompt;
  }

  prompt(): void {
    this.resume().output?.write(this.#prompt);
  }

  pause(): this {
    this.input.pause();
    return this;
  }

  resume(): this {
    this.input.resume();
    return this;
  }

  close(): void {
    if (this.closed) return;
    this.closed = true;
    this.pause().emit('close');
  }

  [Symbol.asyncIterator](): AsyncIterator<string> {
    const lines = new Readable({ objectMode: true, read: () => undefined });
    this.on('line', (line) => lines.push(line));
    this.on('close', () => lines.push(null)).on('error', (error: Error) => lines.destroy(error));
    return lines.on('close', () => this.close())[Symbol.asyncIterator]();
  }
}

export const readline = {
  ...missingFunctions(
    'readline.',
    'clearLine clearScreenDown cursorTo emitKeypressEvents moveCursor',
  ),
  Interface,
  createInterface: (input: InterfaceOptions | Readable, output?: Writable): Interface =>
    new Interface('input' in input ? input : { input, output }),
  get promises(): unknown {
    return this;
  },
};
