/** GNU sed's escapes for characters: `\r`, `\x0d`, `\o015` and `\d013`. */
import { bytesOf, textOf } from '../../../kernel/bytes.ts';

/** The letters of the escapes for the control characters 7 to 13. */
const letters = 'abtnvfr';
const firstCode = 7;

/**
 * Expands the escapes for characters, and keeps all others, such as `\n`, `\b` and `\1`.
 * @param isQuoted whether a resulting `&` or backslash gets a backslash, so that it stays literal.
 */
export function expandCharacterEscapes(text: string, isQuoted = false): string {
  const expanded = text.replaceAll(
    /\\(?:(x[\da-fA-F]{1,2}|o[0-7]{1,3}|d\d{1,3})|([atvfr])|[\s\S])/g,
    (all, number?: string, letter?: string) => {
      if (letter !== undefined) return String.fromCharCode(firstCode + letters.indexOf(letter));
      if (number === undefined) return all;
      const base = number.startsWith('x') ? 16 : number.startsWith('o') ? 8 : 10;
      const character = textOf(Uint8Array.of(Number.parseInt(number.slice(1), base)));
      return isQuoted && /[&\\]/.test(character) ? `\\${character}` : character;
    },
  );
  // Adjacent bytes may form one UTF-8 character, such as a byte order mark.
  return textOf(bytesOf(expanded));
}

/** Expands all escapes in the text of `a`, `i`, `c` or `y`. */
export const unescapeText = (text: string): string =>
  expandCharacterEscapes(text, true).replaceAll(/\\([\s\S])/g, (_, c: string) =>
    c === 'n' ? '\n' : c,
  );

/** Writes backslashes and bytes that are not printable ASCII as escapes, as `l` does. */
export const escapeText = (text: string): string =>
  text
    .replaceAll('\\', '\\\\')
    .replaceAll(/[^ -~]+/g, (run) =>
      Array.from(
        bytesOf(run),
        (byte) => `\\${letters[byte - firstCode] ?? byte.toString(8).padStart(3, '0')}`,
      ).join(''),
    );
