/** Completes the package `buffer`, and gives UTF-8 a path through QuickJS's built-in functions. */
import { Buffer } from 'buffer';
import { bytesOf, textOf } from '../../kernel/bytes.ts';

const bytesPerCall = 8192;

const isUtf8Name = (encoding: unknown): boolean =>
  encoding === undefined || encoding === 'utf8' || encoding === 'utf-8';

/** Returns a string with one character for each byte of the text's UTF-8. */
const toBinary = (text: string): string => unescape(encodeURI(text.toWellFormed()));

/** Returns undefined if the bytes are not valid UTF-8. */
export function decodeUtf8(bytes: Uint8Array): string | undefined {
  const { buffer, byteOffset, length } = bytes;
  let binary = '';
  for (let at = 0; at < length; at += bytesPerCall) {
    const piece = new Uint8Array(buffer, byteOffset + at, Math.min(bytesPerCall, length - at));
    binary += Reflect.apply(String.fromCharCode, undefined, piece) as string;
  }
  try {
    return decodeURIComponent(escape(binary));
  } catch {
    return undefined;
  }
}

function encodeUtf8(text: string): Buffer {
  const binary = toBinary(text);
  const { length } = binary;
  const bytes = new Uint8Array(length);
  for (let i = 0; i < length; i++) bytes[i] = binary.charCodeAt(i);
  return Object.setPrototypeOf(bytes, Buffer.prototype) as Buffer;
}

/** Returns a Buffer that shares the data's memory. */
export const viewOf = (data: ArrayBufferView | ArrayBuffer): Buffer =>
  ArrayBuffer.isView(data)
    ? Buffer.from(data.buffer, data.byteOffset, data.byteLength)
    : Buffer.from(data);

/** Returns the text that stands for bytes in the simulation. */
export const toHostText = (bytes: Uint8Array): string => decodeUtf8(bytes) ?? textOf(bytes);

export const fromHostText = (text: string): Buffer =>
  text.isWellFormed() ? encodeUtf8(text) : viewOf(bytesOf(text));

type Original<Result> = (this: unknown, ...args: unknown[]) => Result;

const from = Reflect.get(Buffer, 'from') as Original<Buffer>;
const byteLength = Reflect.get(Buffer, 'byteLength') as Original<number>;
const isEncoding = Reflect.get(Buffer, 'isEncoding') as Original<boolean>;
const toString = Reflect.get(Buffer.prototype, 'toString') as Original<string>;
const fill = Reflect.get(Buffer.prototype, 'fill') as Original<Buffer>;
/** The package's base64 decoder reads both alphabets. */
const knownName = (encoding: unknown): unknown => (encoding === 'base64url' ? 'base64' : encoding);

Object.assign(Buffer, {
  from: (value: unknown, encoding?: unknown, length?: number): Buffer =>
    typeof value === 'string' && isUtf8Name(encoding)
      ? encodeUtf8(value)
      : from(value, knownName(encoding), length),
  byteLength: (value: unknown, encoding?: unknown): number =>
    typeof value === 'string' && isUtf8Name(encoding)
      ? toBinary(value).length
      : byteLength(value, knownName(encoding)),
  isEncoding: (encoding: unknown): boolean => isEncoding(knownName(encoding)),
});

Object.assign(Buffer.prototype, {
  toString(this: Buffer, encoding?: string, start?: number, end?: number): string {
    if (isUtf8Name(encoding) && !start && end === undefined)
      return decodeUtf8(this) ?? toString.call(this);
    const text = toString.call(this, knownName(encoding), start, end);
    if (encoding !== 'base64url') return text;
    return text.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
  },
  /** Doubles the pattern, since filling megabytes bytewise would count as an endless loop. */
  fill(this: Buffer, value: unknown, ...rest: unknown[]): Buffer {
    if (rest.length > 0) return fill.call(this, value, ...rest);
    const isPattern = typeof value === 'string' || value instanceof Uint8Array;
    let filled = Math.min(this.length, (isPattern && Buffer.byteLength(value)) || 1);
    fill.call(this, value === '' ? 0 : value, 0, filled);
    for (; filled < this.length; filled *= 2) this.copyWithin(filled, 0, filled);
    return this;
  },
});

export { Buffer };
