/** Prepares text for a real terminal. */

/** A terminal would obey control characters, and reorder the text after a directional one. */
const unsafe = /(?!\n)[\p{Cc}\u2028\u2029\u202a-\u202e\u2066-\u2069]/gu;
const wide = '\\u1100-\\u115f\\u2e80-\\ua4cf\\uac00-\\ud7a3\\uf900-\\uffe6';
const wideSign = new RegExp(`[${wide}]`);
/** A word, a short piece of code or a Chinese character, with the punctuation and spaces that follow it. */
const unbreakable = new RegExp(
  `(?:[${wide}]|(?:\`[^\`]{1,60}\`|[^ ${wide}])+)[\\u3001\\u3002\\uff01-\\uff1f]* *`,
  'g',
);

/** Replaces the control characters of untrusted text, except line feeds. */
export const printable = (text: string): string => text.replaceAll(unsafe, '?');

/** Returns JSON in which those characters are escaped. */
export const printableJson = (value: unknown): string =>
  JSON.stringify(value, null, 2).replaceAll(
    unsafe,
    (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );

/** Returns the width of a text in columns. Chinese characters take two. */
export const widthOf = (text: string): number =>
  [...text].reduce((sum, sign) => sum + (wideSign.test(sign) ? 2 : 1), 0);

/** Breaks a paragraph into lines. A word that is wider than `columns` stays whole. */
export function wrapText(text: string, columns: number): string[] {
  const lines: string[] = [];
  let line = '';
  for (const word of text.match(unbreakable) ?? []) {
    if (line !== '' && widthOf(line + word.trimEnd()) > columns) {
      lines.push(line.trimEnd());
      line = '';
    }
    line += word;
  }
  return [...lines, line.trimEnd()];
}
