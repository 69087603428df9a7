/**
 * Making names: random suffixes, hashes in names. What names may look like is in `name-rules.ts`.
 * Follows apimachinery pkg/util/rand and apiserver pkg/storage/names.
 */
import { bytesOf } from '../kernel/bytes.ts';
import { fnv1a, fnv1aOfBytes, fnvOffsetBasis, fnvPrime } from '../kernel/fnv.ts';

export * from './name-rules.ts';

/** No vowels, nor what looks like one: no bad words, no mistaken digits. */
export const suffixAlphabet = 'bcdfghjklmnpqrstvwxz2456789';

/** A whole number from 0 to below `bound`: how chance is handed in. */
export type Pick = (bound: number) => number;

/** `length` letters of the safe alphabet. */
export function randomSuffix(pick: Pick, length = 5): string {
  let text = '';
  for (let i = 0; i < length; i++) text += suffixAlphabet[pick(suffixAlphabet.length)] ?? '';
  return text;
}

/** `web-` → `web-x7k2p`; the base is cut so that the whole has 63 characters at most. */
export const generateName = (base: string, pick: Pick): string =>
  base.slice(0, 58) + randomSuffix(pick);

/** Rewrites a text (a hash in decimal digits) in the safe alphabet, letter by letter. */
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

/** FNV-1, 32 bits (multiply first): what a few components hash with. Unsigned. */
export function fnv32(text: string): number {
  let hash = fnvOffsetBasis;
  for (const byte of bytesOf(text)) hash = Math.imul(hash, fnvPrime) ^ byte;
  return hash >>> 0;
}
