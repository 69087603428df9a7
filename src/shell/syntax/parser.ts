/** The shell parser: POSIX sh and the common bash extensions. Follows POSIX.1-2017, chapter 2. */
import { LimitError } from '../../kernel/limits.ts';
import { parseAssignment, isDeclarationCommand, parseArrayElement } from './assignment-words.ts';
import { scanConditionItems } from './condition-items.ts';
import { Scanner } from './scanner.ts';
import {
  type AndOr,
  type Assignment,
  type Clause,
  type Command,
  type Pipeline,
  type Redirection,
  type Script,
  ShellSyntaxError,
  type Word,
} from './syntax.ts';

/** Parses a whole script. Throws a ShellSyntaxError. */
export function parse(text: string, firstLine = 1): Script {
  const scanner = new Scanner(text, substitution, firstLine);
  const parser = new Parser(scanner);
  try {
    const script = parser.script();
    return scanner.isAtEnd ? script : parser.unexpected();
  } catch (problem) {
    const error = problem instanceof LimitError ? new ShellSyntaxError(problem.message) : problem;
    if (error instanceof ShellSyntaxError) error.line = scanner.line;
    throw error;
  }
}

const substitution = (scanner: Scanner): Script => new Parser(scanner).script();

const closers = new Set(['then', 'fi', 'elif', 'else', 'do', 'done', 'esac', '}']);

class Parser {
  private readonly scanner: Scanner;
  private readonly hereDocuments: {
    end: string;
    isIndented: boolean;
    isLiteral: boolean;
    fill: (text: Word) => void;
  }[] = [];

  constructor(scanner: Scanner) {
    this.scanner = scanner;
  }

  unexpected(): never {
    const { scanner } = this;
    if (scanner.isAtEnd) throw new ShellSyntaxError('syntax error: unexpected end of file', true);
    const token = /^(&&|\|\||;;|[;&|()<>\n]|[^\s;&|()<>]+)/.exec(scanner.text.slice(scanner.at));
    const shown = token?.[0] === '\n' ? 'newline' : (token?.[0] ?? '');
    throw new ShellSyntaxError(`syntax error near unexpected token \`${shown}'`);
  }

  script(): Script {
    const items: AndOr[] = [];
    for (;;) {
      this.skipLines();
      if (this.scanner.isAtEnd || this.scanner.peek() === ')' || this.clauseEnd() !== '') break;
      if (closers.has(this.peekWord())) break;
      items.push({ ...this.andOr(), to: this.scanner.at });
    }
    return items;
  }

  private andOr(): AndOr {
    const { at: from } = this.scanner;
    const first = this.pipeline();
    const rest: AndOr['rest'][number][] = [];
    for (;;) {
      this.scanner.skipBlanks();
      const operator = this.scanner.startsWith('&&')
        ? '&&'
        : this.scanner.startsWith('||')
          ? '||'
          : undefined;
      if (operator === undefined) break;
      this.scanner.at += 2;
      this.skipLines();
      rest.push({ operator, pipeline: this.pipeline() });
    }
    const { at: to } = this.scanner;
    const isBackground = this.separator();
    if (!isBackground) return { first, rest, isBackground };
    return { first, rest, isBackground, text: this.scanner.text.slice(from, to).trim() };
  }

  /** Consumes the separator after a list item. Returns true if it is `&`. */
  private separator(): boolean {
    const { scanner } = this;
    scanner.skipBlanks();
    const c = scanner.peek();
    if (c === '&') {
      scanner.at += 1;
      return true;
    }
    if (c === ';' && this.clauseEnd() === '') scanner.at += 1;
    else if (c === '\n') this.endLine();
    else if (c !== '' && c !== ')' && c !== ';') this.unexpected();
    else if (c === '') this.readHereDocuments();
    return false;
  }

  /** Returns the `case` clause terminator at this position, or the empty string. */
  private clauseEnd(): string {
    return [';;&', ';;', ';&'].find((end) => this.scanner.startsWith(end)) ?? '';
  }

  private pipeline(): Pipeline {
    if (this.peekWord() === 'time') {
      while (this.peekWord() === 'time') this.takeWord();
      if (this.peekWord() === '-p') this.takeWord();
      this.scanner.skipBlanks();
      const isAlone = /^[;\n]?$/.test(this.scanner.peek());
      return { ...(isAlone ? { isNegated: false, commands: [] } : this.pipeline()), isTimed: true };
    }
    let isNegated = false;
    while (this.peekWord() === '!') {
      this.takeWord();
      isNegated = !isNegated;
    }
    const commands = [this.command()];
    for (;;) {
      this.scanner.skipBlanks();
      if (this.scanner.peek() !== '|' || this.scanner.peek(1) === '|') break;
      this.scanner.at += 1;
      if (this.scanner.peek() === '&') {
        this.scanner.at += 1;
        commands.push(withStderrPiped(commands.pop() as Command));
      }
      this.skipLines();
      commands.push(this.command());
    }
    return { isNegated, commands };
  }

  private command(): Command {
    return this.scanner.nesting.within(() => this.commandOfAnyType());
  }

  private commandOfAnyType(): Command {
    const { scanner } = this;
    scanner.skipBlanks();
    const arithmetic = this.arithmetic();
    if (arithmetic !== undefined) return arithmetic;
    if (scanner.peek() === '(') {
      scanner.at += 1;
      const body = this.script();
      this.expect(')');
      return { type: 'subshell', body, redirections: this.redirections() };
    }
    switch (this.peekWord()) {
      case '{':
        return this.group();
      case 'if':
        return this.ifCommand();
      case 'while':
      case 'until':
        return this.loop();
      case 'for':
      case 'select':
        return this.forEach();
      case '[[':
        return this.condition();
      case 'case':
        return this.caseCommand();
      default:
        return this.functionOrSimple();
    }
  }

  /** Parses `((…))`. Returns undefined for two nested subshells, which start the same way. */
  private arithmetic(): Command | undefined {
    const { scanner } = this;
    const { at } = scanner;
    if (!scanner.startsWith('((')) return undefined;
    scanner.at += 2;
    const text = scanner.expression();
    if (scanner.startsWith('))')) {
      scanner.at += 2;
      return { type: 'arithmetic', text, redirections: this.redirections() };
    }
    scanner.at = at;
    return undefined;
  }

  private condition(): Command {
    this.takeWord();
    const items = scanConditionItems(this.scanner, () => this.skipLines());
    return { type: 'condition', items, redirections: this.redirections() };
  }

  private group(): Command {
    this.takeWord();
    const body = this.script();
    this.keyword('}');
    return { type: 'group', body, redirections: this.redirections() };
  }

  private ifCommand(): Command {
    const branches: { test: Script; body: Script }[] = [];
    let otherwise: Script | undefined;
    do {
      this.takeWord();
      const test = this.script();
      this.keyword('then');
      branches.push({ test, body: this.script() });
    } while (this.peekWord() === 'elif');
    if (this.peekWord() === 'else') {
      this.takeWord();
      otherwise = this.script();
    }
    this.keyword('fi');
    return { type: 'if', branches, otherwise, redirections: this.redirections() };
  }

  private loop(): Command {
    const until = this.takeWord() === 'until';
    const test = this.script();
    const body = this.doBody();
    return { type: 'loop', until, test, body, redirections: this.redirections() };
  }

  private forEach(): Command {
    const isMenu = this.takeWord() === 'select';
    this.scanner.skipBlanks();
    if (this.scanner.startsWith('((')) return this.arithmeticFor();
    const name = this.takeWord();
    if (!/^[A-Za-z_]\w*$/.test(name)) {
      throw new ShellSyntaxError(`syntax error: \`${name}': not a valid identifier`);
    }
    this.skipLines();
    let words: Word[] | undefined;
    if (this.peekWord() === 'in') {
      this.takeWord();
      words = [];
      for (let word = this.nextWord(); word !== undefined; word = this.nextWord()) words.push(word);
    }
    this.separator();
    const body = this.doBody();
    return { type: 'for', name, words, isMenu, body, redirections: this.redirections() };
  }

  /** Parses `for ((i = 0; i < 3; i++))`. */
  private arithmeticFor(): Command {
    const { scanner } = this;
    scanner.at += 2;
    const [first, test, next] = [0, 1, 2].map((number) => {
      const text = scanner.expression(true);
      if (scanner.peek() !== (number < 2 ? ';' : ')')) this.unexpected();
      scanner.at += 1;
      return text;
    }) as [Word, Word, Word];
    if (scanner.peek() !== ')') this.unexpected();
    scanner.at += 1;
    scanner.skipBlanks();
    if (scanner.peek() === ';') scanner.at += 1;
    const body = this.doBody();
    return { type: 'count', first, test, next, body, redirections: this.redirections() };
  }

  private doBody(): Script {
    this.skipLines();
    const isBraced = this.peekWord() === '{';
    this.keyword(isBraced ? '{' : 'do');
    const body = this.script();
    // An endless loop with an empty body would never yield to the simulation.
    if (body.length === 0) this.unexpected();
    this.keyword(isBraced ? '}' : 'done');
    return body;
  }

  private caseCommand(): Command {
    this.takeWord();
    const word = this.nextWord() ?? this.unexpected();
    this.skipLines();
    this.keyword('in');
    const clauses: Clause[] = [];
    for (;;) {
      this.skipLines();
      if (this.peekWord() === 'esac') break;
      if (this.scanner.peek() === '(') this.scanner.at += 1;
      const patterns = [this.nextWord() ?? this.unexpected()];
      this.scanner.skipBlanks();
      while (this.scanner.peek() === '|') {
        this.scanner.at += 1;
        patterns.push(this.nextWord() ?? this.unexpected());
        this.scanner.skipBlanks();
      }
      this.expect(')');
      const body = this.script();
      const end = this.clauseEnd();
      this.scanner.at += end.length;
      clauses.push({ patterns, body, end });
    }
    this.keyword('esac');
    return { type: 'case', word, clauses, redirections: this.redirections() };
  }

  private functionOrSimple(): Command {
    const { scanner } = this;
    const ahead = scanner.text.slice(scanner.at, scanner.at + 200);
    const found =
      /^(?:function[ \t]+)?([A-Za-z_:][\w:.-]*)[ \t]*\([ \t]*\)\s*/.exec(ahead) ??
      /^function[ \t]+([A-Za-z_][\w:.-]*)\s*/.exec(ahead);
    if (found?.[1] === undefined) return this.simple();
    const { at: from } = scanner;
    scanner.at += found[0].length;
    const body = this.command();
    return {
      type: 'function',
      name: found[1],
      body,
      text: scanner.text.slice(from, scanner.at).trim(),
    };
  }

  private simple(): Command {
    const { line } = this.scanner;
    const assignments: Assignment[] = [];
    const words: Word[] = [];
    const declared: Assignment[] = [];
    const redirections: Redirection[] = [];
    for (;;) {
      this.scanner.skipBlanks();
      const redirection = this.redirection();
      if (redirection !== undefined) {
        redirections.push(redirection);
        continue;
      }
      const word = this.scanner.word();
      if (word === undefined) break;
      const isDeclaration = isDeclarationCommand(words[0]);
      const assignment = words.length === 0 || isDeclaration ? parseAssignment(word) : undefined;
      if (assignment === undefined) words.push(word);
      else if (!isDeclaration) assignments.push(this.withElements(assignment));
      else {
        declared.push(this.withElements(assignment));
        words.push([{ type: 'text', text: assignment.name, isQuoted: false }]);
      }
    }
    if (words.length + assignments.length + redirections.length === 0) this.unexpected();
    const own = declared.length === 0 ? {} : { declared };
    return { type: 'simple', line, assignments, words, ...own, redirections };
  }

  /** Parses the elements of a compound assignment, `name=(a b c)`. */
  private withElements(assignment: Assignment): Assignment {
    const { scanner } = this;
    if (assignment.value.length > 0 || scanner.text[scanner.at] !== '(') return assignment;
    scanner.at += 1;
    const elements: { index?: Word; value: Word }[] = [];
    for (;;) {
      scanner.skipBlanks();
      while (scanner.text[scanner.at] === '\n') {
        scanner.at += 1;
        scanner.skipBlanks();
      }
      const word = scanner.word();
      if (word === undefined) break;
      const { index, value = word } = parseArrayElement(word) ?? {};
      elements.push({ value, ...(index === undefined ? {} : { index }) });
    }
    if (scanner.text[scanner.at] !== ')') this.unexpected();
    scanner.at += 1;
    return { ...assignment, elements };
  }

  private redirections(): Redirection[] {
    const all: Redirection[] = [];
    for (;;) {
      this.scanner.skipBlanks();
      const one = this.redirection();
      if (one === undefined) return all;
      all.push(one);
    }
  }

  private redirection(): Redirection | undefined {
    const { scanner } = this;
    const found = /^(\d*|\{\w+\})(<<<|<<-|<<|<&|>&|>>|>\||<>|[<>](?!\())|^()(&>>|&>)/.exec(
      scanner.text.slice(scanner.at, scanner.at + 32),
    );
    if (found === null) return undefined;
    scanner.at += found[0].length;
    const operator = found[2] ?? found[4] ?? '';
    const isInput = operator.startsWith('<');
    const fd = Number(found[1] || (isInput ? 0 : 1));
    const named = Number.isNaN(fd) ? { variable: found[1]?.slice(1, -1) ?? '' } : {};
    scanner.skipBlanks();
    if (operator === '<<' || operator === '<<-') return this.hereDocument(fd, operator === '<<-');
    const target = scanner.word() ?? this.unexpected();
    return { fd, ...named, operator: operator as Redirection['operator'], target };
  }

  private hereDocument(fd: number, isIndented: boolean): Redirection {
    const end = this.scanner.word() ?? this.unexpected();
    const redirection = { fd, operator: '<<' as const, target: [] as Word };
    this.hereDocuments.push({
      end: end.map((part) => (part.type === 'text' ? part.text : '')).join(''),
      isIndented,
      isLiteral: end.some((part) => part.type === 'text' && part.isQuoted),
      fill: (text) => {
        redirection.target = text;
      },
    });
    return redirection;
  }

  private readHereDocuments(): void {
    for (const { end, isIndented, isLiteral, fill } of this.hereDocuments.splice(0)) {
      const lines: string[] = [];
      for (;;) {
        if (this.scanner.isAtEnd) {
          throw new ShellSyntaxError(
            `here-document delimited by end-of-file (wanted \`${end}')`,
            true,
          );
        }
        const from = this.scanner.at;
        this.scanner.skipTo('\n');
        const line = this.scanner.text.slice(from, this.scanner.at);
        this.scanner.at += 1;
        const shown = isIndented ? line.replace(/^\t+/, '') : line;
        if (shown === end) break;
        lines.push(`${shown}\n`);
      }
      const text = lines.join('');
      fill(
        isLiteral
          ? [{ type: 'text', text, isQuoted: true }]
          : new Scanner(text, substitution).expandable(() => false),
      );
    }
  }

  private skipLines(): void {
    for (;;) {
      this.scanner.skipBlanks();
      if (this.scanner.peek() !== '\n') return;
      this.endLine();
    }
  }

  private endLine(): void {
    this.scanner.at += 1;
    this.readHereDocuments();
  }

  private expect(text: string): void {
    this.scanner.skipBlanks();
    if (!this.scanner.startsWith(text)) this.unexpected();
    this.scanner.at += text.length;
  }

  private keyword(word: string): void {
    this.skipLines();
    if (this.peekWord() !== word) this.unexpected();
    this.takeWord();
  }

  private nextWord(): Word | undefined {
    this.scanner.skipBlanks();
    return this.scanner.word();
  }

  /** Returns the next unquoted word without consuming it. */
  private peekWord(): string {
    this.scanner.skipBlanks();
    const found = /^[^\s;&|()<>'"\\$`]+/.exec(
      this.scanner.text.slice(this.scanner.at, this.scanner.at + 64),
    );
    return found?.[0] ?? '';
  }

  private takeWord(): string {
    const word = this.peekWord();
    this.scanner.at += word.length;
    return word;
  }
}

/** Rewrites `|&` as `2>&1 |`. */
function withStderrPiped(command: Command): Command {
  if (command.type === 'function') return command;
  const target: Word = [{ type: 'text', text: '1', isQuoted: false }];
  return { ...command, redirections: [...command.redirections, { fd: 2, operator: '>&', target }] };
}
