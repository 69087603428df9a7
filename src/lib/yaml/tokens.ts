/**
 * Splits a YAML text into a linked list of tokens, on demand. A token is a piece of the text, and
 * its context follows from the token before it. An implicit key is found by looking ahead for its
 * colon. The errors, and which of several is reported, are those of go-yaml v2's scannerc.go.
 */
import { readAnchor, readDirective, readTag } from './names.ts';
import { readBlockScalar, readPlain, readQuoted } from './scalar-text.ts';
import {
  beforeWhite,
  blanks,
  breaks,
  documentMarker,
  lexicalError,
  pattern,
  Source,
  white,
} from './source.ts';

export type ScalarStyle = 'plain' | 'single' | 'double' | 'literal' | 'folded';
type Punctuation = '-' | '?' | ':' | ',' | '[' | ']' | '{' | '}' | '---' | '...';
export type TokenKind =
  | ScalarStyle
  | Punctuation
  | 'anchor'
  | 'alias'
  | 'tag'
  | 'directive'
  | 'end';

/** A block collection, with those around it. */
export interface Block {
  readonly column: number;
  readonly outer?: Block;
}
export const topLevel: Block = { column: -1 };

export interface Token {
  readonly kind: TokenKind;
  readonly rule: Rule;
  /** The offset in the text, in which CRLF counts as one character. */
  readonly start: number;
  /** The line, from 0. The end of the text is on a line of its own. */
  readonly line: number;
  readonly column: number;
  /** The number of brackets that are open before the token. */
  readonly brackets: number;
  /** Whether an entry may start here, as at the start of a line, but not after `key:`. */
  readonly isFresh: boolean;
  /** The innermost block that the token is in, of those that the parser has entered. */
  block: Block;
  /** The text of a scalar, tag or directive, or the name of an anchor or alias. */
  text: string;
  /** The offset after the token, or -1 until its text is read. */
  end: number;
  endLine: number;
  /** Whether the token is the first of an implicit key. */
  startsKey: boolean;
  /** Whether the token is the colon after an implicit key. */
  endsKey: boolean;
  next: Token | undefined;
}

interface Rule {
  readonly kind: TokenKind;
  /** A condition on the text, beyond its first character. */
  readonly when?: RegExp;
  readonly only?: 'block' | 'flow';
  /** Reads the token's text. Punctuation needs no reader. */
  readonly read?: (source: Source, token: Token) => string;
  /** Whether an implicit key may start with such a token. Any other token rules out a key. */
  readonly fitsKey?: true;
  /** Whether the position after the token is fresh. */
  readonly refreshes?: true;
  readonly endsBlocks?: true;
  /** The change in the number of open brackets. */
  readonly nesting?: 1 | -1;
  /** For a token that needs a fresh position: its name in the error. */
  readonly entries?: string;
}

const alone = pattern`.${beforeWhite}`;
const marker = pattern`${documentMarker}`;
const plain: Rule = {
  kind: 'plain',
  fitsKey: true,
  read: (source, { block, brackets }) => readPlain(source, block.column, brackets > 0),
};
const quoted = (kind: 'single' | 'double'): Rule => ({
  kind,
  fitsKey: true,
  read: (source) => readQuoted(source, kind),
});
const blockScalar = (kind: 'literal' | 'folded'): Rule => ({
  kind,
  only: 'block',
  refreshes: true,
  read: (source, { block }) => readBlockScalar(source, block.column),
});
const indicator = (kind: '-' | '?' | ':', entries: string): Rule => ({
  kind,
  when: alone,
  refreshes: true,
  entries,
});

/** The tokens that each character can start. The first that fits wins. Others start plain text. */
const rules = new Map<string, readonly Rule[]>([
  [
    '-',
    [
      indicator('-', 'block sequence entries'),
      { kind: '---', when: marker, endsBlocks: true },
      plain,
    ],
  ],
  ['?', [{ kind: '?', only: 'flow' }, indicator('?', 'mapping keys'), plain]],
  [':', [{ kind: ':', only: 'flow' }, indicator(':', 'mapping values'), plain]],
  [',', [{ kind: ',', refreshes: true }]],
  ['[', [{ kind: '[', nesting: 1, fitsKey: true, refreshes: true }]],
  ['{', [{ kind: '{', nesting: 1, fitsKey: true, refreshes: true }]],
  [']', [{ kind: ']', nesting: -1 }]],
  ['}', [{ kind: '}', nesting: -1 }]],
  ["'", [quoted('single')]],
  ['"', [quoted('double')]],
  ['|', [blockScalar('literal')]],
  ['>', [blockScalar('folded')]],
  ['&', [{ kind: 'anchor', fitsKey: true, read: readAnchor }]],
  ['*', [{ kind: 'alias', fitsKey: true, read: readAnchor }]],
  ['!', [{ kind: 'tag', fitsKey: true, read: readTag }]],
  ['%', [{ kind: 'directive', when: pattern`^`, endsBlocks: true, read: readDirective }]],
  ['.', [{ kind: '...', when: marker, endsBlocks: true }, plain]],
  ['', [{ kind: 'end', endsBlocks: true, read: () => '' }]],
  ['\t', []],
  ['@', []],
  ['`', []],
]);

function ruleAt(source: Source, context: 'block' | 'flow'): Rule {
  const candidates = rules.get(source.char);
  if (candidates === undefined) return plain;
  for (const rule of candidates)
    if ((rule.only ?? context) === context && (!rule.when || source.isAt(rule.when))) return rule;
  throw source.error('found character that cannot start any token');
}

/** The white space between two tokens. Outside brackets, a fresh position allows no tab. */
const gapInFlow = pattern`[${white}]*`;
const freshGap = pattern`[ ${breaks}]*`;
const ignored = pattern`#.*|^\ufeff`;
const gapInLine = pattern`${blanks.source}${freshGap.source}`;
const afterIndentation = pattern`(?<=^[ \t]*)`;
const maxKeyLength = 1024;

export class Tokens {
  private readonly source: Source;
  private taken: Token | undefined;
  private current: Token | undefined;

  constructor(text: string) {
    this.source = new Source(text);
  }

  /** Returns the next token. Throws the errors in it, and in the lookahead for its colon. */
  peek(): Token {
    if (this.current !== undefined) return this.current;
    const token = this.taken ? this.after(this.taken) : this.locate(topLevel, 0, true);
    this.read(token);
    token.startsKey = token.isFresh && token.rule.fitsKey === true && this.findColon(token);
    return (this.current = token);
  }

  take(): Token {
    this.taken = this.peek();
    this.current = undefined;
    return this.taken;
  }

  private after(token: Token): Token {
    if (token.next !== undefined) return token.next;
    const { refreshes = false, nesting = 0 } = token.rule;
    const isFresh =
      token.kind === 'plain'
        ? token.endLine > token.line && this.source.isAt(afterIndentation)
        : refreshes && !token.endsKey;
    return (token.next = this.locate(token.block, Math.max(token.brackets + nesting, 0), isFresh));
  }

  /** Finds the start and the kind of the next token, without reading its text. */
  private locate(lastBlock: Block, brackets: number, wasFresh: boolean): Token {
    const { source } = this;
    const lastLine = source.line;
    source.skip(brackets > 0 ? gapInFlow : wasFresh ? freshGap : gapInLine);
    while (source.skip(ignored)) source.skip(brackets > 0 ? gapInFlow : freshGap);
    const { offset: start, column } = source;
    const rule = ruleAt(source, brackets > 0 ? 'flow' : 'block');
    const line = rule.kind === 'end' && column > 0 ? source.line + 1 : source.line;
    let block = lastBlock;
    while (brackets === 0 && block.outer && (column < block.column || rule.endsBlocks))
      block = block.outer;
    const isFresh = wasFresh || (brackets === 0 && line > lastLine);
    return {
      kind: rule.kind,
      rule,
      start,
      line,
      column,
      brackets,
      isFresh,
      block,
      text: '',
      end: -1,
      endLine: line,
      startsKey: false,
      endsKey: false,
      next: undefined,
    };
  }

  private read(token: Token): void {
    if (token.end >= 0) return;
    const { source } = this;
    const { read, entries } = token.rule;
    if (entries !== undefined && token.brackets === 0 && !token.isFresh && !token.endsKey)
      throw source.error(`${entries} are not allowed in this context`);
    if (read === undefined) source.advanceTo(token.start + token.kind.length);
    else token.text = read(source, token);
    token.end = source.offset;
    token.endLine = source.line;
  }

  /** Looks for the colon of a key that starts at `first`. In a block's column, there must be one. */
  private findColon(first: Token): boolean {
    const needsColon = first.brackets === 0 && first.column === first.block.column;
    const limit = first.start + maxKeyLength;
    let last = first;
    while (last.endLine === first.line && last.end <= limit) {
      last = this.after(last);
      const isBeside = last.brackets === first.brackets;
      if (isBeside && last.kind === ':' && last.line === first.line && last.start <= limit)
        return (last.endsKey = true);
      if (last.kind === 'end' && !isBeside) return false;
      const rulesOutKey = isBeside && (last.isFresh || !last.rule.fitsKey);
      // A missing colon is reported before an error in the text that stands in its place.
      if (!(needsColon && rulesOutKey) || last.kind === '-' || last.kind === '?') this.read(last);
      if (rulesOutKey) break;
    }
    if (needsColon) throw lexicalError("could not find expected ':'", last.endLine);
    return false;
  }
}
