/**
 * Decodes text files as users save them: with a byte order mark, in UTF-16 (Notepad, PowerShell) or
 * with Windows line endings. Together with pasted-text.ts and lenient-json.ts, this reads all
 * outside input: sessions, scripts, manifests, lessons and kubeconfigs.
 */
import { decodeUnicode } from '../lib/text/unicode.ts';

/** The first line (from 1) that is not valid Unicode, e.g. in a GBK or Windows-1252 file. */
export interface EncodingFailure {
  readonly line: number;
}

/** Decodes a file as UTF-8, or as its byte order mark declares. Its line endings become line feeds. */
export function decodeTextFile(bytes: Uint8Array): string | EncodingFailure {
  try {
    const text = withLineFeeds(decodeUnicode(bytes, true));
    // UTF-16 without its mark is valid UTF-8, with a zero byte in its first character.
    return text.slice(0, 2).includes('\0') ? { line: 1 } : text;
  } catch {
    const [valid = ''] = withLineFeeds(decodeUnicode(bytes)).split('\ufffd', 1);
    return { line: valid.split('\n').length };
  }
}

const withLineFeeds = (text: string): string => text.replaceAll(/\r\n?/g, '\n');

/** The error message for an `EncodingFailure`. */
export const notUnicodeMessage =
  'this line is in no Unicode (in GBK or Windows-1252?): save the file as UTF-8';
