/** Translates vim's patterns and replacements. The engine's own are JavaScript's, or lack `&` and `\{-}`. */
import { NotSimulatedError, VimError } from './errors.ts';

const CLASSES: Readonly<Record<string, string>> = {
  s: ' \\t',
  d: '0-9',
  w: '\\w',
  a: 'A-Za-z',
  l: 'a-z',
  u: 'A-Z',
  x: '0-9A-Fa-f',
  h: 'A-Za-z_',
  space: ' \\t\\r',
  blank: ' \\t',
  digit: '0-9',
  alpha: 'A-Za-z',
  alnum: '0-9A-Za-z',
  lower: 'a-z',
  upper: 'A-Z',
  xdigit: '0-9A-Fa-f',
  punct: '!-/:-@\\[-`{-~',
};

const WORD = '[\\p{L}\\d_]';

const OPERATORS: Readonly<Record<string, string>> = {
  '(': '(',
  ')': ')',
  '|': '|',
  '+': '+',
  '?': '?',
  '=': '?',
  '.': '.',
  '*': '*',
  '<': `(?<!${WORD})(?=${WORD})`,
  '>': `(?<=${WORD})(?!${WORD})`,
};

/** The characters that are special without a backslash, after `\v`, `\m`, `\M` and `\V`. */
const MAGIC = { v: '^$.*[()|+?={<>%@', m: '^$.*[', M: '^$', V: '' };

const escape = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');

/** Translates the inside of `[…]`, which never matches a line break unless it names one. */
function translateSet(body: string): string {
  const inside = body.replace(/\[:(\w+):\]|\\[-\\\]^ntr]|[\\\]]/g, (all, name?: string) =>
    name ? (CLASSES[name] ?? all) : all.padStart(2, '\\'),
  );
  return body.startsWith('^') ? `(?:(?!\\n)[${inside}])` : `[${inside}]`;
}

/** Compiles a pattern for a search in the whole text. */
export function compilePattern(pattern: string, ignoresCase: boolean): RegExp {
  let [rest, source, ending, magic] = [pattern, '', '', MAGIC.m];
  const take = (start: RegExp): string | undefined => {
    const match = start.exec(rest);
    rest = rest.slice(match?.[0].length);
    return match?.[1] ?? match?.[0];
  };
  const translateSpecial = (character: string): string => {
    const isAtStart = /(^|(?<!\\)[(|]|\(\?:|\\n)$/.test(source);
    if (character === '^') return isAtStart ? '^' : '\\^';
    if (character === '$') return magic === MAGIC.v || /^($|\\[|)ncC])/.test(rest) ? '$' : '\\$';
    if (character === '*' && (isAtStart || source === '^')) return '\\*';
    if (character === '%' && take(/^\(/)) return '(?:';
    if (character === '[') {
      const body = take(/^(\^?\]?(?:\[:\w+:\]|\\.|[^\]\\])*)\]/);
      return body ? translateSet(body) : body === '' ? '\\[\\]' : '\\[';
    }
    if (character === '{') {
      const laziness = take(/^-/) ? '?' : '';
      const counts = take(/^(\d*,?\d*)\\?\}/);
      if (counts === undefined) throw new VimError('E554: Syntax error in \\{...}');
      return `{0${counts || ','}}${laziness}`;
    }
    const operator = OPERATORS[character];
    if (operator === undefined) throw new NotSimulatedError(`\\${character}`);
    return operator;
  };
  while (rest !== '') {
    const isEscaped = take(/^\\(?=.)/) !== undefined;
    const character = take(/^./su) ?? '';
    const members = CLASSES[character.toLowerCase()];
    if (MAGIC.v.includes(character) && magic.includes(character) !== isEscaped)
      source += translateSpecial(character);
    else if (!isEscaped || /\W/.test(character)) source += escape(character);
    else if (character in MAGIC) magic = MAGIC[character as keyof typeof MAGIC];
    else if (/c/i.test(character)) ignoresCase = character === 'c';
    else if (members) source += character in CLASSES ? `[${members}]` : `[^${members}\\n]`;
    else if (/[ntr1-9]/.test(character)) source += `\\${character}`;
    else if (character === 'z' && take(/^s/)) source = `(?<=${source})`;
    else if (character === 'z' && take(/^e/)) [source, ending] = [`${source}(?=`, ')'];
    else throw new NotSimulatedError(`\\${character}`);
  }
  try {
    return new RegExp(source + ending, ignoresCase ? 'gimu' : 'gmu');
  } catch {
    throw new VimError(`E383: Invalid search string: ${pattern}`);
  }
}

/** Returns the text that replaces a match in `:s`. */
export function expandReplacement(replacement: string, match: readonly string[]): string {
  let [nextCase, lastingCase] = ['', ''];
  const convert = (text: string, to: string): string =>
    /u/i.test(to) ? text.toUpperCase() : /l/i.test(to) ? text.toLowerCase() : text;
  return replacement.replace(/\\(.)|./gu, (token, escaped: string = '') => {
    if (/[ule]/i.test(escaped)) {
      if (/[ul]/.test(escaped)) nextCase = escaped;
      else lastingCase = escaped;
      return '';
    }
    const isGroup = token === '&' || /\d/.test(escaped);
    const literal = escaped.replace(/[rn]/, '\n').replace('t', '\t') || token;
    const text = convert(isGroup ? (match[Number(escaped)] ?? '') : literal, lastingCase);
    const first = convert(text.slice(0, 1), nextCase);
    nextCase = '';
    return first + text.slice(1);
  });
}

/** Splits a text at its first delimiter that has no backslash before it. */
export function splitAt(text: string, delimiter: string): [string, string] {
  const found = [...text.matchAll(/\\?./g)].find(([token]) => token === delimiter);
  return found ? [text.slice(0, found.index), text.slice(found.index + 1)] : [text, ''];
}

/** Splits off a pattern. A delimiter in `[…]` does not end it. */
export function splitPattern(text: string, delimiter: string): [string, string] {
  const found = [...text.matchAll(/\[[^\]]+\]|\\?./g)].find(([token]) => token === delimiter);
  return found ? [text.slice(0, found.index), text.slice(found.index + 1)] : [text, ''];
}
