/**
 * Reads the text of plain, quoted and block scalars. Each reader finds the extent of its scalar,
 * and then applies folding and escapes as replacements.
 */
import { namedEscapes } from './escapes.ts';
import { beforeWhite, breaks, documentMarker, pattern, type Source, white } from './source.ts';

const whiteRuns = new RegExp(`[${white}]+`, 'g');
const breaksOf = (run: string): string => run.replaceAll(/[ \t]/g, '');

/** Folds a run of white space: one line feed is a space, and of several the first is dropped. */
function fold(run: string): string {
  const found = breaksOf(run);
  return found === '' ? run : found.replace(/^\n/, '') || ' ';
}

/** Returns the pattern of one line of a plain scalar, which ends before any of `stops`. */
function plainLine(stops: string): RegExp {
  const stop = `(?:$|:${beforeWhite}|[${stops}])`;
  // A lazy match needs no stack, however many words the line has.
  return pattern`(?![# \t]|${documentMarker}|${stop}).+?(?<![ \t])(?=[ \t]*${stop}|[ \t]+#)`;
}
const plainInBlock = plainLine('');
const plainInFlow = plainLine(',?[\\]{}');
const spacesAndBreaks = pattern`[ ${breaks}]*`;

/**
 * Reads a plain scalar, and the white space after it.
 * @param blockColumn the column of the block collection around it, or -1.
 */
export function readPlain(source: Source, blockColumn: number, isInFlow: boolean): string {
  const { offset: start, line: firstLine } = source;
  let end = start;
  let lastLine = firstLine;
  while (source.skip(isInFlow ? plainInFlow : plainInBlock)) {
    end = source.offset;
    lastLine = source.line;
    while (source.skip(spacesAndBreaks) && source.char === '\t') {
      if (source.line > lastLine && source.column <= blockColumn)
        throw source.error('found a tab character that violates indentation');
      source.advanceTo(source.offset + 1);
    }
    if (source.line === lastLine || (!isInFlow && source.column <= blockColumn)) break;
  }
  const text = source.text.slice(start, end);
  return lastLine === firstLine ? text : text.replaceAll(whiteRuns, fold);
}

const innerBreak = `[${breaks}](?!${documentMarker})`;
const escape = String.raw`\\(?:[${breaks}][${white}]*|x[\da-fA-F]{2}|u[\da-fA-F]{4}|U[\da-fA-F]{8}|.?)`;
/** For each style: a scalar up to its closing quote, and the parts of it that are replaced. */
const quotedStyles = {
  single: {
    body: pattern`'(?:[^'${breaks}]+|''|${innerBreak})*[${breaks}]?`,
    special: new RegExp(`''|[${white}]{2,}|\\n`, 'g'),
  },
  double: {
    body: pattern`"(?:[^"\\${breaks}]+|\\.?|${innerBreak})*[${breaks}]?`,
    special: new RegExp(`${escape}|[${white}]{2,}|\\n`, 'g'),
  },
};
const quote = pattern`['"]`;

export function readQuoted(source: Source, style: 'single' | 'double'): string {
  const { body, special } = quotedStyles[style];
  const start = source.offset + 1;
  const text = source
    .read(body)
    .slice(1)
    .replaceAll(special, (part, index: number) => {
      if (part.startsWith('\\')) return decodeEscape(part.slice(1), source, start + index);
      return part === "''" ? "'" : fold(part);
    });
  if (source.skip(quote)) return text;
  throw source.error(`found unexpected ${source.char ? 'document indicator' : 'end of stream'}`);
}

function decodeEscape(name: string, source: Source, offset: number): string {
  const char = /^[ \t']/.test(name) ? name : namedEscapes.get(name);
  if (char !== undefined) return char;
  if (/^[\n\u2028\u2029]/.test(name)) return breaksOf(name.slice(1));
  if (!/^[xuU]/.test(name)) throw source.error('found unknown escape character', offset);
  if (name.length === 1) throw source.error('did not find expected hexdecimal number', offset);
  const code = parseInt(name.slice(1), 16);
  if (code < 0xd800 || (code > 0xdfff && code <= 0x10ffff)) return String.fromCodePoint(code);
  throw source.error('found invalid Unicode character escape code', offset);
}

const blockHeader = pattern`[|>](?:[-+]\d?|\d[-+]?)?`;
const spaces = pattern` *`;
const lineWithBreak = pattern`.*[${breaks}]?`;
const lineBreak = pattern`[${breaks}]`;
/** Matches a line and the breaks after it, if neither it nor the next line starts with a blank. */
const foldableLine = new RegExp(`^([^${white}].*)([${breaks}]+)(?=[^${white}])`, 'gm');
const finalBreaks = new RegExp(`(?:^|(?<=.)([${breaks}]))[${breaks}]*$`);
const tabInIndentation = 'found a tab character where an indentation space is expected';

/** Reads a `|` or `>` scalar, up to the text of the line after it. */
export function readBlockScalar(source: Source, blockColumn: number): string {
  const header = source.read(blockHeader);
  const digit = header.replaceAll(/\D/g, '');
  if (digit === '0') throw source.error('found an indentation indicator equal to 0');
  source.finishLine();
  const least = Math.max(blockColumn, 0) + Number(digit || 1);
  const lines = readIndented(source, digit ? least : Math.max(least, firstIndentation(source)));
  const text = header.startsWith('>')
    ? lines.replaceAll(foldableLine, (_, line: string, run: string) => line + fold(run))
    : lines;
  return header.includes('+') ? text : text.replace(finalBreaks, header.includes('-') ? '' : '$1');
}

/** Returns the greatest indentation of the lines up to the first that has text. */
function firstIndentation(source: Source): number {
  source.isAt(spacesAndBreaks);
  const end = spacesAndBreaks.lastIndex;
  if (source.text[end] === '\t') throw source.error(tabInIndentation, end);
  const lines = source.text.slice(source.offset, end).split(lineBreak);
  return lines.reduce((most, line) => Math.max(most, line.length), 0);
}

/** Reads the lines that are empty or indented to `column`, without that indentation. */
function readIndented(source: Source, column: number): string {
  let text = '';
  while (source.char !== '') {
    const indentation = source.read(spaces);
    if (indentation.length < column && !source.isAt(lineBreak)) break;
    text += indentation.slice(column) + source.read(lineWithBreak);
  }
  if (source.char === '\t') throw source.error(tabInIndentation);
  return text;
}
