/**
 * Arithmetic for `$((…))`, `((…))` and `let`: 64-bit integers, variables, and C's operators and
 * precedence. Follows POSIX.1-2017, 2.6.4, with bash's extensions.
 */
import { Nesting, StepBudget } from '../../kernel/limits.ts';

/** The variables that an expression reads and assigns. `index` is an array subscript. */
export interface ArithmeticVariables {
  get(name: string, index?: bigint): string | undefined;
  set(name: string, value: string, index?: bigint): void;
}

/** Evaluates an expression. Throws an Error with bash's message, without the shell's name. */
export function evaluateArithmetic(text: string, variables: ArithmeticVariables): bigint {
  const [nesting, budget] = [new Nesting(), new StepBudget(maxTokens)];
  return evaluate(text, { variables, nesting, budget }, 0);
}

/**
 * A variable may hold an expression that names other variables. bash allows deeper recursion, but
 * the JavaScript stack may not.
 */
const maxDepth = 64;

/** Variables that each name the next one twice would take exponential time. */
const maxTokens = 1_000_000;

/** The state that an expression shares with the expressions in its variables. */
interface Evaluation {
  readonly variables: ArithmeticVariables;
  readonly nesting: Nesting;
  readonly budget: StepBudget;
}

function evaluate(text: string, evaluation: Evaluation, depth: number): bigint {
  if (depth > maxDepth) throw new Error(`${text}: expression recursion level exceeded`);
  const tokens = tokenize(text);
  if (tokens.length === 0) return 0n;
  evaluation.budget.spend(tokens.length);
  const reader = new Evaluator(text, tokens, evaluation, depth);
  const value = reader.comma();
  if (!reader.isAtEnd) reader.fail('syntax error in expression');
  return value;
}

const token =
  /\s*(0[xX][\da-fA-F]+|\d+#[\w@]+|\d+|[A-Za-z_]\w*|<<=|>>=|\*\*|\+\+|--|[-+*/%&|^]=|<=|>=|==|!=|&&|\|\||<<|>>|[-+*/%()<>!~&|^?:=,[\]])/y;

function tokenize(text: string): readonly string[] {
  const tokens: string[] = [];
  token.lastIndex = 0;
  let at = 0;
  for (let found = token.exec(text); found !== null; found = token.exec(text)) {
    tokens.push(found[1] as string);
    at = token.lastIndex;
  }
  const rest = text.slice(at).trim();
  if (rest === '') return tokens;
  const what = tokens.length > 0 ? 'invalid arithmetic operator' : 'operand expected';
  throw new Error(`${text}: syntax error: ${what} (error token is "${rest}")`);
}

type Operator = (a: bigint, b: bigint) => bigint;
const fromBoolean = (value: boolean): bigint => (value ? 1n : 0n);

const binaryOperators: Readonly<Record<string, Operator>> = {
  '|': (a, b) => a | b,
  '^': (a, b) => a ^ b,
  '&': (a, b) => a & b,
  '<<': (a, b) => a << (b & 63n),
  '>>': (a, b) => a >> (b & 63n),
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '%': (a, b) => a % b,
};

/** Binary operators by precedence, lowest first. */
const precedenceLevels: readonly Readonly<Record<string, Operator>>[] = [
  only('|'),
  only('^'),
  only('&'),
  { '==': (a, b) => fromBoolean(a === b), '!=': (a, b) => fromBoolean(a !== b) },
  {
    '<': (a, b) => fromBoolean(a < b),
    '>': (a, b) => fromBoolean(a > b),
    '<=': (a, b) => fromBoolean(a <= b),
    '>=': (a, b) => fromBoolean(a >= b),
  },
  only('<<', '>>'),
  only('+', '-'),
  only('*', '/', '%'),
];

function only(...names: readonly string[]): Readonly<Record<string, Operator>> {
  return Object.fromEntries(names.map((name) => [name, binaryOperators[name] as Operator]));
}

class Evaluator {
  private at = 0;
  /** True in an operand that `&&`, `||` or `?:` skips: it assigns nothing and may divide by 0. */
  private isSkipping = false;
  private readonly text: string;
  private readonly tokens: readonly string[];
  private readonly evaluation: Evaluation;
  private readonly nesting: Nesting;
  private readonly depth: number;

  constructor(text: string, tokens: readonly string[], evaluation: Evaluation, depth: number) {
    this.text = text;
    this.tokens = tokens;
    this.evaluation = evaluation;
    this.nesting = evaluation.nesting;
    this.depth = depth;
  }

  get isAtEnd(): boolean {
    return this.at >= this.tokens.length;
  }

  fail(what: string): never {
    const rest = this.tokens.slice(this.at).join(' ');
    throw new Error(`${this.text}: ${what} (error token is "${rest}")`);
  }

  comma(): bigint {
    let value = this.assignment();
    while (this.accept(',')) value = this.assignment();
    return value;
  }

  private assignment(): bigint {
    const { at: from } = this;
    const target = this.lvalue();
    const operator = /^(<<|>>|[-+*/%&|^]?)=$/.exec(target === undefined ? '' : this.next)?.[1];
    if (target === undefined || operator === undefined) {
      this.at = from;
      return this.ternary();
    }
    this.at += 1;
    const value = this.nesting.within(() => this.assignment());
    return target.set(
      operator === '' ? value : this.apply(binaryOperators, operator, target.get(), value),
    );
  }

  private ternary(): bigint {
    const test = this.or();
    if (!this.accept('?')) return test;
    const yes = this.skipIf(test === 0n, () => this.comma());
    if (!this.accept(':')) this.fail("`:' expected for conditional expression");
    const no = this.skipIf(test !== 0n, () => this.assignment());
    return test === 0n ? no : yes;
  }

  private or(): bigint {
    let left = this.and();
    while (this.accept('||')) {
      const right = this.skipIf(left !== 0n, () => this.and());
      left = fromBoolean(left !== 0n || right !== 0n);
    }
    return left;
  }

  private and(): bigint {
    let left = this.binary(0);
    while (this.accept('&&')) {
      const right = this.skipIf(left === 0n, () => this.binary(0));
      left = fromBoolean(left !== 0n && right !== 0n);
    }
    return left;
  }

  private binary(level: number): bigint {
    const operators = precedenceLevels[level];
    if (operators === undefined) return this.power();
    let left = this.binary(level + 1);
    while (Object.hasOwn(operators, this.next)) {
      const operator = this.next;
      this.at += 1;
      left = this.apply(operators, operator, left, this.binary(level + 1));
    }
    return left;
  }

  private apply(
    operators: Readonly<Record<string, Operator>>,
    operator: string,
    left: bigint,
    right: bigint,
  ): bigint {
    if (right === 0n && /^[/%]$/.test(operator)) {
      if (this.isSkipping) return 0n;
      this.at -= 1;
      this.fail('division by 0');
    }
    return BigInt.asIntN(64, (operators[operator] as Operator)(left, right));
  }

  private power(): bigint {
    const base = this.unary();
    if (!this.accept('**')) return base;
    const exponent = this.nesting.within(() => this.power());
    if (exponent < 0n) this.fail('exponent less than 0');
    let value = 1n;
    for (let bit = exponent, square = base; bit > 0n; bit >>= 1n) {
      if (bit & 1n) value = BigInt.asIntN(64, value * square);
      square = BigInt.asIntN(64, square * square);
    }
    return value;
  }

  private unary(): bigint {
    return this.nesting.within(() => this.operand());
  }

  private operand(): bigint {
    const step = this.accept('++') ? 1n : this.accept('--') ? -1n : 0n;
    if (step !== 0n) {
      const target = this.lvalue();
      // `--5` is 5 with two signs.
      return target === undefined ? this.unary() : target.set(target.get() + step);
    }
    if (this.accept('-')) return -this.unary();
    if (this.accept('+')) return this.unary();
    if (this.accept('!')) return fromBoolean(this.unary() === 0n);
    if (this.accept('~')) return ~this.unary();
    if (this.accept('(')) {
      const value = this.comma();
      if (!this.accept(')')) this.fail("missing `)'");
      return value;
    }
    const target = this.lvalue();
    if (target !== undefined) {
      const value = target.get();
      if (this.accept('++')) target.set(value + 1n);
      else if (this.accept('--')) target.set(value - 1n);
      return value;
    }
    if (!/^\d/.test(this.next)) this.fail('syntax error: operand expected');
    this.at += 1;
    return this.number(this.tokens[this.at - 1] as string);
  }

  /** Parses a variable or an array element. Returns undefined if the next token is not a name. */
  private lvalue(): { get: () => bigint; set: (value: bigint) => bigint } | undefined {
    const name = this.next;
    if (!/^[A-Za-z_]/.test(name)) return undefined;
    this.at += 1;
    let index: bigint | undefined;
    if (this.accept('[')) {
      index = this.comma();
      if (!this.accept(']')) this.fail('bad array subscript');
    }
    const { variables } = this.evaluation;
    return {
      get: () => evaluate(variables.get(name, index) ?? '', this.evaluation, this.depth + 1),
      set: (value) => {
        if (!this.isSkipping) variables.set(name, String(BigInt.asIntN(64, value)), index);
        return value;
      },
    };
  }

  private number(digits: string): bigint {
    if (/^0x/i.test(digits)) return BigInt(digits);
    const [base, own] = digits.includes('#') ? digits.split('#') : [undefined, digits];
    const radix = base === undefined ? (/^0\d/.test(digits) ? 8 : 10) : Number(base);
    if (radix < 2 || radix > 64) this.fail('invalid arithmetic base');
    let value = 0n;
    for (const digit of own ?? '') {
      const of = digitsOf64.indexOf(radix <= 36 ? digit.toLowerCase() : digit);
      if (of < 0 || of >= radix) {
        this.at -= 1;
        this.fail('value too great for base');
      }
      value = value * BigInt(radix) + BigInt(of);
    }
    return BigInt.asIntN(64, value);
  }

  private get next(): string {
    return this.tokens[this.at] ?? '';
  }

  private accept(word: string): boolean {
    if (this.next !== word) return false;
    this.at += 1;
    return true;
  }

  private skipIf(isSkipped: boolean, read: () => bigint): bigint {
    const before = this.isSkipping;
    this.isSkipping ||= isSkipped;
    const value = this.nesting.within(read);
    this.isSkipping = before;
    return value;
  }
}

const digitsOf64 = '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ@_';
