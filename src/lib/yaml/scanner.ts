/**
 * Splits YAML into tokens. A key is recognized only at its colon, so a token that could start one
 * is held back until then. Follows go-yaml v2's scannerc.go, and fails at the same character.
 */
import { scanBlockScalar } from './block-scalar.ts';
import { Cursor, isBlank, isBlankOrEnd, isBreak, isBreakOrEnd, isEnd } from './cursor.ts';
import { type Mark, scannerError } from './errors.ts';
import { scanPlainScalar, scanQuotedScalar } from './flow-scalars.ts';
import { anchorName, type Directive, directiveOf, type Tag, tagOf } from './tags.ts';

export type TokenType =
  | 'directive'
  | 'document-start'
  | 'document-end'
  | 'stream-end'
  | 'block-sequence'
  | 'block-mapping'
  | 'block-end'
  | 'entry'
  | 'key'
  | 'value'
  | 'alias'
  | 'anchor'
  | 'tag'
  | 'text'
  | '['
  | ']'
  | '{'
  | '}'
  | ',';

export interface Token {
  readonly type: TokenType;
  readonly mark: Mark;
  /** The text of a scalar, or the name of an anchor or alias. */
  readonly text?: string;
  readonly isPlain?: boolean;
  readonly tag?: Tag;
  readonly directive?: Directive;
}

/** A token that is a key if a colon follows. */
interface PossibleKey {
  readonly token: number;
  readonly mark: Mark;
  /** Whether only a key is valid at this position. */
  readonly isRequired: boolean;
}

/** The maximum distance from the start of a key to its colon. */
const maxKeyLength = 1024;

export class Scanner {
  private readonly cursor: Cursor;
  private readonly tokens: Token[] = [];
  /** How many tokens have been taken. */
  private taken = 0;
  private indent = -1;
  private readonly indents: number[] = [];
  /** One entry for each open bracket, and one for the enclosing block context. */
  private readonly keys: (PossibleKey | undefined)[] = [undefined];
  private mayBeKey = true;
  private isOver = false;

  constructor(text: string) {
    this.cursor = new Cursor(`${text}\0`);
  }

  peek(): Token {
    while (!this.isOver && this.needsMore()) this.fetch();
    return this.tokens[0] as Token;
  }

  take(): Token {
    const token = this.peek();
    this.tokens.shift();
    this.taken += 1;
    return token;
  }

  /**
   * Whether more must be scanned. The first token is held back while it could still become a key.
   */
  private needsMore(): boolean {
    if (this.tokens.length === 0) return true;
    const level = this.keys.findLastIndex((key) => key?.token === this.taken);
    return level >= 0 && this.isStillKey(level);
  }

  private get isInFlow(): boolean {
    return this.keys.length > 1;
  }

  private isStillKey(level: number): boolean {
    const key = this.keys[level];
    if (key === undefined) return false;
    const { cursor } = this;
    if (key.mark.line === cursor.line && key.mark.at + maxKeyLength >= cursor.at) return true;
    this.forgetKey(level);
    return false;
  }

  private forgetKey(level = this.keys.length - 1): void {
    if (this.keys[level]?.isRequired === true) {
      throw scannerError(this.cursor, "could not find expected ':'");
    }
    this.keys[level] = undefined;
  }

  /** Records that the next token may be a key. */
  private keepKey(): void {
    if (!this.mayBeKey) return;
    this.forgetKey();
    this.keys[this.keys.length - 1] = {
      token: this.taken + this.tokens.length,
      mark: this.cursor.mark,
      isRequired: !this.isInFlow && this.indent === this.cursor.column,
    };
  }

  /** @param before the number of the token before which to insert it. */
  private add(token: Token, before?: number): void {
    if (before === undefined) this.tokens.push(token);
    else this.tokens.splice(before - this.taken, 0, token);
  }

  /** Starts a block if the mark is indented further than the current block. */
  private open(type: 'block-sequence' | 'block-mapping', mark: Mark, before?: number): void {
    if (this.isInFlow || this.indent >= mark.column) return;
    this.indents.push(this.indent);
    this.indent = mark.column;
    this.add({ type, mark }, before);
  }

  private closeTo(column: number): void {
    if (this.isInFlow) return;
    while (this.indent > column) {
      this.add({ type: 'block-end', mark: this.cursor.mark });
      this.indent = this.indents.pop() ?? -1;
    }
  }

  private fetch(): void {
    const { cursor } = this;
    this.toNextToken();
    this.closeTo(cursor.column);
    const { mark } = cursor;
    if (isEnd(cursor.code())) return this.end();
    if (cursor.column === 0 && cursor.is('%')) {
      this.closeTo(-1);
      this.forgetKey();
      this.mayBeKey = false;
      return this.add({ type: 'directive', mark, directive: directiveOf(cursor) });
    }
    if (cursor.isAtDocumentMark()) {
      this.closeTo(-1);
      this.forgetKey();
      this.mayBeKey = false;
      this.add({ type: cursor.is('-') ? 'document-start' : 'document-end', mark });
      return cursor.skip(3);
    }
    this.fetchSign(cursor.text[cursor.at] as string, mark);
  }

  private end(): void {
    const { cursor } = this;
    if (cursor.column !== 0) {
      cursor.column = 0;
      cursor.line += 1;
    }
    this.closeTo(-1);
    this.forgetKey();
    this.add({ type: 'stream-end', mark: cursor.mark });
    this.isOver = true;
  }

  private toNextToken(): void {
    const { cursor } = this;
    for (;;) {
      if (cursor.column === 0 && cursor.is('\ufeff')) cursor.skip();
      // A tab counts as a blank only where it cannot be mistaken for indentation.
      cursor.take(this.isInFlow || !this.mayBeKey ? /[ \t]*/y : / */y);
      if (cursor.is('#')) while (!isBreakOrEnd(cursor.code())) cursor.skip();
      if (!isBreak(cursor.code())) return;
      cursor.takeBreak();
      if (!this.isInFlow) this.mayBeKey = true;
    }
  }

  private fetchSign(sign: string, mark: Mark): void {
    const { cursor } = this;
    const isAlone = isBlankOrEnd(cursor.code(1));
    if (sign === '[' || sign === '{') return this.openBracket(sign, mark);
    if (sign === ']' || sign === '}') return this.closeBracket(sign, mark);
    if (sign === ',') return this.sign(',', mark, true);
    if (sign === '-' && isAlone) return this.entry(mark);
    if (sign === '?' && (this.isInFlow || isAlone)) return this.key(mark);
    if (sign === ':' && (this.isInFlow || isAlone)) return this.value(mark);
    if ((sign === '|' || sign === '>') && !this.isInFlow) {
      this.forgetKey();
      this.mayBeKey = true;
      return this.add({ type: 'text', mark, text: scanBlockScalar(cursor, this.indent) });
    }
    const isPlain = isPlainStart(sign, cursor.code(1), this.isInFlow);
    if (!isPlain && !`*&!'"`.includes(sign)) {
      throw scannerError(cursor, 'found character that cannot start any token');
    }
    this.keepKey();
    this.mayBeKey = false;
    if (isPlain) return this.plain(mark);
    if (sign === '!') return this.add({ type: 'tag', mark, tag: tagOf(cursor) });
    if (sign === '*') return this.add({ type: 'alias', mark, text: anchorName(cursor) });
    if (sign === '&') return this.add({ type: 'anchor', mark, text: anchorName(cursor) });
    this.add({ type: 'text', mark, text: scanQuotedScalar(cursor) });
  }

  private plain(mark: Mark): void {
    const { text, endsLine } = scanPlainScalar(this.cursor, this.indent + 1, this.isInFlow);
    this.add({ type: 'text', mark, text, isPlain: true });
    if (endsLine) this.mayBeKey = true;
  }

  private sign(type: TokenType, mark: Mark, mayBeKey: boolean): void {
    this.forgetKey();
    this.mayBeKey = mayBeKey;
    this.cursor.skip();
    this.add({ type, mark });
  }

  private openBracket(type: '[' | '{', mark: Mark): void {
    this.keepKey();
    this.keys.push(undefined);
    this.sign(type, mark, true);
  }

  private closeBracket(type: ']' | '}', mark: Mark): void {
    this.forgetKey();
    if (this.isInFlow) this.keys.pop();
    this.mayBeKey = false;
    this.cursor.skip();
    this.add({ type, mark });
  }

  private entry(mark: Mark): void {
    if (!this.isInFlow) {
      if (!this.mayBeKey) {
        throw scannerError(mark, 'block sequence entries are not allowed in this context');
      }
      this.open('block-sequence', mark);
    }
    this.sign('entry', mark, true);
  }

  private key(mark: Mark): void {
    if (!this.isInFlow) {
      if (!this.mayBeKey) {
        throw scannerError(mark, 'mapping keys are not allowed in this context');
      }
      this.open('block-mapping', mark);
    }
    this.sign('key', mark, !this.isInFlow);
  }

  private value(mark: Mark): void {
    const level = this.keys.length - 1;
    const key = this.isStillKey(level) ? this.keys[level] : undefined;
    if (key === undefined) {
      if (!this.isInFlow) {
        if (!this.mayBeKey) {
          throw scannerError(mark, 'mapping values are not allowed in this context');
        }
        this.open('block-mapping', mark);
      }
      this.mayBeKey = !this.isInFlow;
    } else {
      this.add({ type: 'key', mark: key.mark }, key.token);
      this.open('block-mapping', key.mark, key.token);
      this.keys[level] = undefined;
      this.mayBeKey = false;
    }
    this.cursor.skip();
    this.add({ type: 'value', mark });
  }
}

/**
 * Whether a character can start a plain scalar. Indicators can, where they have no other meaning.
 */
function isPlainStart(sign: string, next: number, isInFlow: boolean): boolean {
  if (sign === '-') return !isBlank(next);
  if (sign === '?' || sign === ':') return !isInFlow && !isBlankOrEnd(next);
  return sign !== '\t' && !`,[]{}#&*!|>'"%@\``.includes(sign);
}
