/** A position in a YAML text, and the character classes that the syntax is written in. */
import { YamlError } from './errors.ts';

/** The line breaks that `Source` leaves in a text, for use in a character class. */
export const breaks = '\\n\\u2028\\u2029';
export const white = ` \\t${breaks}`;
/** A lookahead for white space or the end of the text. */
export const beforeWhite = `(?![^${white}])`;
export const documentMarker = `^(?:---|\\.\\.\\.)${beforeWhite}`;

/** Compiles a pattern for `Source`. `^`, `$` and `.` refer to a line. */
export const pattern = (parts: TemplateStringsArray, ...inserts: readonly string[]): RegExp =>
  new RegExp(String.raw(parts, ...inserts), 'my');

export const blanks = pattern`[ \t]*`;
const restOfLine = pattern`.*`;
const lineEnding = pattern`[ \t]*(?:#.*)?$[${breaks}]?`;

/** Creates an error. go-yaml takes line 0 for unknown, and leaves it out. */
export const yamlError = (problem: string, line = 0): YamlError =>
  new YamlError(line === 0 ? `yaml: ${problem}` : `yaml: line ${line}: ${problem}`);

/** Creates an error in the characters of a line, which is given from 0 and reported from 1. */
export const lexicalError = (problem: string, line: number): YamlError =>
  yamlError(problem, line === 0 ? 0 : line + 1);

export class Source {
  readonly text: string;
  offset = 0;
  /** The line of `offset`, from 0. */
  line = -1;
  private lineStart = 0;
  private lineEnd = -1;

  constructor(text: string) {
    this.text = text.replaceAll(/\r\n?|\x85/g, '\n');
    this.advanceTo(0);
  }

  get column(): number {
    return this.offset - this.lineStart;
  }

  /** The next character, or '' at the end of the text. */
  get char(): string {
    return this.text.charAt(this.offset);
  }

  advanceTo(offset: number): void {
    this.offset = offset;
    while (offset > this.lineEnd) {
      this.line += 1;
      this.lineStart = restOfLine.lastIndex = this.lineEnd + 1;
      restOfLine.test(this.text);
      this.lineEnd = restOfLine.lastIndex;
    }
  }

  isAt(expected: RegExp): boolean {
    expected.lastIndex = this.offset;
    return expected.test(this.text);
  }

  /** Moves past a match, and returns whether there was one. */
  skip(expected: RegExp): boolean {
    const isFound = this.isAt(expected);
    if (isFound) this.advanceTo(expected.lastIndex);
    return isFound;
  }

  /** Moves past a match, and returns it. Without one, throws `problem` if given, or returns ''. */
  read(expected: RegExp, problem?: string): string {
    const start = this.offset;
    if (!this.skip(expected) && problem !== undefined) throw this.error(problem);
    return this.text.slice(start, this.offset);
  }

  /** Moves to the next line. Only a comment may be left on this one. */
  finishLine(): void {
    this.read(lineEnding, 'did not find expected comment or line break');
  }

  error(problem: string, offset = this.offset): YamlError {
    return lexicalError(problem, this.text.slice(0, offset).split(/[\n\u2028\u2029]/).length - 1);
  }
}
