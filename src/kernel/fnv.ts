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
