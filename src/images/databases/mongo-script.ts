/** Parses the statements of MongoDB's shells: chains of calls, with JavaScript literals as arguments. */
import { checkNesting } from '../../kernel/limits.ts';
import { findUnpaired, isMisspelt } from '../../lib/language-subset.ts';

/** One name of a chain such as `db.items.find()`, with its arguments if it is called. */
export interface Step {
  readonly name: string;
  readonly args?: readonly Expression[];
}

export type Expression =
  | { readonly type: 'scalar'; readonly value: string | number | boolean | null }
  | { readonly type: 'array'; readonly items: readonly Expression[] }
  | { readonly type: 'object'; readonly fields: readonly (readonly [string, Expression])[] }
  | { readonly type: 'chain'; readonly steps: readonly Step[] };

export type Statement =
  | Expression
  | { readonly type: 'use' | 'show'; readonly name: string }
  | { readonly type: 'assign-db'; readonly value: Expression };

/** The text ends inside a statement. */
export class IncompleteScriptError extends Error {}

/** The text is no JavaScript. */
export class ScriptSyntaxError extends Error {}

/** The message names the feature that is not simulated. */
export class UnsupportedError extends Error {}

const blank = /(?:\s+|\/\/.*|\/\*[^]*?\*\/)*/y;
const identifier = /[\p{L}_$][\p{L}\d_$]*/uy;
const quoted = /"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'|`(?:[^`\\$]|\\.|\$(?!\{))*`/y;
/** Strings, comments and regular expressions. */
const literals =
  /"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'|`[^`]*`|\/\/.*|\/\*[^]*?\*\/|\/(?:[^/\\\n]|\\.)+\//g;
const escapes: Readonly<Record<string, string>> = {
  n: '\n',
  r: '\r',
  t: '\t',
  b: '\b',
  f: '\f',
  v: '\v',
  0: '\0',
};

export class ScriptParser {
  private readonly text: string;
  private at = 0;
  private statementStart = 0;

  constructor(text: string) {
    this.text = text;
  }

  /** The text from the start of the latest statement. */
  get rest(): string {
    return this.text.slice(this.statementStart);
  }

  /** Returns the next statement, or undefined at the end. */
  next(): Statement | undefined {
    while (this.token(/;/y));
    this.match(blank);
    this.statementStart = this.at;
    if (this.at === this.text.length) return undefined;
    const statement = this.statement();
    return this.match(/[^\S\n]*(?=[;\n]|\/[/*]|$)/y) === undefined ? this.fail() : statement;
  }

  private statement(): Statement {
    const [type, name = ''] = this.match(/(use|show)[ \t]+[\p{L}\w-]+/uy)?.split(/\s+/) ?? [];
    if (type === 'use' || type === 'show') return { type, name };
    if (this.match(/db\s*=/y)) return { type: 'assign-db', value: this.expression(0) };
    this.match(/\.(?=exit\b)/y);
    return this.expression(0);
  }

  private expression(depth: number): Expression {
    checkNesting(depth);
    const inner = (): Expression => this.expression(depth + 1);
    if (this.token(/\[/y)) return { type: 'array', items: this.list(/\]/y, inner) };
    if (this.token(/\{/y))
      return { type: 'object', fields: this.list(/\}/y, () => [this.key(), inner()] as const) };
    const text = this.string();
    if (text !== undefined) return { type: 'scalar', value: text };
    const number = this.token(/-?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?/iy);
    if (number) return { type: 'scalar', value: Number(number) };
    const word = this.token(/(true|false|null)\b/y);
    if (word) return { type: 'scalar', value: word === 'null' ? null : word === 'true' };
    this.token(/new\s/y);
    const steps: Step[] = [];
    do {
      const name = this.token(identifier) ?? this.fail();
      steps.push(this.token(/\(/y) ? { name, args: this.list(/\)/y, inner) } : { name });
    } while (this.token(/\.(?!exit\b)/y));
    return { type: 'chain', steps };
  }

  private key(): string {
    const key = this.string() ?? this.token(identifier) ?? this.token(/\d+/y) ?? this.fail();
    return this.token(/:/y) ? key : this.fail();
  }

  private string(): string | undefined {
    return this.token(quoted)
      ?.slice(1, -1)
      .replaceAll(/\\(u[\da-fA-F]{4}|x[\da-fA-F]{2}|.)/g, (_, code: string) =>
        code.length > 1
          ? String.fromCharCode(parseInt(code.slice(1), 16))
          : (escapes[code] ?? code),
      );
  }

  private list<Item>(end: RegExp, item: () => Item): Item[] {
    const items: Item[] = [];
    while (!this.token(end)) {
      items.push(item());
      if (!this.token(/,/y)) return this.token(end) ? items : this.fail();
    }
    return items;
  }

  /** Like `match`, after any spaces and comments. */
  private token(pattern: RegExp): string | undefined {
    const before = this.at;
    this.match(blank);
    const found = this.match(pattern);
    if (found === undefined) this.at = before;
    return found;
  }

  private match(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.text)?.[0];
    this.at += found?.length ?? 0;
    return found;
  }

  private fail(): never {
    this.match(blank);
    if (this.at === this.text.length) throw new IncompleteScriptError();
    // The text of a prompt may still lack its closing brackets.
    const unpaired = findUnpaired(this.rest, literals) ?? '';
    if (/['"]/.test(unpaired)) throw new ScriptSyntaxError('Unterminated string constant.');
    if (/[)\]}]/.test(unpaired)) throw new ScriptSyntaxError('Unexpected token');
    if (isMisspelt(/^\w+(?= \w+\s*(;|$))/m.exec(this.rest)?.[0] ?? '', ['show']))
      throw new ScriptSyntaxError('Missing semicolon.');
    // Two values without a comma, as in `{a: 1 b: 2}`.
    if (
      /[\d"'] +[a-z"']$/i.test(this.text.slice(Math.max(0, this.at - 20), this.at + 1)) &&
      !/^in\b|^instanceof\b/.test(this.text.slice(this.at, this.at + 11))
    )
      throw new ScriptSyntaxError(`Unexpected token, expected ","`);
    const near = this.match(/.{0,30}/y);
    throw new UnsupportedError(
      `cannot read '${near}': JavaScript other than calls with literal values`,
    );
  }
}
