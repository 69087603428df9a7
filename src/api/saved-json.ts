/** JSON that somebody may have edited, or copied out of a chat. */
import { lookalikeSpaces, stripCodeFence, invisibleCharacters } from './pasted-text.ts';
import { findJsonError } from '../lib/go/json-syntax.ts';

/** Why a text is no JSON, and where: lines and columns count from 1. */
export interface JsonMistake {
  readonly line: number;
  readonly column: number;
  readonly problem: string;
}

/** In JSON: a text (which stays as it is), a comma too many, or something that nobody sees. */
const slips = new RegExp(
  `"(?:[^"\\\\]|\\\\.)*"|,(?=\\s*[}\\]])|[${invisibleCharacters}${lookalikeSpaces}\u3000]`,
  'g',
);

/** Data out of JSON that somebody may have edited. What is in its texts is not touched. */
export function savedJson(text: string): { readonly value: unknown } | JsonMistake {
  try {
    return { value: JSON.parse(text) };
  } catch {
    const repaired = stripCodeFence(text).replaceAll(slips, (found) =>
      found.startsWith('"') ? found : ' ',
    );
    try {
      return { value: JSON.parse(repaired) };
    } catch {
      const { at, problem } = findJsonError(text);
      const before = text.slice(0, at).split('\n');
      return { line: before.length, column: (before.at(-1) ?? '').length + 1, problem };
    }
  }
}
