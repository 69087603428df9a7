import { Nesting } from '../../kernel/limits.ts';
import { type Part, type Script, ShellSyntaxError, type Word } from './syntax.ts';
import { expandEscapes } from '../builtins/printf.ts';

/** Parses the inside of `$(…)`. The parser passes it in, to avoid an import cycle. */
export type ParseSubstitution = (scanner: Scanner) => Script;

const nameStart = /[A-Za-z_]/;
const nameRest = /[A-Za-z0-9_]/;
const endsWord = new Set([' ', '\t', '\n', ';', '&', '|', '<', '>', '(', ')']);

/** Reads characters, blanks and words of a script. */
export class Scanner {
  at = 0;
  /** The depth of commands and expansions at this position. */
  readonly nesting = new Nesting();
  readonly text: string;
  private readonly parseSubstitution: ParseSubstitution;

  /** The last position whose line number was computed, so that no line is counted twice. */
  private counted: { at: number; line: number };

  constructor(text: string, parseSubstitution: ParseSubstitution, firstLine = 1) {
    this.counted = { at: 0, line: firstLine };
    this.text = text;
    this.parseSubstitution = parseSubstitution;
  }

  get line(): number {
    const { counted, text } = this;
    for (; counted.at < this.at; counted.at += 1) if (text[counted.at] === '\n') counted.line += 1;
    return counted.line;
  }

  get isAtEnd(): boolean {
    return this.at >= this.text.length;
  }

  peek(ahead = 0): string {
    return this.text[this.at + ahead] ?? '';
  }

  startsWith(text: string): boolean {
    return this.text.startsWith(text, this.at);
  }

  /** Skips spaces, continued lines and comments; not line ends. */
  skipBlanks(): void {
    for (;;) {
      if (this.peek() === ' ' || this.peek() === '\t') this.at += 1;
      else if (this.startsWith('\\\n')) this.at += 2;
      else if (this.peek() === '#') this.skipTo('\n');
      else return;
    }
  }

  skipTo(end: string): void {
    const found = this.text.indexOf(end, this.at);
    this.at = found < 0 ? this.text.length : found;
  }

  /** Scans a word. Returns undefined if none starts here. */
  word(): Word | undefined {
    const parts: Part[] = [];
    for (;;) {
      if (this.processSubstitution(parts) || this.patternList(parts)) continue;
      if (this.isAtEnd || endsWord.has(this.peek())) break;
      this.part(parts);
    }
    return parts.length === 0 ? undefined : parts;
  }

  /** Scans text in which only `$` and backquotes are special: here-documents and `$((…))`. */
  expandable(end: () => boolean, isQuoted = true): Word {
    const parts: Part[] = [];
    while (!this.isAtEnd && !end()) {
      if (this.peek() === '\\' && '$`\\'.includes(this.peek(1)) && this.peek(1) !== '') {
        push(parts, this.peek(1), true);
        this.at += 2;
      } else if (!this.dollar(parts, isQuoted)) {
        push(parts, this.peek(), isQuoted);
        this.at += 1;
      }
    }
    return parts;
  }

  private part(parts: Part[]): void {
    const c = this.peek();
    if (c === "'") return this.singleQuoted(parts);
    // `$"…"` asks for translation, which leaves the text unchanged.
    if (this.startsWith('$"')) this.at += 1;
    if (this.peek() === '"') return this.doubleQuoted(parts);
    if (c === '\\') {
      if (this.peek(1) === '') throw new ShellSyntaxError('unexpected end of file', true);
      if (this.peek(1) !== '\n') push(parts, this.peek(1), true);
      this.at += 2;
      return;
    }
    if (this.dollar(parts, false)) return;
    push(parts, c, false);
    this.at += 1;
  }

  private singleQuoted(parts: Part[]): void {
    const end = this.text.indexOf("'", this.at + 1);
    if (end < 0) throw unclosed("'");
    push(parts, this.text.slice(this.at + 1, end), true);
    this.at = end + 1;
  }

  private doubleQuoted(parts: Part[]): void {
    this.at += 1;
    // `""` is an empty word, but `"$@"` without parameters is no word at all.
    if (this.peek() === '"') push(parts, '', true);
    for (;;) {
      if (this.isAtEnd) throw unclosed('"');
      const c = this.peek();
      if (c === '"') {
        this.at += 1;
        return;
      }
      if (c === '\\' && '$`"\\\n'.includes(this.peek(1)) && this.peek(1) !== '') {
        if (this.peek(1) !== '\n') push(parts, this.peek(1), true);
        this.at += 2;
      } else if (!this.dollar(parts, true)) {
        push(parts, c, true);
        this.at += 1;
      }
    }
  }

  /** Scans an expansion that starts with `$` or a backquote. Returns false if there is none. */
  private dollar(parts: Part[], isQuoted: boolean): boolean {
    if (this.peek() === '`') return this.backquoted(parts, isQuoted);
    return this.peek() === '$' && this.nesting.within(() => this.expansion(parts, isQuoted));
  }

  private expansion(parts: Part[], isQuoted: boolean): boolean {
    if (this.startsWith('$((')) return this.arithmetic(parts, isQuoted);
    if (this.startsWith('$(')) {
      this.at += 2;
      const script = this.parseSubstitution(this);
      if (this.peek() !== ')') throw unclosed('$(');
      this.at += 1;
      parts.push({ type: 'substitution', script, isQuoted });
      return true;
    }
    if (this.startsWith('$[')) return this.oldArithmetic(parts, isQuoted);
    if (this.startsWith('${')) return this.braced(parts, isQuoted);
    if (!isQuoted && this.startsWith("$'")) return this.ansiQuoted(parts);
    const name = this.parameterName(this.at + 1);
    if (name === '') return false;
    this.at += 1 + name.length;
    parts.push({ type: 'parameter', name, isQuoted });
    return true;
  }

  /** Scans `<(…)` or `>(…)`. Returns false if neither starts here. */
  private processSubstitution(parts: Part[]): boolean {
    const isWritten = this.startsWith('>(');
    if (!isWritten && !this.startsWith('<(')) return false;
    this.at += 2;
    const script = this.parseSubstitution(this);
    if (this.peek() !== ')') throw unclosed('(');
    this.at += 1;
    parts.push({ type: 'substitution', script, isQuoted: false, isFile: true, isWritten });
    return true;
  }

  /**
   * Scans an extglob list like `@(a|b)`, whose `(` and `|` do not end the word. False if there is
   * none.
   */
  private patternList(parts: Part[]): boolean {
    if (this.peek(1) !== '(' || !/[?*+@!]/.test(this.peek())) return false;
    this.part(parts);
    let depth = 0;
    do {
      if (this.isAtEnd) throw unclosed(')');
      depth += Number(this.peek() === '(') - Number(this.peek() === ')');
      this.part(parts);
    } while (depth > 0);
    return true;
  }

  /** Scans `$[…]`, the obsolete form of arithmetic expansion. */
  private oldArithmetic(parts: Part[], isQuoted: boolean): boolean {
    this.at += 1;
    parts.push({ type: 'arithmetic', text: this.index() ?? [], isQuoted });
    return true;
  }

  private ansiQuoted(parts: Part[]): boolean {
    this.at += 2;
    let text = '';
    while (this.peek() !== "'") {
      if (this.isAtEnd) throw unclosed("'");
      const piece = this.text.slice(this.at, this.at + (this.peek() === '\\' ? 2 : 1));
      text += piece.replace(/^\\(['"?])/, '$1');
      this.at += piece.length;
    }
    this.at += 1;
    push(parts, expandEscapes(text), true);
    return true;
  }

  private arithmetic(parts: Part[], isQuoted: boolean): boolean {
    this.at += 3;
    const text = this.expression();
    if (!this.startsWith('))')) throw unclosed('$((');
    this.at += 2;
    parts.push({ type: 'arithmetic', text, isQuoted });
    return true;
  }

  /** Scans arithmetic up to its closing parenthesis, or up to `;` in `for ((…))`. */
  expression(isOneOfSeveral = false): Word {
    let depth = 0;
    return this.expandable(() => {
      if (isOneOfSeveral && depth === 0 && this.peek() === ';') return true;
      if (this.peek() === '(') depth += 1;
      if (this.peek() === ')') {
        if (depth === 0) return true;
        depth -= 1;
      }
      return false;
    });
  }

  private backquoted(parts: Part[], isQuoted: boolean): boolean {
    let end = this.at + 1;
    while (end < this.text.length && this.text[end] !== '`') end += this.text[end] === '\\' ? 2 : 1;
    if (end >= this.text.length) throw unclosed('`');
    const inside = this.text.slice(this.at + 1, end).replaceAll(/\\([`$\\])/g, '$1');
    const script = this.parseSubstitution(new Scanner(inside, this.parseSubstitution, this.line));
    this.at = end + 1;
    parts.push({ type: 'substitution', script, isQuoted });
    return true;
  }

  private braced(parts: Part[], isQuoted: boolean): boolean {
    this.at += 2;
    const isLength = this.peek() === '#' && this.peek(1) !== '}';
    if (isLength) this.at += 1;
    const isIndirect = this.peek() === '!' && /[\w#]/.test(this.peek(1));
    if (isIndirect) this.at += 1;
    const number = /^\d+/.exec(this.text.slice(this.at, this.at + 9))?.[0];
    const name = number ?? this.parameterName(this.at);
    if (name === '') throw new ShellSyntaxError('bad substitution');
    this.at += name.length;
    const index = this.index();
    const isPrefix = isIndirect && /[*@]/.test(this.peek());
    if (isPrefix) this.at += 1;
    const indirect = isPrefix ? '!*' : '!';
    const operator = isLength ? 'length' : isIndirect ? indirect : this.operator();
    if (operator === undefined && this.peek() !== '}' && !this.isAtEnd) {
      throw new ShellSyntaxError('bad substitution');
    }
    const argument =
      operator === undefined || isLength || isIndirect
        ? undefined
        : this.argument(operator, isQuoted);
    if (this.peek() !== '}') throw unclosed('${');
    this.at += 1;
    parts.push({
      type: 'parameter',
      name,
      isQuoted,
      ...(index === undefined ? {} : { index }),
      ...(operator === undefined ? {} : { operator }),
      ...(argument === undefined ? {} : { argument }),
    });
    return true;
  }

  /**
   * Scans the word after a `${…}` operator. Quotes in a pattern apply even inside double quotes.
   */
  private argument(operator: string, isQuoted: boolean): Word {
    if (operator === ':') return this.expandable(() => this.peek() === '}', isQuoted);
    const parts: Part[] = [];
    const isPlain = !isQuoted || /^[#%/^,]/.test(operator);
    while (!this.isAtEnd && this.peek() !== '}') {
      if (isPlain) this.part(parts);
      else if (this.peek() === '"') this.at += 1;
      else if (this.peek() === '\\' && '$`"\\}'.includes(this.peek(1))) {
        push(parts, this.peek(1), true);
        this.at += 2;
      } else if (!this.dollar(parts, true)) {
        push(parts, this.peek(), true);
        this.at += 1;
      }
    }
    return parts;
  }

  /** Scans an array subscript such as `[1]`. */
  index(): Word | undefined {
    if (this.peek() !== '[') return undefined;
    this.at += 1;
    const index: Part[] = [];
    for (let depth = 0; !this.isAtEnd && (depth > 0 || this.peek() !== ']'); this.part(index))
      depth += Number(this.peek() === '[') - Number(this.peek() === ']');
    if (this.peek() !== ']') throw unclosed('[');
    this.at += 1;
    return index;
  }

  private operator(): string | undefined {
    const found = /^(:[-=+?]|[-=+?:]|##?|%%?|\/[/#%]?|\^\^?|,,?|@[A-Za-z])/.exec(
      this.text.slice(this.at, this.at + 2),
    );
    if (found === null) return undefined;
    this.at += found[0].length;
    return found[0];
  }

  private parameterName(from: number): string {
    const first = this.text[from] ?? '';
    if (/[0-9@*#?$!-]/.test(first)) return first;
    if (!nameStart.test(first)) return '';
    let end = from + 1;
    while (nameRest.test(this.text[end] ?? '')) end += 1;
    return this.text.slice(from, end);
  }
}

function push(parts: Part[], text: string, isQuoted: boolean): void {
  const last = parts.at(-1);
  if (last?.type === 'text' && last.isQuoted === isQuoted) {
    parts[parts.length - 1] = { type: 'text', text: last.text + text, isQuoted };
  } else {
    parts.push({ type: 'text', text, isQuoted });
  }
}

const unclosed = (what: string) =>
  new ShellSyntaxError(`unexpected EOF while looking for matching \`${what}'`, true);
