/**
 * Base64 (RFC 4648) for text and bytes, because the simulation cannot use the platform's: the
 * standard form with padding, and the URL form without.
 */
import { bytesOf, textOf } from '../../kernel/bytes.ts';

const common = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';
export const base64Letters = `${common}+/`;
export const base64UrlLetters = `${common}-_`;

type Bytes = ArrayLike<number>;

export const encodeBase64 = (text: string): string => {
  const encoded = encode(bytesOf(text), pairsOf.common);
  return encoded.padEnd(Math.ceil(encoded.length / 4) * 4, '=');
};
export const encodeBase64Url = (text: string): string => base64UrlOfBytes(bytesOf(text));
export const base64UrlOfBytes = (bytes: Bytes): string => encode(bytes, pairsOf.url);

/** Tables of letter pairs, for speed: every Pod has a token of about 900 letters. */
const pairs = (letters: string) => [...letters].flatMap((a) => [...letters].map((b) => a + b));
const pairsOf = { common: pairs(base64Letters), url: pairs(base64UrlLetters) };

function encode(bytes: Bytes, pair: readonly string[]): string {
  const left = bytes.length % 3;
  const whole = bytes.length - left;
  let encoded = '';
  for (let i = 0; i < whole; i += 3) {
    const word = wordAt(bytes, i);
    encoded += `${pair[word >> 12]}${pair[word & 4095]}`;
  }
  if (left === 0) return encoded;
  const last = wordAt(bytes, whole);
  encoded += pair[last >> 12];
  return left === 2 ? encoded + (pair[last & 4095] ?? '').charAt(0) : encoded;
}

const wordAt = (bytes: Bytes, i: number): number =>
  ((bytes[i] ?? 0) << 16) | ((bytes[i + 1] ?? 0) << 8) | (bytes[i + 2] ?? 0);

/** Returns the decoded length of a base64 text, in bytes. */
export function base64Length(text: string): number {
  const padding = text.endsWith('==') ? 2 : text.endsWith('=') ? 1 : 0;
  return Math.floor((text.length * 3) / 4) - padding;
}

/** Decodes base64 to text. Returns undefined if it is invalid. */
export const decodeBase64 = (encoded: string): string | undefined =>
  decodeToText(encoded, base64Letters);
export const decodeBase64Url = (encoded: string): string | undefined =>
  decodeToText(encoded, base64UrlLetters);

function decodeToText(encoded: string, letters: string): string | undefined {
  const bytes = decode(encoded, letters);
  return bytes === undefined ? undefined : textOf(bytes);
}

/** Decodes base64 to bytes. Returns undefined if it is invalid. */
export const bytesOfBase64 = (encoded: string): Uint8Array | undefined =>
  decode(encoded, base64Letters);
export const bytesOfBase64Url = (encoded: string): Uint8Array | undefined =>
  decode(encoded, base64UrlLetters);

function decode(encoded: string, letters: string): Uint8Array | undefined {
  const digits = encoded.replace(/=+$/, '');
  const bytes = new Uint8Array(Math.floor((digits.length * 3) / 4));
  let [bits, count, end] = [0, 0, 0];
  for (const digit of digits) {
    const value = letters.indexOf(digit);
    if (value < 0) return undefined;
    bits = ((bits << 6) | value) & 0xffffff;
    count += 6;
    if (count < 8) continue;
    count -= 8;
    bytes[end++] = bits >> count;
  }
  return bytes;
}
