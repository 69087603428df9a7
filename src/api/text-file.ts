/**
 * Decodes text files as users save them: with a byte order mark, in UTF-16 (Notepad, PowerShell) or
 * with Windows line endings. Together with pasted-text.ts and lenient-json.ts, this reads all
 * outside input: sessions, scripts, manifests, lessons and kubeconfigs.
 */
import { textOf } from '../kernel/bytes.ts';

/** The first line (from 1) that is not valid Unicode, e.g. in a GBK or Windows-1252 file. */
export interface EncodingFailure {
  readonly line: number;
}

/** Decodes a file and normalizes its line endings to line feeds. */
export function decodeTextFile(bytes: Uint8Array): string | EncodingFailure {
  const text = decode(bytes).replaceAll(/\r\n?/g, '\n');
  const invalidAt = text.search(/(?<![\ud800-\udbff])[\udc80-\udcff]/);
  if (invalidAt >= 0) return { line: text.slice(0, invalidAt).split('\n').length };
  return text.startsWith('\ufeff') ? text.slice(1) : text;
}

/** The error message for an `EncodingFailure`. */
export const notUnicodeMessage =
  'this line is in no Unicode (in GBK or Windows-1252?): save the file as UTF-8';

function decode(bytes: Uint8Array): string {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return utf16(bytes, 0);
  if (first === 0xfe && second === 0xff) return utf16(bytes, 1);
  // Without a byte order mark, detect UTF-16 by assuming that the first character is ASCII.
  if (second === 0 && first !== 0) return utf16(bytes, 0);
  if (first === 0 && second !== 0 && second !== undefined) return utf16(bytes, 1);
  return textOf(bytes);
}

/** @param low the index of the low byte in each pair: 0 for little-endian, 1 for big-endian. */
export function utf16(bytes: Uint8Array, low: 0 | 1): string {
  const pieces: string[] = [];
  for (let at = 0; at + 1 < bytes.length; at += 2) {
    const unit = (bytes[at + low] as number) | ((bytes[at + 1 - low] as number) << 8);
    pieces.push(String.fromCharCode(unit));
  }
  return pieces.join('');
}
