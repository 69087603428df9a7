/** Scans quoted and plain scalars. Follows go-yaml v2's scannerc.go. */
import { type Cursor, isBlank, isBlankOrEnd, isBreak, isEnd } from './cursor.ts';
import { scannerError } from './errors.ts';

/** Escape sequences, by the character after the backslash. */
const escapes: Readonly<Record<string, string>> = {
  0: '\0',
  a: '\u0007',
  b: '\b',
  t: '\t',
  '\t': '\t',
  n: '\n',
  v: '\v',
  f: '\f',
  r: '\r',
  e: '\u001b',
  ' ': ' ',
  '"': '"',
  "'": "'",
  '\\': '\\',
  N: '\u0085',
  _: '\u00a0',
  L: '\u2028',
  P: '\u2029',
};
const codeLengths: Readonly<Record<string, number>> = { x: 2, u: 4, U: 8 };

/** A run of ordinary characters. Consuming it at once keeps long scalars fast. */
const singleWord = /[^'\s\0\u0085]+|[\u00a0\u1680\u2000-\u200a\u202f\u205f\u3000\ufeff]+/y;
const doubleWord = /[^"\\\s\0\u0085]+|[\u00a0\u1680\u2000-\u200a\u202f\u205f\u3000\ufeff]+/y;

/** Scans a quoted scalar. The cursor is on the opening quote. */
export function scanQuotedScalar(cursor: Cursor): string {
  const quote = cursor.is("'") ? "'" : '"';
  cursor.skip();
  let text = '';
  for (;;) {
    if (cursor.isAtDocumentMark()) {
      throw scannerError(cursor, 'found unexpected document indicator');
    }
    if (isEnd(cursor.code())) throw scannerError(cursor, 'found unexpected end of stream');
    let isContinued = false;
    while (!isBlankOrEnd(cursor.code()) && !isContinued) {
      if (cursor.is(quote)) {
        if (quote === '"' || !cursor.is("'", 1)) break;
        text += "'";
        cursor.skip(2);
      } else if (quote === '"' && cursor.is('\\')) {
        isContinued = isBreak(cursor.code(1));
        if (isContinued) {
          cursor.skip();
          cursor.takeBreak();
        } else text += scanEscape(cursor);
      } else text += cursor.take(quote === '"' ? doubleWord : singleWord) || cursor.take(/[^]/y);
    }
    if (cursor.is(quote)) break;
    text += scanWhiteSpace(cursor, isContinued);
  }
  cursor.skip();
  return text;
}

function scanEscape(cursor: Cursor): string {
  const sign = cursor.text[cursor.at + 1] ?? '';
  const length = Object.hasOwn(codeLengths, sign) ? codeLengths[sign] : undefined;
  if (length === undefined) {
    const text = Object.hasOwn(escapes, sign) ? escapes[sign] : undefined;
    if (text === undefined) throw scannerError(cursor, 'found unknown escape character');
    cursor.skip(2);
    return text;
  }
  cursor.skip(2);
  const digits = cursor.text.substr(cursor.at, length);
  if (!/^[\da-f]+$/i.test(digits) || digits.length < length) {
    throw scannerError(cursor, 'did not find expected hexdecimal number');
  }
  const code = parseInt(digits, 16);
  if ((code >= 0xd800 && code <= 0xdfff) || code > 0x10ffff) {
    throw scannerError(cursor, 'found invalid Unicode character escape code');
  }
  cursor.skip(length);
  return String.fromCodePoint(code);
}

/** Scans white space between words: blanks are kept, and line breaks are folded. */
function scanWhiteSpace(cursor: Cursor, isAfterBreak: boolean): string {
  let [blanks, first, rest] = ['', '', ''];
  let hasBreak = isAfterBreak;
  while (isBlank(cursor.code()) || isBreak(cursor.code())) {
    if (isBlank(cursor.code())) {
      if (!hasBreak) blanks += cursor.text[cursor.at];
      cursor.skip();
    } else if (hasBreak) rest += cursor.takeBreak();
    else {
      first = cursor.takeBreak();
      hasBreak = true;
    }
  }
  return hasBreak ? foldBreaks(first, rest) : blanks;
}

/** Folds line breaks: one becomes a space, and n become n - 1 line breaks. */
export const foldBreaks = (first: string, rest: string): string =>
  first === '\n' ? (rest === '' ? ' ' : rest) : first + rest;

/** A run of characters that cannot end a plain scalar, whatever follows. */
const plainWord = /(?:[^\s\0\u0085:,?[\]{}]|[\u00a0\u1680\u2000-\u200a\u202f\u205f\u3000\ufeff])+/y;

/**
 * Scans a plain (unquoted) scalar.
 * @param indent in block context, the scalar ends at a line that is indented less than this.
 */
export function scanPlainScalar(cursor: Cursor, indent: number, isInFlow: boolean) {
  let [text, between] = ['', ''];
  let endsLine = false;
  for (;;) {
    if (cursor.isAtDocumentMark() || cursor.is('#')) break;
    while (!isBlankOrEnd(cursor.code())) {
      if (cursor.is(':') && isBlankOrEnd(cursor.code(1))) break;
      if (isInFlow && ',?[]{}'.includes(cursor.text[cursor.at] as string)) break;
      text += between + (cursor.take(plainWord) || cursor.take(/[^]/y));
      between = '';
      endsLine = false;
    }
    if (!isBlank(cursor.code()) && !isBreak(cursor.code())) break;
    let [blanks, first, rest] = ['', '', ''];
    while (isBlank(cursor.code()) || isBreak(cursor.code())) {
      if (isBlank(cursor.code())) {
        if (endsLine && cursor.column < indent && cursor.is('\t')) {
          throw scannerError(cursor, 'found a tab character that violates indentation');
        }
        if (!endsLine) blanks += cursor.text[cursor.at];
        cursor.skip();
      } else if (endsLine) rest += cursor.takeBreak();
      else {
        first = cursor.takeBreak();
        endsLine = true;
      }
    }
    between = endsLine ? foldBreaks(first, rest) : blanks;
    if (!isInFlow && cursor.column < indent) break;
  }
  return { text, endsLine };
}
