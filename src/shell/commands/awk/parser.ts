/** The awk parser. Follows the POSIX grammar. */
import { Nesting } from '../../../kernel/limits.ts';
import { linearRegExp } from '../../../kernel/regexp/linear.ts';
import { posixToRegExpSource } from '../../../lib/posix-regexp.ts';
import type { AwkFunction, Expression, Rule, Script, Statement } from './ast.ts';
import { AwkSyntaxError, type Token, tokenize, parseStringLiteral, keywords } from './tokens.ts';

const levels: readonly (readonly string[])[] = [
  ['||'],
  ['&&'],
  ['~', '!~'],
  ['<', '<=', '==', '!=', '>', '>='],
  [' '],
  ['+', '-'],
  ['*', '/', '%'],
];

class Parser {
  private at = 0;
  private readonly nesting = new Nesting();
  private readonly tokens: readonly Token[];
  /** In `print a > "f"`, `>` is a redirection and not a comparison. */
  private isPrinting = false;

  constructor(text: string) {
    this.tokens = tokenize(text);
  }

  private get token(): Token {
    return this.tokens[this.at] ?? { type: 'end', text: 'end of program' };
  }

  private fail(): AwkSyntaxError {
    const { type, text } = this.token;
    if (text === '|') return new AwkSyntaxError('`command | getline` is not simulated in Kubarium');
    if (type === 'end') return new AwkSyntaxError('missing } near end of file');
    return new AwkSyntaxError(`syntax error at or near ${type === 'line' ? 'end of line' : text}`);
  }

  private is(...texts: readonly string[]): boolean {
    const { type, text } = this.token;
    return (type === 'mark' || type === 'name' || type === 'call') && texts.includes(text);
  }

  private take(text: string): boolean {
    if (!this.is(text)) return false;
    this.at += 1;
    return true;
  }

  private expect(text: string): void {
    if (!this.take(text)) throw this.fail();
  }

  private name(): string {
    const { type, text } = this.token;
    if ((type !== 'name' && type !== 'call') || keywords.has(text)) throw this.fail();
    this.at += 1;
    return text;
  }

  private skipLines(): void {
    while (this.token.type === 'line' || this.is(';')) this.at += 1;
  }

  script(): Script {
    const rules: Rule[] = [];
    const functions = new Map<string, AwkFunction>();
    for (this.skipLines(); this.token.type !== 'end'; this.skipLines()) {
      if (this.take('function')) {
        const name = this.name();
        const params: string[] = [];
        this.expect('(');
        while (!this.take(')')) {
          params.push(this.name());
          this.take(',');
        }
        this.skipLines();
        functions.set(name, { params, body: this.block() });
      } else rules.push(this.rule());
    }
    return { rules, functions };
  }

  private rule(): Rule {
    if (this.is('BEGIN', 'END')) {
      const when = this.token.text as 'BEGIN' | 'END';
      this.at += 1;
      return { when, body: this.block() };
    }
    const when: Expression[] = [];
    if (!this.is('{')) {
      do when.push(this.expression());
      while (this.take(','));
    }
    return this.is('{') ? { when, body: this.block() } : { when };
  }

  private block(): Statement {
    this.expect('{');
    const body: Statement[] = [];
    for (this.skipLines(); !this.take('}'); this.skipLines()) body.push(this.statement());
    return { type: 'block', body };
  }

  /** Parses the body of `if`, `while` or `for`, which may start on the next line. */
  private inner(): Statement {
    while (this.token.type === 'line') this.at += 1;
    if (this.take(';')) return { type: 'block', body: [] };
    return this.statement();
  }

  private statement(): Statement {
    return this.nesting.within(() => this.statementOfAnyType());
  }

  private statementOfAnyType(): Statement {
    if (this.is('{')) return this.block();
    if (this.take('if')) return this.condition();
    if (this.take('while')) {
      const condition = this.bracketed();
      return { type: 'loop', condition, body: this.inner() };
    }
    if (this.take('do')) {
      const body = this.inner();
      this.skipLines();
      this.expect('while');
      return this.ended({ type: 'loop', body, condition: this.bracketed(), isDoWhile: true });
    }
    if (this.take('for')) return this.loop();
    return this.ended(this.simple());
  }

  private ended(statement: Statement): Statement {
    if (!this.is('}', ';') && !['line', 'end'].includes(this.token.type)) throw this.fail();
    return statement;
  }

  private bracketed(): Expression {
    this.expect('(');
    const condition = this.expression();
    this.expect(')');
    return condition;
  }

  private condition(): Statement {
    const condition = this.bracketed();
    const yes = this.inner();
    const { at } = this;
    this.skipLines();
    if (this.take('else')) return { type: 'if', condition, yes, no: this.inner() };
    this.at = at;
    return { type: 'if', condition, yes };
  }

  private loop(): Statement {
    this.expect('(');
    if (this.tokens[this.at + 1]?.text === 'in' && this.tokens[this.at + 3]?.text === ')') {
      const name = this.name();
      this.expect('in');
      const of = this.name();
      this.expect(')');
      return { type: 'each', name, of, body: this.inner() };
    }
    const first = this.is(';') ? undefined : this.simple();
    this.expect(';');
    const condition = this.is(';') ? undefined : this.expression();
    this.expect(';');
    const step = this.is(')') ? undefined : this.simple();
    this.expect(')');
    return {
      type: 'loop',
      body: this.inner(),
      ...(first === undefined ? {} : { first }),
      ...(condition === undefined ? {} : { condition }),
      ...(step === undefined ? {} : { step }),
    };
  }

  private simple(): Statement {
    const { text } = this.token;
    if (this.is('print', 'printf')) return this.print(text as 'print' | 'printf');
    if (this.is('next', 'exit', 'break', 'continue', 'return')) {
      this.at += 1;
      const how = text as 'next';
      const isBare = this.is('}', ';') || ['line', 'end'].includes(this.token.type);
      return isBare ? { type: 'leave', how } : { type: 'leave', how, value: this.expression() };
    }
    if (this.take('delete')) {
      const name = this.name();
      return this.take('[')
        ? { type: 'delete', name, keys: this.list(']') }
        : { type: 'delete', name };
    }
    if (this.take('system')) return { type: 'system', command: this.bracketed() };
    return { type: 'do', value: this.expression() };
  }

  private print(type: 'print' | 'printf'): Statement {
    this.at += 1;
    const items: Expression[] = [];
    this.isPrinting = true;
    const isWrapped = this.is('(') && this.isWholeList();
    if (isWrapped) {
      this.at += 1;
      this.isPrinting = false;
      items.push(...this.list(')'));
    } else if (!this.is('}', ';', '>', '>>', '|') && !['line', 'end'].includes(this.token.type)) {
      do items.push(this.expression());
      while (this.take(','));
    }
    this.isPrinting = false;
    if (!this.is('>', '>>', '|')) return { type, items };
    const operator = this.token.text;
    this.at += 1;
    return { type, items, to: { operator, path: this.operation(4) } };
  }

  /** `print (a, b)`: whether the parenthesis that opens here closes at the end of the statement. */
  private isWholeList(): boolean {
    let depth = 0;
    for (let at = this.at; at < this.tokens.length; at++) {
      const text = this.tokens[at]?.type === 'mark' ? this.tokens[at]?.text : '';
      if (text === '(') depth += 1;
      if (text === ')' && (depth -= 1) === 0) {
        const next = this.tokens[at + 1];
        return (
          next === undefined ||
          next.type === 'line' ||
          [';', '}', '>', '>>', '|'].includes(next.text)
        );
      }
    }
    return false;
  }

  private list(end: string): readonly Expression[] {
    const items: Expression[] = [];
    while (!this.take(end)) {
      items.push(this.expression());
      if (!this.is(end)) this.expect(',');
    }
    return items;
  }

  expression(): Expression {
    const left = this.choice();
    if (!this.is('=', '+=', '-=', '*=', '/=', '%=', '^=', '**=')) return left;
    const operator = this.token.text.replace('**', '^').slice(0, -1);
    this.at += 1;
    return {
      type: 'assign',
      operator,
      to: left,
      value: this.nesting.within(() => this.expression()),
    };
  }

  private choice(): Expression {
    const condition = this.operation(0);
    if (!this.take('?')) return condition;
    const yes = this.nesting.within(() => this.expression());
    this.expect(':');
    return { type: 'choice', condition, yes, no: this.nesting.within(() => this.expression()) };
  }

  private operation(level: number): Expression {
    const operators = levels[level];
    if (operators === undefined) return this.unary();
    let left = this.operation(level + 1);
    for (;;) {
      if (operators[0] === ' ') {
        if (!this.isOperand()) return left;
        left = { type: 'binary', operator: ' ', left, right: this.operation(level + 1) };
      } else if (level === 2 && this.is('in')) {
        this.at += 1;
        left = { type: 'in', keys: [left], name: this.name() };
      } else if (this.is(...operators) && !(this.isPrinting && this.is('>'))) {
        const operator = this.token.text;
        this.at += 1;
        while (this.token.type === 'line' && (operator === '&&' || operator === '||')) this.at += 1;
        left = { type: 'binary', operator, left, right: this.operation(level + 1) };
      } else return left;
    }
  }

  /** Whether the next token starts an operand to concatenate. */
  private isOperand(): boolean {
    const { type, text } = this.token;
    if (type === 'name') return !keywords.has(text);
    return (
      ['number', 'text', 'pattern', 'call'].includes(type) ||
      (this.is('$', '!', '(', '-', '+', '++', '--') && !this.is('+', '-'))
    );
  }

  private unary(): Expression {
    const { text } = this.token;
    if (this.is('!', '-', '+')) {
      this.at += 1;
      return { type: 'unary', operator: text, of: this.nesting.within(() => this.unary()) };
    }
    const base = this.postfix();
    if (!this.is('^', '**')) return base;
    this.at += 1;
    return {
      type: 'binary',
      operator: '^',
      left: base,
      right: this.nesting.within(() => this.unary()),
    };
  }

  private postfix(): Expression {
    const { text } = this.token;
    if (this.is('++', '--')) {
      this.at += 1;
      return {
        type: 'step',
        by: text === '++' ? 1 : -1,
        isAfter: false,
        of: this.nesting.within(() => this.postfix()),
      };
    }
    const of = this.term();
    if (!this.is('++', '--') || !['name', 'field', 'item'].includes(of.type)) return of;
    const by = this.token.text === '++' ? 1 : -1;
    this.at += 1;
    return { type: 'step', by, isAfter: true, of };
  }

  private term(): Expression {
    return this.nesting.within(() => this.termOfAnyType());
  }

  private termOfAnyType(): Expression {
    const { type, text } = this.token;
    this.at += 1;
    if (type === 'number') return { type, value: Number(text) };
    if (type === 'text') return { type, value: parseStringLiteral(text) };
    if (type === 'pattern') return { type, pattern: linearRegExp(posixToRegExpSource(text, true)) };
    if (type === 'mark' && text === '$') return { type: 'field', of: this.dollar() };
    if (type === 'mark' && text === '(') return this.group();
    if (text === 'system')
      throw new AwkSyntaxError('the result of system() is not simulated in Kubarium');
    if (text === 'getline') {
      const to = this.token.type === 'name' ? this.term() : undefined;
      return { type: 'getline', to, file: this.take('<') ? this.term() : undefined };
    }
    if (type === 'call') {
      this.expect('(');
      return { type, name: text, args: this.list(')') };
    }
    if (type !== 'name' || keywords.has(text)) {
      this.at -= 1;
      throw this.fail();
    }
    if (this.take('[')) return { type: 'item', name: text, keys: this.list(']') };
    return text === 'length' ? { type: 'call', name: text, args: [] } : { type, name: text };
  }

  /** Parses the operand of `$`. `$i++` increments the field; `$-1` is an error at run time. */
  private dollar(): Expression {
    if (this.is('++', '--')) return this.postfix();
    if (this.is('-')) return this.unary();
    return this.term();
  }

  private group(): Expression {
    const { isPrinting } = this;
    this.isPrinting = false;
    const items = this.list(')');
    this.isPrinting = isPrinting;
    if (items.length > 1) {
      this.expect('in');
      return { type: 'in', keys: items, name: this.name() };
    }
    const [only] = items;
    if (only === undefined) throw this.fail();
    // A value in parentheses cannot be incremented or assigned, so wrap it in an expression.
    return only.type === 'field' || only.type === 'name' || only.type === 'item'
      ? { type: 'choice', condition: { type: 'number', value: 1 }, yes: only, no: only }
      : only;
  }
}

/** Parses an awk program. Throws an AwkSyntaxError. */
export const parseAwk = (text: string): Script => new Parser(text).script();
