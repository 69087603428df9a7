/** The web's conversions between text and bytes. */
import { nodeError, notSimulated } from '../errors.ts';
import { Buffer, decodeUtf8, viewOf } from './buffer.ts';

export class TextEncoder {
  readonly encoding = 'utf-8';

  encode(text: unknown = ''): Uint8Array {
    return new Uint8Array(Buffer.from(String(text)).buffer);
  }

  encodeInto(text: string, target: Uint8Array): { read: number; written: number } {
    const bytes = Buffer.from(text).subarray(0, target.length);
    const written = completeLength(bytes);
    bytes.copy(viewOf(target), 0, 0, written);
    return { read: bytes.toString('utf8', 0, written).length, written };
  }
}

/** Returns the length without an unfinished character at the end. */
function completeLength(bytes: Uint8Array): number {
  for (let back = 1; back <= 3; back++) {
    const leadingOnes = Math.clz32(~((bytes.at(-back) ?? 0) << 24));
    if (leadingOnes !== 1) return bytes.length - (leadingOnes > back ? back : 0);
  }
  return bytes.length;
}

export class TextDecoder {
  readonly encoding = 'utf-8';
  readonly fatal: boolean;
  readonly ignoreBOM: boolean;
  #rest: Buffer | undefined;
  #isAtStart = true;

  constructor(label = 'utf-8', { fatal = false, ignoreBOM = false } = {}) {
    if (!/^utf-?8$/i.test(label)) throw notSimulated(`TextDecoder('${label}')`);
    this.fatal = fatal;
    this.ignoreBOM = ignoreBOM;
  }

  decode(
    input: ArrayBufferView | ArrayBuffer = new ArrayBuffer(0),
    { stream = false } = {},
  ): string {
    let bytes = this.#rest ? Buffer.concat([this.#rest, viewOf(input)]) : viewOf(input);
    const end = stream ? completeLength(bytes) : bytes.length;
    this.#rest = end < bytes.length ? Buffer.from(bytes.subarray(end)) : undefined;
    if (this.#rest) bytes = bytes.subarray(0, end);
    const text = this.fatal ? decodeUtf8(bytes) : bytes.toString();
    if (text === undefined) {
      const message = 'The encoded data was not valid for encoding utf-8';
      throw nodeError('ERR_ENCODING_INVALID_ENCODED_DATA', message, TypeError);
    }
    const hasMark = this.#isAtStart && !this.ignoreBOM && text.startsWith('\ufeff');
    this.#isAtStart = !stream || (this.#isAtStart && text === '');
    return hasMark ? text.slice(1) : text;
  }
}

function checkCharacters(value: unknown, invalid: RegExp): string {
  if (invalid.test(String(value)))
    throw new DOMException('Invalid character', 'InvalidCharacterError');
  return String(value);
}

export const btoa = (text: unknown): string =>
  Buffer.from(checkCharacters(text, /[^\0-\xff]/), 'latin1').toString('base64');

export const atob = (text: unknown): string =>
  Buffer.from(checkCharacters(text, /[^a-z\d+/=\s]/i), 'base64').toString('latin1');
