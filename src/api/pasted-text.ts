/** Cleans up code that was pasted from web pages, chats and emails. */
import { invisibleCharacters, lookalikeSpaces } from '../lib/lookalikes.ts';

const invisible = new RegExp(`[${invisibleCharacters}]`, 'g');
/** Chinese keyboards type U+3000 as a space. It is kept between Chinese characters. */
const spaces = new RegExp(
  `[${lookalikeSpaces}]|(?<![\u2e80-\uffef])\u3000|\u3000(?![\u2e80-\uffef])`,
  'g',
);

/**
 * Removes a code fence and invisible characters from a script or manifest, and normalizes spaces.
 */
export const cleanPastedText = (text: string): string =>
  stripCodeFence(text).replaceAll(invisible, '').replaceAll(spaces, ' ');

/** Removes a surrounding Markdown code fence. */
export function stripCodeFence(text: string): string {
  const [, , inner] = /^\s*(```|~~~)[^\n`]*\n([^]*?\n?)\1\s*$/.exec(text) ?? [];
  return inner ?? text;
}
