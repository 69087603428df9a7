/** Lets the user choose the encoding of the names in zips that do not declare it. */
import type { NameDecoder } from '../../../lib/import/zip.ts';

/** By a drop's first file. A drop is listed once for marking and once for copying, but asks only once. */
const choices = new WeakMap<object, NameDecoder>();

/** Lists what was dropped. If it has names in an undeclared encoding, asks, and lists it again. */
export async function withZipNames<Listing>(
  [drop = {}]: readonly object[],
  list: (decodeName: NameDecoder) => Promise<Listing>,
): Promise<Listing> {
  const chosen = choices.get(drop);
  if (chosen !== undefined) return list(chosen);
  const names: Uint8Array[] = [];
  const listing = await list((name) => {
    names.push(name);
    // Until the user has chosen, only the ASCII characters are known.
    return Array.from(name, (byte) => (byte < 0x80 ? String.fromCharCode(byte) : '\ufffd')).join(
      '',
    );
  });
  if (names.length === 0) return listing;
  const decodeName = await (await import('./ask-for-encoding.ts')).askForEncoding(names);
  choices.set(drop, decodeName);
  return list(decodeName);
}
