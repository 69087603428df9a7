/** The body of a `Request` or a `Response`. It becomes a stream of bytes, which is slow, only on demand. */
import { ReadableStream } from 'web-streams-polyfill';
import { toBytes, toWireText } from './wire-text.ts';

export class BodyContent {
  readonly #cancel: (() => void) | undefined;
  readonly #pieces: string[] = [];
  #outcome: 'complete' | { readonly error: unknown } | undefined;
  #wake: (() => void) | undefined;
  #stream: ReadableStream<Uint8Array> | undefined;
  #isRead = false;

  constructor(cancel?: () => void) {
    this.#cancel = cancel;
  }

  static from(value: unknown): BodyContent {
    const content = new BodyContent();
    if (value instanceof ReadableStream) content.#stream = value as ReadableStream<Uint8Array>;
    else if (isStreamed(value)) content.#stream = ReadableStream.from(value);
    else {
      content.push(toWireText(bytesIn(value) ?? String(value)));
      content.end();
    }
    return content;
  }

  get isUsed(): boolean {
    return this.#isRead || this.#stream?.locked === true;
  }

  get stream(): ReadableStream<Uint8Array> {
    return (this.#stream ??= new ReadableStream<Uint8Array>(
      {
        pull: async (controller) => {
          const piece = await this.#nextPiece();
          if (piece === undefined) controller.close();
          else controller.enqueue(toBytes(piece));
        },
        cancel: () => this.#cancel?.(),
      },
      { highWaterMark: 0 },
    ));
  }

  push(text: string): void {
    if (text !== '') this.#pieces.push(text);
    this.#wake?.();
  }

  end(failure?: { readonly error: unknown }): void {
    this.#outcome ??= failure ?? 'complete';
    this.#wake?.();
  }

  /** Returns the whole body as wire text. */
  async read(): Promise<string> {
    this.#checkUnused();
    this.#isRead = true;
    let text = '';
    if (this.#stream) for await (const chunk of this.#stream) text += toWireText(chunk);
    else for (let piece; (piece = await this.#nextPiece()) !== undefined;) text += piece;
    return text;
  }

  /** Returns two bodies that replace this one. */
  tee(): BodyContent[] {
    this.#checkUnused();
    return this.stream.tee().map((branch) => BodyContent.from(branch));
  }

  #checkUnused(): void {
    if (this.isUsed) throw new TypeError('Body is unusable: Body has already been read');
  }

  async #nextPiece(): Promise<string | undefined> {
    this.#isRead = true;
    while (this.#pieces.length === 0 && this.#outcome === undefined)
      await new Promise<void>((wake) => (this.#wake = wake));
    if (typeof this.#outcome === 'object') throw this.#outcome.error;
    return this.#pieces.shift();
  }
}

const isStreamed = (value: unknown): value is AsyncIterable<Uint8Array> =>
  typeof value === 'object' && value !== null && Symbol.asyncIterator in value;

function bytesIn(value: unknown): Uint8Array | undefined {
  if (ArrayBuffer.isView(value))
    return new Uint8Array(value.buffer, value.byteOffset, value.byteLength);
  return value instanceof ArrayBuffer ? new Uint8Array(value) : undefined;
}

/** Returns the content type that a body has if the program gives none. */
export function defaultContentType(value: unknown): string | undefined {
  if (value instanceof URLSearchParams) return 'application/x-www-form-urlencoded;charset=UTF-8';
  return isStreamed(value) || bytesIn(value) ? undefined : 'text/plain;charset=UTF-8';
}
