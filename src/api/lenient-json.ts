/** Parses JSON that a user may have edited by hand or copied from a chat. */
import { invisibleCharacters, lookalikeSpaces } from '../lib/lookalikes.ts';
import { stripCodeFence } from './pasted-text.ts';
import { findJsonError } from '../lib/go/json-syntax.ts';

/** A JSON syntax error and its position. Lines and columns count from 1. */
export interface JsonParseFailure {
  readonly line: number;
  readonly column: number;
  readonly problem: string;
}

/** Matches a string literal (to skip it), a trailing comma, or an invisible or unusual space. */
const repairPattern = new RegExp(
  `"(?:[^"\\\\]|\\\\.)*"|,(?=\\s*[}\\]])|[${invisibleCharacters}${lookalikeSpaces}\u3000]`,
  'g',
);

/** Parses JSON, tolerating code fences, trailing commas and odd spaces outside strings. */
export function parseLenientJson(text: string): { readonly value: unknown } | JsonParseFailure {
  try {
    return { value: JSON.parse(text) };
  } catch {
    const repaired = stripCodeFence(text).replaceAll(repairPattern, (found) =>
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
