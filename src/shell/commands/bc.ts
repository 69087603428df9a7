/**
 * bc, the arbitrary-precision calculator. Follows POSIX.1-2017, bc.
 *
 * Simplified (Other commands): `bc` has no functions or loops, and works only in base ten.
 */
import { checkLimit, Nesting } from '../../kernel/limits.ts';
import type { Program } from '../../host/index.ts';
import { gapNote, type LanguageSubset } from '../../lib/language-subset.ts';
import { command, forEachInputLine, notSimulatedError, splitLines } from '../command.ts';
import { UsageError } from '../numbers.ts';
import { readScriptFile } from './script-file.ts';

const gnuBc: LanguageSubset = {
  language: 'bc',
  literals: /"[^"]*"|#.*/g,
  lacking:
    /\b(?:auto|define|else|halt|print|return)\b|\+\+|--|&&|\|\||[-+*/%^]=|\/\*|[![{§]|\b\d*[A-F][\dA-F]*\b/,
};

/** A fixed-point number: `scale` of its `digits` are after the decimal point. */
interface Decimal {
  readonly digits: bigint;
  readonly scale: number;
}

/** The maximum length of a result. Longer numbers take too long to compute. */
const maxDigits = 100_000;

const power = (scale: number): bigint => 10n ** BigInt(scale);
const rescale = ({ digits, scale }: Decimal, wanted: number): bigint =>
  wanted >= scale ? digits * power(wanted - scale) : digits / power(scale - wanted);
const fromBoolean = (is: boolean): Decimal => ({ digits: is ? 1n : 0n, scale: 0 });

function parseDecimal(text: string): Decimal {
  const [whole = '', part = ''] = text.split('.');
  return { digits: BigInt(whole + part || '0'), scale: part.length };
}

function formatDecimal({ digits, scale }: Decimal): string {
  const sign = digits < 0n ? '-' : '';
  const text = String(digits < 0n ? -digits : digits).padStart(scale, '0');
  const whole = text.slice(0, text.length - scale);
  if (digits === 0n) return '0';
  return scale === 0 ? sign + text : `${sign}${whole}.${text.slice(text.length - scale)}`;
}

class Calculator {
  private readonly variables = new Map<string, Decimal>();
  private readonly nesting = new Nesting();
  private tokens: readonly string[] = [];
  private position = 0;

  constructor(scale: number) {
    this.variables.set('scale', { digits: BigInt(scale), scale: 0 });
  }

  /** Evaluates a line and returns its output. */
  line(text: string): string {
    const plain = text.replaceAll(/\/\*.*?\*\/|#.*/g, '');
    this.tokens =
      plain.match(/\d*\.?\d+|\d+\.?|[a-z]\w*|"[^"]*"|[-+*/%^]=|\+\+|--|[<>=!]=|&&|\|\||\S/g) ?? [];
    this.position = 0;
    let out = '';
    while (this.position < this.tokens.length) {
      const first = this.tokens[this.position] ?? '';
      if (first === ';') {
        this.position += 1;
        continue;
      }
      if (first === 'quit' || first === 'halt') throw new QuitError(out);
      if (first.startsWith('"')) {
        out += first.slice(1, -1);
        this.position += 1;
        continue;
      }
      const isSilent =
        /^[a-z]/.test(first) && /^([-+*/%^]?=)$/.test(this.tokens[this.position + 1] ?? '');
      const value = this.assignment();
      if (!isSilent) out += `${formatDecimal(value)}\n`;
    }
    return out;
  }

  private get scale(): number {
    return Number(this.variables.get('scale')?.digits ?? 0n);
  }

  private take(...wanted: readonly string[]): string | undefined {
    const token = this.tokens[this.position];
    if (token === undefined || !wanted.includes(token)) return undefined;
    this.position += 1;
    return token;
  }

  private assignment(): Decimal {
    const name = this.tokens[this.position] ?? '';
    const operator = this.tokens[this.position + 1] ?? '';
    if (!/^[a-z]\w*$/.test(name) || !/^[-+*/%^]?=$/.test(operator)) return this.compared();
    this.position += 2;
    const given = this.nesting.within(() => this.assignment());
    const before = this.variables.get(name) ?? fromBoolean(false);
    const value = operator === '=' ? given : this.apply(operator.slice(0, 1), before, given);
    if (name === 'scale' && (value.digits < 0n || value.digits > 1000n))
      throw new UsageError('scale out of range');
    if (/^[io]base$/.test(name) && formatDecimal(value) !== '10')
      throw notSimulatedError(`an ${name} other than 10`);
    this.variables.set(name, value);
    return value;
  }

  private compared(): Decimal {
    const left = this.sum();
    const operator = this.take('<', '>', '<=', '>=', '==', '!=');
    if (operator === undefined) return left;
    const right = this.sum();
    const scale = Math.max(left.scale, right.scale);
    const [a, b] = [rescale(left, scale), rescale(right, scale)];
    return fromBoolean(
      { '<': a < b, '>': a > b, '<=': a <= b, '>=': a >= b, '==': a === b }[operator] ?? a !== b,
    );
  }

  private sum(): Decimal {
    let left = this.product();
    for (let operator = this.take('+', '-'); operator !== undefined; operator = this.take('+', '-'))
      left = this.apply(operator, left, this.product());
    return left;
  }

  private product(): Decimal {
    let left = this.signed();
    for (let next = this.take('*', '/', '%'); next !== undefined; next = this.take('*', '/', '%'))
      left = this.apply(next, left, this.signed());
    return left;
  }

  private signed(): Decimal {
    if (this.take('-') === undefined) return this.raised();
    const { digits, scale } = this.nesting.within(() => this.signed());
    return { digits: -digits, scale };
  }

  private raised(): Decimal {
    const base = this.primary();
    return this.take('^') === undefined
      ? base
      : this.apply(
          '^',
          base,
          this.nesting.within(() => this.signed()),
        );
  }

  private primary(): Decimal {
    const token = this.tokens[this.position] ?? '';
    this.position += 1;
    if (/^[\d.]/.test(token) && token !== '.') return parseDecimal(token);
    if (token === '(' || token === 'sqrt' || token === 'length') {
      if (token !== '(' && this.take('(') === undefined) throw new UsageError('syntax error');
      const inner = this.nesting.within(() => this.compared());
      if (this.take(')') === undefined) throw new UsageError('syntax error');
      if (token === '(') return inner;
      if (token === 'length')
        return parseDecimal(String(String(inner.digits).replace('-', '').length));
      if (inner.digits < 0n) throw new UsageError('Square root of a negative number');
      const scale = Math.max(this.scale, inner.scale);
      return { digits: root(rescale(inner, 2 * scale)), scale };
    }
    if (/^[a-z]/.test(token) && this.tokens[this.position] === '(')
      throw notSimulatedError(`${token}(...)`);
    if (/^[a-z]\w*$/.test(token)) return this.variables.get(token) ?? fromBoolean(false);
    throw new UsageError('syntax error');
  }

  private apply(operator: string, a: Decimal, b: Decimal): Decimal {
    const most = Math.max(a.scale, b.scale);
    switch (operator) {
      case '+':
        return { digits: rescale(a, most) + rescale(b, most), scale: most };
      case '-':
        return { digits: rescale(a, most) - rescale(b, most), scale: most };
      case '*': {
        const hexDigits = a.digits.toString(16).length + b.digits.toString(16).length;
        checkLimit(Math.floor(hexDigits * 1.2), 2 * maxDigits, 'digits in one number');
        const scale = Math.min(a.scale + b.scale, Math.max(this.scale, most));
        return {
          digits: rescale({ digits: a.digits * b.digits, scale: a.scale + b.scale }, scale),
          scale,
        };
      }
      case '^': {
        const times = b.digits / power(b.scale);
        if (BigInt(String(a.digits).length) * (times < 0n ? -times : times) > maxDigits)
          throw new UsageError('exponent too large in raise');
        if (times < 0n)
          return this.apply('/', fromBoolean(true), {
            digits: a.digits ** -times,
            scale: a.scale * Number(-times),
          });
        const full = { digits: a.digits ** times, scale: a.scale * Number(times) };
        const scale = Math.min(full.scale, Math.max(this.scale, a.scale));
        return { digits: rescale(full, scale), scale };
      }
      default: {
        if (b.digits === 0n) throw new UsageError('Divide by zero');
        const { scale } = this;
        const quotient = { digits: rescale(a, scale + b.scale) / b.digits, scale };
        if (operator === '/') return quotient;
        // The remainder of a division to `scale` decimal places.
        const rest = Math.max(scale + b.scale, a.scale);
        const product = { digits: quotient.digits * b.digits, scale: scale + b.scale };
        return { digits: rescale(a, rest) - rescale(product, rest), scale: rest };
      }
    }
  }
}

/** The integer square root, by Newton's method. */
function root(value: bigint): bigint {
  if (value < 2n) return value;
  let guess = 1n << BigInt(Math.ceil(value.toString(2).length / 2));
  for (;;) {
    const next = (guess + value / guess) >> 1n;
    if (next >= guess) return guess;
    guess = next;
  }
}

class QuitError extends Error {}

export const bc: Program = command(
  'bc',
  { simulated: 'l,mathlib', noEffect: 'q,quiet' },
  function* (process, words) {
    const calculator = new Calculator(words.has('l') ? 20 : 0);
    let isOver = false;
    const run = (line: string): boolean => {
      try {
        process.print(calculator.line(line));
      } catch (problem) {
        if (problem instanceof QuitError) {
          process.print(problem.message);
          isOver = true;
        } else if (problem instanceof UsageError)
          process.printError(
            problem.message === 'syntax error'
              ? `(standard_in) 1: syntax error${gapNote(gnuBc, line)}\n`
              : `Runtime error (func=(main), adr=3): ${problem.message}\n`,
          );
        else throw problem;
      }
      return !isOver;
    };
    for (const path of words.operands) {
      const text = yield* readScriptFile(process, path, () => `File ${path} is unavailable.`, 1);
      for (const line of splitLines(text)) run(line);
    }
    if (!isOver) yield* forEachInputLine(process, run);
    return 0;
  },
);
