/** A parser for the subset of Python that the scripts in Job manifests use. */
import { checkDepth } from '../../lib/depth.ts';
import { Nesting } from '../../kernel/limits.ts';

/** Thrown for a Python feature that is not supported. The message names it. */
export class UnsupportedPythonError extends Error {}

/** A `bigint` is an int, a `number` a float. */
export type PythonValue = null | boolean | bigint | number | string | readonly PythonValue[];

export type Expression =
  | { readonly type: 'value'; readonly value: PythonValue }
  /** With its dots: `os.environ`. */
  | { readonly type: 'name'; readonly name: string }
  /** A call of a function by name, or of an operator. */
  | {
      readonly type: 'call' | 'operation';
      readonly name: string;
      readonly args: readonly Expression[];
    };

export type Statement =
  | { readonly type: 'import'; readonly name: string; readonly as: string }
  | { readonly type: 'do'; readonly to?: string; readonly value: Expression }
  | {
      readonly type: 'if';
      readonly test: Expression;
      readonly body: Block;
      readonly otherwise: Block;
    }
  | { readonly type: 'while'; readonly test: Expression; readonly body: Block }
  | { readonly type: 'for'; readonly name: string; readonly of: Expression; readonly body: Block }
  | { readonly type: 'break' | 'continue' };

export type Block = readonly Statement[];

/** The binary operators, from lowest to highest precedence. */
const levels = ['or', 'and', '== != < <= > >= in', '+ -', '* / // %'].map((names) =>
  names.split(' '),
);

/** Splits text into tokens. A newline and the indentation after it form one token. */
function tokensOf(text: string): string[] {
  const all =
    `\n${text}\n`.match(
      /#.*|\n[ \t]*|f?(["'])(?:\\.|(?!\1).)*\1|[\w.]+|[-+*=!<>]=|\/\/|\*\*|\S/g,
    ) ?? [];
  return all
    .filter((token) => !token.startsWith('#'))
    .filter((token, at, tokens) => !(token.startsWith('\n') && tokens[at + 1]?.startsWith('\n')));
}

const operation = (name: string, ...args: Expression[]): Expression => ({
  type: 'operation',
  name,
  args,
});

class Parser {
  private readonly nesting = new Nesting();
  private readonly tokens: string[];

  constructor(tokens: string[]) {
    this.tokens = tokens;
  }

  private take(...wanted: string[]): string | undefined {
    return wanted.includes(this.tokens[0] ?? '') ? this.tokens.shift() : undefined;
  }

  private expect(wanted: string | RegExp): string {
    const token = this.tokens.shift() ?? '';
    if (typeof wanted === 'string' ? token === wanted : wanted.test(token)) return token;
    throw new UnsupportedPythonError(
      token.trim() === ''
        ? 'a line that ends or is indented like this'
        : `\`${token}\` in this place`,
    );
  }

  /** Parses with `read` and requires that no input remains. */
  parseAll<T>(read: (parser: Parser) => T): T {
    const found = read(this);
    this.expect('\n');
    return found;
  }

  /** Parses consecutive lines that have this indentation. */
  block(indentation: string): Block {
    const statements: Statement[] = [];
    while (this.tokens.length > 1 && this.take(indentation))
      statements.push(...this.line(indentation));
    return statements;
  }

  private body(outer: string): Block {
    this.expect(':');
    const [next = ''] = this.tokens;
    return next.startsWith('\n') && next.length > outer.length
      ? this.block(next)
      : this.line(outer);
  }

  private line(indentation: string): Block {
    return this.nesting.within(() => this.statements(indentation));
  }

  private statements(indentation: string): Block {
    if (this.take('if', 'elif')) {
      const [test, body] = [this.expression(), this.body(indentation)];
      const goesOn = /^(elif|else)$/.test(this.tokens[1] ?? '') && this.take(indentation);
      const otherwise = !goesOn
        ? []
        : this.take('else')
          ? this.body(indentation)
          : this.line(indentation);
      return [{ type: 'if', test, body, otherwise }];
    }
    if (this.take('while'))
      return [{ type: 'while', test: this.expression(), body: this.body(indentation) }];
    if (this.take('for')) {
      const name = this.expect(/^\w+$/);
      this.expect('in');
      return [{ type: 'for', name, of: this.expression(), body: this.body(indentation) }];
    }
    const statements: Statement[] = [];
    do statements.push(...this.simple());
    while (this.take(';') && !this.tokens[0]?.startsWith('\n'));
    return statements;
  }

  private simple(): Block {
    if (this.take('pass')) return [];
    for (const type of ['break', 'continue'] as const) if (this.take(type)) return [{ type }];
    const from = this.take('from') ? `${this.expect(/^\w/)}.` : '';
    if (this.take('import')) {
      const imports: Statement[] = [];
      do {
        const name = this.expect(/^\w/);
        imports.push({
          type: 'import',
          name: from + name,
          as: this.take('as') ? this.expect(/^\w/) : name,
        });
      } while (this.take(','));
      return imports;
    }
    if (!/^[-+*]?=$/.test(this.tokens[1] ?? '')) return [{ type: 'do', value: this.expression() }];
    const [to, operator, value] = [
      this.expect(/^\w+$/),
      this.expect(/=/).slice(0, -1),
      this.expression(),
    ];
    return [
      {
        type: 'do',
        to,
        value: operator === '' ? value : operation(operator, { type: 'name', name: to }, value),
      },
    ];
  }

  expression(): Expression {
    const value = this.level(0);
    if (!this.take('if')) return value;
    const test = this.level(0);
    this.expect('else');
    return operation(
      'if',
      test,
      value,
      this.nesting.within(() => this.expression()),
    );
  }

  private level(at: number): Expression {
    const operators = levels[at];
    if (operators === undefined) return this.nesting.within(() => this.factor());
    const isComparison = operators.includes('==');
    if (isComparison && this.take('not'))
      return operation(
        'not',
        this.nesting.within(() => this.level(at)),
      );
    let left = this.level(at + 1);
    for (let name = this.take(...operators); name !== undefined; name = this.take(...operators)) {
      left = operation(name, left, this.level(at + 1));
      if (isComparison) break;
    }
    return left;
  }

  private factor(): Expression {
    if (this.take('-'))
      return operation(
        '-',
        { type: 'value', value: 0n },
        this.nesting.within(() => this.factor()),
      );
    let value = this.atom();
    while (this.take('[')) value = operation('[]', value, ...this.list(']'));
    return value;
  }

  private atom(): Expression {
    if (this.take('[')) return { type: 'call', name: '[]', args: this.list(']') };
    if (this.take('(')) {
      const inner = this.expression();
      this.expect(')');
      return inner;
    }
    const name = this.expect(/^(?!(def|class|try|with|raise|lambda|assert)$)(\w|["'].)/);
    if (/^f?["']/.test(name)) return literal(name);
    if (/^\d+(\.\d*)?$/.test(name))
      return { type: 'value', value: name.includes('.') ? Number(name) : BigInt(name) };
    if (/^(True|False|None)$/.test(name))
      return { type: 'value', value: name === 'None' ? null : name === 'True' };
    return this.take('(') ? { type: 'call', name, args: this.list(')') } : { type: 'name', name };
  }

  private list(end: string): Expression[] {
    const items: Expression[] = [];
    while (!this.take(end)) {
      if (/^(flush|file)$/.test(this.tokens[0] ?? '') && this.tokens[1] === '=') {
        const [name = ''] = this.tokens.splice(0, 2);
        items.push({ type: 'operation', name: `${name}=`, args: [this.expression()] });
      } else items.push(this.expression());
      if (this.tokens[0] !== end) this.expect(',');
    }
    return items;
  }
}

function literal(token: string): Expression {
  const isFormatted = token.startsWith('f');
  const text = token
    .slice(isFormatted ? 2 : 1, -1)
    .replaceAll(/\\([nt\\'"])/g, (_, letter: string) => ({ n: '\n', t: '\t' })[letter] ?? letter);
  return (isFormatted ? text.split(/\{(.*?)\}/) : [text])
    .map((value, at): Expression =>
      at % 2 === 0
        ? { type: 'value', value }
        : {
            type: 'call',
            name: 'str',
            args: [new Parser(tokensOf(value).slice(1)).parseAll((parser) => parser.expression())],
          },
    )
    .reduce((left, right) => operation('+', left, right));
}

/** Parses a script. Throws an UnsupportedPythonError. */
export const parsePython = (text: string): Block =>
  checkDepth(new Parser(tokensOf(text)).parseAll((parser) => parser.block('\n')));
