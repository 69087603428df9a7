/** Scans block scalars, `|` and `>`. Follows go-yaml v2's scannerc.go. */
import { type Cursor, isBlank, isBreak, isBreakOrEnd, isEnd } from './cursor.ts';
import { scannerError } from './errors.ts';

const restOfLine = /[^\r\n\0\u0085\u2028\u2029]*/y;

/**
 * Scans a block scalar. The cursor is on its indicator.
 * @param outer the parent's indentation, or -1.
 */
export function scanBlockScalar(cursor: Cursor, outer: number): string {
  const isLiteral = cursor.is('|');
  cursor.skip();
  const { chomping, increment } = header(cursor);
  let indent = increment === 0 ? 0 : Math.max(outer, 0) + increment;
  const breaks = (): string => {
    const found = leadingBreaks(cursor, indent, outer);
    indent = found.indent;
    return found.breaks;
  };
  let [text, first] = ['', ''];
  let rest = breaks();
  let wasBlank = false;
  while (cursor.column === indent && !isEnd(cursor.code())) {
    const isIndented = isBlank(cursor.code());
    const isFolded = !isLiteral && !wasBlank && !isIndented && first === '\n';
    text += (isFolded ? (rest === '' ? ' ' : '') : first) + rest;
    wasBlank = isIndented;
    text += cursor.take(restOfLine);
    first = isBreak(cursor.code()) ? cursor.takeBreak() : '';
    rest = breaks();
  }
  if (chomping !== '-') text += first;
  return chomping === '+' ? text + rest : text;
}

/** Scans the chomping and indentation indicators, and the rest of their line. */
function header(cursor: Cursor): { chomping: string; increment: number } {
  const signs = cursor.take(/[+-]\d?|\d[+-]?/y);
  const digit = /\d/.exec(signs)?.[0];
  if (digit === '0') {
    cursor.skip(-1);
    throw scannerError(cursor, 'found an indentation indicator equal to 0');
  }
  cursor.take(/[ \t]*/y);
  if (cursor.is('#')) cursor.take(restOfLine);
  if (!isBreakOrEnd(cursor.code())) {
    throw scannerError(cursor, 'did not find expected comment or line break');
  }
  if (isBreak(cursor.code())) cursor.takeBreak();
  return { chomping: /[+-]/.exec(signs)?.[0] ?? '', increment: Number(digit ?? 0) };
}

/** Scans empty lines and the next line's leading spaces, and detects the indentation from them. */
function leadingBreaks(cursor: Cursor, known: number, outer: number) {
  let [breaks, widest] = ['', 0];
  for (;;) {
    while ((known === 0 || cursor.column < known) && cursor.is(' ')) cursor.skip();
    widest = Math.max(widest, cursor.column);
    if ((known === 0 || cursor.column < known) && cursor.is('\t')) {
      throw scannerError(cursor, 'found a tab character where an indentation space is expected');
    }
    if (!isBreak(cursor.code())) break;
    breaks += cursor.takeBreak();
  }
  return { breaks, indent: known === 0 ? Math.max(widest, outer + 1, 1) : known };
}
