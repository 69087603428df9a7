/** Splits a template into texts and actions. The rules are those of Go's text/template/parse/lex.go. */
import { goQuote } from '../go/text.ts';
import { TemplateError } from './errors.ts';
import { type Excerpt, type Source, locationOf } from './tree.ts';

/** The text of an `invalid` token is its error message. */
export interface Token extends Excerpt {
  readonly kind: 'close' | 'number' | 'word' | 'string' | 'character' | 'symbol' | 'invalid';
  readonly followsSpace: boolean;
}

export const keywords: ReadonlySet<string> = new Set(
  '. block break continue define else end if nil range template with'.split(' '),
);

const word = /(?![0-9]|\.[0-9])[$.\p{L}\p{Nd}_][\p{L}\p{Nd}_]*/uy;
const number =
  /(?=[-+\d]|\.\d)[-+]?(?:0x[\da-f_]*(?:\.[\da-f_]*)?(?:p[-+]?[\d_]*)?|0[ob][\d_]*|[\d_]*(?:\.[\d_]*)?(?:e[-+]?[\d_]*)?)i?/iy;

interface TokenRule {
  readonly kind: Token['kind'];
  readonly pattern: RegExp;
  /** The characters that must not follow the token, and the error if one does. */
  readonly notBefore?: readonly [RegExp, (text: string, next: string) => string];
}

/** The first rule that matches applies. */
const tokenRules: readonly TokenRule[] = [
  {
    kind: 'word',
    pattern: word,
    notBefore: [/(?!\}\})[^ \t\r\n.,|:()]/uy, (_, next) => `bad character ${describe(next)}`],
  },
  { kind: 'close', pattern: /\}\}|[ \t\r\n]-\}\}[ \t\r\n]*/y },
  { kind: 'string', pattern: /"[^"\\\n]*(?:\\[^\n][^"\\\n]*)*"|`[^`]*`/y },
  {
    kind: 'number',
    pattern: number,
    notBefore: [
      /[\p{L}\p{Nd}_]/uy,
      (text, next) => `bad number syntax: ${JSON.stringify(text + next)}`,
    ],
  },
  { kind: 'symbol', pattern: /:=|(?![:"'`])[!-~]/y },
  { kind: 'character', pattern: /'[^'\\\n]*(?:\\[^\n][^'\\\n]*)*'/y },
];

/** The errors where no rule matches, by the next character. */
const incompleteTokens: Readonly<Record<string, string>> = {
  '': 'unclosed action',
  ':': 'expected :=',
  '"': 'unterminated quoted string',
  '`': 'unterminated raw quoted string',
  "'": 'unterminated character constant',
};

const trimmingOpen = /\{\{-[ \t\r\n]/y;
const commentClose = /\*\/(?:\}\}|[ \t\r\n]-\}\}[ \t\r\n]*)/y;
const anyCharacter = /[^]/uy;

const isSpace = (char: string | undefined): boolean =>
  char === ' ' || char === '\n' || char === '\t' || char === '\r';

function describe(char: string): string {
  const code = (char.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0');
  return /[\p{C}\p{Z}]/u.test(char) ? `U+${code}` : `U+${code} '${char}'`;
}

/** Reads a source one action at a time, and reports errors at its tokens. */
export class Scanner {
  /** The offset that a lexical error gives as the start of its action. */
  actionStart = 0;
  offset = 0;
  private readonly source: Source;
  /** The tokens of the current action. The last is its `}}`, or is invalid. */
  private tokens: Token[] = [];
  private taken = 0;

  constructor(source: Source) {
    this.source = source;
  }

  /** Reads the text up to the next `{{` or the end. */
  readText(): string {
    const { text } = this.source;
    const start = this.offset;
    const open = text.indexOf('{{', start);
    let end = (this.offset = open < 0 ? text.length : open);
    if (this.match(trimmingOpen) !== '') while (end > start && isSpace(text[end - 1])) end--;
    return text.slice(start, end);
  }

  /** Reads from `{{` to `}}`. Returns false for a comment, which has no tokens. */
  readAction(): boolean {
    const { text } = this.source;
    const { offset } = this;
    this.offset += (this.match(trimmingOpen) || '{{').length;
    if (text.startsWith('/*', this.offset)) {
      this.offset = text.indexOf('*/', this.offset + 2);
      if (this.offset < 0) this.fail('unclosed comment', { offset });
      const close = this.match(commentClose);
      if (close === '') this.fail('comment ends before closing delimiter', { offset });
      this.offset += close.length;
      return false;
    }
    this.tokens = [];
    this.taken = 0;
    for (let depth = 0; ;) {
      let token = this.readToken();
      if (token.text === '(') depth++;
      if (token.text === ')') depth--;
      if (depth < 0 || (depth > 0 && token.kind === 'close')) {
        const problem = depth < 0 ? 'unexpected right paren' : 'unclosed left paren';
        token = { ...token, kind: 'invalid', text: problem };
      }
      this.tokens.push(token);
      if (token.kind === 'close' || token.kind === 'invalid') return true;
    }
  }

  /** Returns an unread token of the action, or its last token. */
  peek(ahead = 0): Token {
    return this.tokens[Math.min(this.taken + ahead, this.tokens.length - 1)] as Token;
  }

  take(): Token {
    const token = this.peek();
    this.taken++;
    return token;
  }

  /** Throws a TemplateError, by default on the line of the next token. */
  fail(message: string, { offset }: { readonly offset: number } = this.peek()): never {
    throw new TemplateError(message, { location: locationOf(this.source, offset) });
  }

  /** Throws the error for a next token that does not belong in `context`. */
  reject(context: string): never {
    const { kind, text, offset } = this.peek();
    if (kind !== 'invalid') {
      const quoted = goQuote(text.slice(0, 10)) + (text.length > 10 ? '...' : '');
      this.fail(`unexpected ${keywords.has(text) ? `<${text}>` : quoted} in ${context}`);
    }
    const start = locationOf(this.source, this.actionStart);
    if (start === locationOf(this.source, offset)) this.fail(text);
    this.fail(`${text}${text === 'unclosed action' ? '' : ' in action'} started at ${start}`);
  }

  private readToken(): Token {
    const all = this.source.text;
    const start = this.offset;
    while (isSpace(all[this.offset]) && !all.startsWith('-}}', this.offset + 1)) this.offset++;
    const { offset } = this;
    const followsSpace = offset > start;
    for (const { kind, pattern, notBefore } of tokenRules) {
      const text = this.match(pattern);
      if (text === '') continue;
      this.offset += text.length;
      const next = notBefore && this.match(notBefore[0]);
      return next
        ? { kind: 'invalid', text: notBefore[1](text, next), offset, followsSpace }
        : { kind, text: kind === 'close' ? '}}' : text, offset, followsSpace };
    }
    const char = this.match(anyCharacter);
    const text = incompleteTokens[char] ?? `unrecognized character in action: ${describe(char)}`;
    return { kind: 'invalid', text, offset, followsSpace };
  }

  /** Returns the text that a sticky pattern matches at the offset, or ''. */
  private match(pattern: RegExp): string {
    const { text } = this.source;
    pattern.lastIndex = this.offset;
    return pattern.test(text) ? text.slice(this.offset, pattern.lastIndex) : '';
  }
}
