/** Cleans up code that was pasted from web pages, chats and emails. */

/**
 * Invisible characters: direction marks, soft hyphens and zero-width spaces, but not emoji joiners.
 */
export const invisibleCharacters = '\u00ad\u200b\u200e\u200f\u202a-\u202e\u2060\u2066-\u2069\ufeff';
/** Characters that look like a space, but are not one to YAML, JSON or a shell. */
export const lookalikeSpaces = '\u00a0\u2007\u202f';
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
