/** A position in a text, with its line and column, that moves forward. */
import type { Mark } from './errors.ts';

const tab = 9;
const space = 32;

/** Whether this is the end of the text. YAML allows no NUL character elsewhere. */
export const isEnd = (code: number): boolean => code === 0 || Number.isNaN(code);
export const isBlank = (code: number): boolean => code === space || code === tab;
/** Whether this is a line break, including the Unicode ones of YAML 1.1. */
export const isBreak = (code: number): boolean =>
  code === 10 || code === 13 || code === 0x85 || code === 0x2028 || code === 0x2029;
export const isBreakOrEnd = (code: number): boolean => isBreak(code) || isEnd(code);
export const isBlankOrEnd = (code: number): boolean => isBlank(code) || isBreakOrEnd(code);

export class Cursor {
  readonly text: string;
  at = 0;
  line = 0;
  column = 0;

  /** @param text must end with a character of code 0. */
  constructor(text: string) {
    this.text = text;
  }

  get mark(): Mark {
    return { at: this.at, line: this.line, column: this.column };
  }

  code(ahead = 0): number {
    return this.text.charCodeAt(this.at + ahead);
  }

  is(character: string, ahead = 0): boolean {
    return this.text[this.at + ahead] === character;
  }

  skip(count = 1): void {
    this.at += count;
    this.column += count;
  }

  /**
   * Consumes and returns what the pattern matches here.
   * @param sticky must have the flag `y`.
   */
  take(sticky: RegExp): string {
    sticky.lastIndex = this.at;
    const found = sticky.exec(this.text)?.[0] ?? '';
    this.skip(found.length);
    return found;
  }

  /** Consumes one line break and returns it normalized. CRLF counts as one. */
  takeBreak(): string {
    const code = this.code();
    this.at += code === 13 && this.code(1) === 10 ? 2 : 1;
    this.line += 1;
    this.column = 0;
    return code === 0x2028 || code === 0x2029 ? String.fromCharCode(code) : '\n';
  }

  /** Whether the cursor is at a `---` or `...` that starts a line. */
  isAtDocumentMark(): boolean {
    if (this.column !== 0 || !isBlankOrEnd(this.code(3))) return false;
    const three = this.text.substr(this.at, 3);
    return three === '---' || three === '...';
  }
}
