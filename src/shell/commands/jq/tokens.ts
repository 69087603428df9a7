/** The jq tokenizer: fields, variables, formats, and strings with interpolation. */
import { checkNesting } from '../../../kernel/limits.ts';

/** A syntax error in a filter. */
export class FilterError extends Error {}

export interface Token {
  readonly type: 'number' | 'string' | 'variable' | 'format' | 'field' | 'word' | 'mark';
  readonly text: string;
  /** For a string: its literal pieces and interpolated filters. */
  readonly parts?: readonly (string | { readonly filter: string })[];
}

const tokenPatterns: readonly (readonly [Token['type'], RegExp])[] = [
  ['number', /(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?/y],
  ['field', /\.[A-Za-z_]\w*/y],
  ['variable', /\$(?:__loc__|[A-Za-z_]\w*(?:::\w+)*)/y],
  ['format', /@\w+/y],
  ['word', /[A-Za-z_]\w*(?:::\w+)*/y],
  ['mark', /\.\.|\/\/=|\/\/|[|+\-*/%=!<>]=|[-.,:;|()[\]{}?+*/%=<>]/y],
];
const blank = /(?:\s|#[^\n]*)*/y;
const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', b: '\b', f: '\f' };

export function tokenize(text: string): readonly Token[] {
  const tokens: Token[] = [];
  let at = 0;
  const skip = () => {
    blank.lastIndex = at;
    at += blank.exec(text)?.[0].length ?? 0;
  };
  for (skip(); at < text.length; skip()) {
    if (text[at] === '"') {
      const { token, end } = scanString(text, at + 1);
      tokens.push(token);
      at = end;
      continue;
    }
    const shape = tokenPatterns.find(([, pattern]) => {
      pattern.lastIndex = at;
      return pattern.test(text);
    });
    if (shape === undefined) {
      throw new FilterError(
        `syntax error, unexpected INVALID_CHARACTER (Unix shell quoting issues?)`,
      );
    }
    const [type, pattern] = shape;
    const word = text.slice(at, pattern.lastIndex);
    at = pattern.lastIndex;
    tokens.push({ type, text: type === 'field' || type === 'variable' ? word.slice(1) : word });
  }
  return tokens;
}

function scanString(
  text: string,
  from: number,
  level = 0,
): { readonly token: Token; readonly end: number } {
  const parts: (string | { readonly filter: string })[] = [];
  let piece = '';
  for (let at = from; at < text.length; at++) {
    const c = text[at] as string;
    if (c === '"') {
      parts.push(piece);
      return { token: { type: 'string', text: piece, parts }, end: at + 1 };
    }
    if (c !== '\\') {
      piece += c;
      continue;
    }
    const next = text[(at += 1)] ?? '';
    if (next === '(') {
      const end = closing(text, at, checkNesting(level + 1));
      parts.push(piece, { filter: text.slice(at + 1, end) });
      piece = '';
      at = end;
    } else if (next === 'u') {
      piece += String.fromCharCode(Number.parseInt(text.slice(at + 1, at + 5), 16));
      at += 4;
    } else piece += escapes[next] ?? next;
  }
  throw new FilterError(
    'syntax error, unexpected end of file, expecting QQSTRING_TEXT or QQSTRING_END',
  );
}

/** Finds the parenthesis that closes the one at `from`, skipping strings. */
function closing(text: string, from: number, level: number): number {
  let depth = 0;
  for (let at = from; at < text.length; at++) {
    if (text[at] === '(') depth += 1;
    else if (text[at] === '"') at = scanString(text, at + 1, level).end - 1;
    else if (text[at] === ')' && (depth -= 1) === 0) return at;
  }
  throw new FilterError('syntax error, unexpected end of file');
}
