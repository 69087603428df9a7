/**
 * Decodes UTF-8 and UTF-16 with the platform's decoder. Libraries create theirs while they load, which
 * Node's startup snapshot cannot hold.
 */

declare const TextDecoder: new (
  encoding: string,
  options: { fatal: boolean },
) => { decode(bytes: Uint8Array): string };

const byteOrderMarks = {
  'utf-8': [0xef, 0xbb, 0xbf],
  'utf-16le': [0xff, 0xfe],
  'utf-16be': [0xfe, 0xff],
};

/** Returns the encoding that a byte order mark declares. */
export const markedEncoding = (bytes: Uint8Array): string | undefined =>
  Object.entries(byteOrderMarks).find(([, mark]) =>
    mark.every((byte, i) => bytes[i] === byte),
  )?.[0];

/**
 * Returns the text without its byte order mark. Without one, it is UTF-8. Half a unit at the end of
 * UTF-16, as `echo >>` leaves it, is dropped.
 *
 * @param fatal whether invalid bytes throw. Otherwise they become U+FFFD.
 */
export function decodeUnicode(bytes: Uint8Array, fatal = false): string {
  const encoding = markedEncoding(bytes) ?? 'utf-8';
  const length = encoding === 'utf-8' ? bytes.length : bytes.length - (bytes.length % 2);
  return new TextDecoder(encoding, { fatal }).decode(bytes.subarray(0, length));
}
