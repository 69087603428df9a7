/** Characters from word processors and input methods that look like ASCII, or like nothing. */

/**
 * Invisible characters: direction marks, soft hyphens and zero-width spaces, but not emoji joiners.
 */
export const invisibleCharacters = '\u00ad\u200b\u200e\u200f\u202a-\u202e\u2060\u2066-\u2069\ufeff';
/** Characters that look like a space, but are not one to YAML, JSON or a shell. */
export const lookalikeSpaces = '\u00a0\u2007\u202f';
export const lookalikeDashes = '\u2010-\u2015\u2212\uff0d';
const punctuation: Readonly<Record<string, string>> = {
  '“': '"',
  '”': '"',
  '„': '"',
  '‘': "'",
  '’': "'",
  '。': '.',
  '、': ',',
  '《': '<',
  '》': '>',
  '【': '[',
  '】': ']',
  '「': '{',
  '」': '}',
  '￥': '$',
};
const invisible = new RegExp(`[${invisibleCharacters}]`);
const dash = new RegExp(`[${lookalikeDashes}]`);

/** Matches each character that `toAscii` changes. */
export const lookalikes = new RegExp(
  `[${invisibleCharacters}${lookalikeSpaces}\u2000-\u200a\u3000${lookalikeDashes}！-～${Object.keys(punctuation).join('')}]`,
  'g',
);

export const toAscii = (text: string): string =>
  text.replaceAll(lookalikes, (typed) => {
    if (invisible.test(typed)) return '';
    return dash.test(typed) ? '-' : (punctuation[typed] ?? typed.normalize('NFKC'));
  });
