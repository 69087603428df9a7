/** The 32-bit FNV-1a hash. A result may be negative; `>>> 0` makes it unsigned. */

export const fnvOffsetBasis = 0x811c9dc5;
export const fnvPrime = 0x01000193;

/** Hashes the UTF-16 code units of a text, continuing from `hash`. */
export function fnv1a(text: string, hash = fnvOffsetBasis): number {
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), fnvPrime);
  return hash;
}

/** Hashes bytes, continuing from `hash`. */
export function fnv1aOfBytes(bytes: Uint8Array, hash = fnvOffsetBasis): number {
  for (const byte of bytes) hash = Math.imul(hash ^ byte, fnvPrime);
  return hash;
}

/** Hashes a text to 32 hexadecimal digits. */
export function hexIdFrom(text: string): string {
  let id = '';
  for (let round = 0; round < 4; round++) {
    let hash = fnv1a(text, fnvOffsetBasis ^ Math.imul(round + 1, 0x9e3779b1));
    hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
    id += ((hash ^ (hash >>> 13)) >>> 0).toString(16).padStart(8, '0');
  }
  return id;
}
