/** The awk tokenizer. A `/` starts a regular expression where an operand is expected. */

export class AwkSyntaxError extends Error {}

export interface Token {
  readonly type: 'number' | 'text' | 'pattern' | 'name' | 'call' | 'mark' | 'line' | 'end';
  readonly text: string;
}

export const keywords = new Set(
  'BEGIN END function if else while for do in delete next exit break continue return print printf'.split(
    ' ',
  ),
);
const escapes: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  a: '\x07',
  b: '\b',
  f: '\f',
  v: '\v',
};
const tokenPatterns: readonly (readonly [Token['type'], RegExp])[] = [
  ['number', /(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?/y],
  ['text', /"(?:[^"\\\n]|\\[\s\S])*"/y],
  ['call', /[A-Za-z_]\w*(?=\()/y],
  ['name', /[A-Za-z_]\w*/y],
  ['mark', /\*\*=?|\+\+|--|&&|\|\||[-+*/%^!<>=]=|>>|!~|[-+*/%^!<>=~?:,;(){}[\]$|]/y],
];

export function tokenize(text: string): readonly Token[] {
  const tokens: Token[] = [];
  for (let at = 0; at < text.length;) {
    const rest = text.slice(at);
    const blank = /^(?:[ \t\r]|\\\n|#[^\n]*)+/.exec(rest)?.[0];
    if (blank !== undefined) at += blank.length;
    else if (rest.startsWith('\n')) {
      tokens.push({ type: 'line', text: '\n' });
      at += 1;
    } else if (rest.startsWith('/') && isOperandNext(tokens.at(-1))) {
      const found = /^\/((?:[^/\\\n[]|\\.|\[\^?\]?[^\]\n]*\])*)\//.exec(rest);
      if (found === null)
        throw new AwkSyntaxError(`regular expression compile failed (missing '/')`);
      tokens.push({ type: 'pattern', text: found[1] ?? '' });
      at += found[0].length;
    } else {
      const shape = tokenPatterns.find(([, pattern]) => {
        pattern.lastIndex = at;
        return pattern.test(text);
      });
      if (shape === undefined) throw new AwkSyntaxError(`unexpected character '${rest[0]}'`);
      const word = text.slice(at, shape[1].lastIndex);
      at = shape[1].lastIndex;
      tokens.push({
        type: shape[0] === 'call' && keywords.has(word) ? 'name' : shape[0],
        text: word,
      });
    }
  }
  return tokens;
}

/** Whether a `/` here starts a regular expression rather than a division. */
const isOperandNext = (before: Token | undefined): boolean =>
  before === undefined ||
  before.type === 'line' ||
  (before.type === 'mark' && !/^([)\]$]|\+\+|--)$/.test(before.text)) ||
  (before.type === 'name' && keywords.has(before.text));

/** Returns the value of a string literal. */
export const parseStringLiteral = (text: string): string =>
  text
    .slice(1, -1)
    .replaceAll(/\\([0-7]{1,3}|[\s\S])/g, (_, c: string) =>
      /^[0-7]/.test(c)
        ? String.fromCharCode(Number.parseInt(c, 8))
        : (escapes[c] ?? (c === '"' || c === '\\' || c === '/' ? c : `\\${c}`)),
    );
