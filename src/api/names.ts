/**
 * Generates names with random suffixes or hashes. The validation rules are in `name-rules.ts`.
 * Follows apimachinery pkg/util/rand and apiserver pkg/storage/names.
 */
import { bytesOf } from '../kernel/bytes.ts';
import { fnv1a, fnv1aOfBytes, fnvOffsetBasis, fnvPrime } from '../kernel/fnv.ts';

export * from './name-rules.ts';

/** Has no vowels or digits that look like vowels, so that suffixes cannot spell bad words. */
export const suffixAlphabet = 'bcdfghjklmnpqrstvwxz2456789';

/** A source of randomness: returns an integer in [0, bound). */
export type RandomInt = (bound: number) => number;

/** Returns `length` random characters from `suffixAlphabet`. */
export function randomSuffix(randomInt: RandomInt, length = 5): string {
  let text = '';
  for (let i = 0; i < length; i++) text += suffixAlphabet[randomInt(suffixAlphabet.length)] ?? '';
  return text;
}

/** `web-` → `web-x7k2p`. Truncates the base so that the name has at most 63 characters. */
export const generateName = (base: string, randomInt: RandomInt): string =>
  base.slice(0, 58) + randomSuffix(randomInt);

/** Maps each character, usually of a decimal hash, to one in `suffixAlphabet`. */
export function safeEncodeString(text: string): string {
  let encoded = '';
  for (let i = 0; i < text.length; i++) {
    encoded += suffixAlphabet[text.charCodeAt(i) % suffixAlphabet.length] ?? '';
  }
  return encoded;
}

/** FNV-1a, 32 bits, of the text's UTF-8 bytes. Unsigned. */
export function fnv32a(text: string, seed = fnvOffsetBasis): number {
  // ASCII characters are their own bytes, so most texts need no encoding.
  const isAscii = !/[\x80-\uffff]/.test(text);
  return (isAscii ? fnv1a(text, seed) : fnv1aOfBytes(bytesOf(text), seed)) >>> 0;
}

/** FNV-1, 32 bits (multiplies first), which a few components use. Unsigned. */
export function fnv32(text: string): number {
  let hash = fnvOffsetBasis;
  for (const byte of bytesOf(text)) hash = Math.imul(hash, fnvPrime) ^ byte;
  return hash >>> 0;
}
