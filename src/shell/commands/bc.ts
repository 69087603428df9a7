/** bc: numbers of any length. Follows POSIX.1-2017, bc. Simplified: no functions, no loops, base ten. */
import { type Program, normalizePath } from '../../host/index.ts';
import { command, forEachInputLine, splitLines } from '../command.ts';
import { UsageError } from '../numbers.ts';

/** `digits` with so many of them behind the point. */
interface Decimal {
  readonly digits: bigint;
  readonly scale: number;
}

/** Longer numbers would take for ever. */
const lettersMost = 100_000;

const power = (scale: number): bigint => 10n ** BigInt(scale);
const at = ({ digits, scale }: Decimal, wanted: number): bigint =>
  wanted >= scale ? digits * power(wanted - scale) : digits / power(scale - wanted);
const truth = (is: boolean): Decimal => ({ digits: is ? 1n : 0n, scale: 0 });

function read(text: string): Decimal {
  const [whole = '', part = ''] = text.split('.');
  return { digits: BigInt(whole + part || '0'), scale: part.length };
}

function shown({ digits, scale }: Decimal): string {
  const sign = digits < 0n ? '-' : '';
  const text = String(digits < 0n ? -digits : digits).padStart(scale, '0');
  const whole = text.slice(0, text.length - scale);
  if (digits === 0n) return '0';
  return scale === 0 ? sign + text : `${sign}${whole}.${text.slice(text.length - scale)}`;
}

class Calculator {
  private readonly variables = new Map<string, Decimal>();
  private tokens: readonly string[] = [];
  private place = 0;

  constructor(scale: number) {
    this.variables.set('scale', { digits: BigInt(scale), scale: 0 });
  }

  /** What a line prints. */
  line(text: string): string {
    const plain = text.replaceAll(/\/\*.*?\*\/|#.*/g, '');
    this.tokens =
      plain.match(/\d*\.?\d+|\d+\.?|[a-z]\w*|"[^"]*"|[-+*/%^]=|\+\+|--|[<>=!]=|&&|\|\||\S/g) ?? [];
    this.place = 0;
    let out = '';
    while (this.place < this.tokens.length) {
      const first = this.tokens[this.place] ?? '';
      if (first === ';') {
        this.place += 1;
        continue;
      }
      if (first === 'quit' || first === 'halt') throw new Quit(out);
      if (first.startsWith('"')) {
        out += first.slice(1, -1);
        this.place += 1;
        continue;
      }
      const isSilent =
        /^[a-z]/.test(first) && /^([-+*/%^]?=)$/.test(this.tokens[this.place + 1] ?? '');
      const value = this.assignment();
      if (!isSilent) out += `${shown(value)}\n`;
    }
    return out;
  }

  private get scale(): number {
    return Number(this.variables.get('scale')?.digits ?? 0n);
  }

  private take(...wanted: readonly string[]): string | undefined {
    const token = this.tokens[this.place];
    if (token === undefined || !wanted.includes(token)) return undefined;
    this.place += 1;
    return token;
  }

  private assignment(): Decimal {
    const name = this.tokens[this.place] ?? '';
    const operator = this.tokens[this.place + 1] ?? '';
    if (!/^[a-z]\w*$/.test(name) || !/^[-+*/%^]?=$/.test(operator)) return this.compared();
    this.place += 2;
    const given = this.assignment();
    const before = this.variables.get(name) ?? truth(false);
    const value = operator === '=' ? given : this.apply(operator.slice(0, 1), before, given);
    if (name === 'scale' && (value.digits < 0n || value.digits > 1000n))
      throw new UsageError('scale out of range');
    this.variables.set(name, value);
    return value;
  }

  private compared(): Decimal {
    const left = this.sum();
    const operator = this.take('<', '>', '<=', '>=', '==', '!=');
    if (operator === undefined) return left;
    const right = this.sum();
    const scale = Math.max(left.scale, right.scale);
    const [a, b] = [at(left, scale), at(right, scale)];
    return truth(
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
    const { digits, scale } = this.signed();
    return { digits: -digits, scale };
  }

  private raised(): Decimal {
    const base = this.primary();
    return this.take('^') === undefined ? base : this.apply('^', base, this.signed());
  }

  private primary(): Decimal {
    const token = this.tokens[this.place] ?? '';
    this.place += 1;
    if (/^[\d.]/.test(token) && token !== '.') return read(token);
    if (token === '(' || token === 'sqrt' || token === 'length') {
      if (token !== '(' && this.take('(') === undefined) throw new UsageError('syntax error');
      const inner = this.compared();
      if (this.take(')') === undefined) throw new UsageError('syntax error');
      if (token === '(') return inner;
      if (token === 'length') return read(String(String(inner.digits).replace('-', '').length));
      if (inner.digits < 0n) throw new UsageError('Square root of a negative number');
      const scale = Math.max(this.scale, inner.scale);
      return { digits: root(at(inner, 2 * scale)), scale };
    }
    if (/^[a-z]\w*$/.test(token)) return this.variables.get(token) ?? truth(false);
    throw new UsageError('syntax error');
  }

  private apply(operator: string, a: Decimal, b: Decimal): Decimal {
    const most = Math.max(a.scale, b.scale);
    switch (operator) {
      case '+':
        return { digits: at(a, most) + at(b, most), scale: most };
      case '-':
        return { digits: at(a, most) - at(b, most), scale: most };
      case '*': {
        const scale = Math.min(a.scale + b.scale, Math.max(this.scale, most));
        return {
          digits: at({ digits: a.digits * b.digits, scale: a.scale + b.scale }, scale),
          scale,
        };
      }
      case '^': {
        const times = b.digits / power(b.scale);
        if (BigInt(String(a.digits).length) * (times < 0n ? -times : times) > lettersMost)
          throw new UsageError('exponent too large in raise');
        if (times < 0n)
          return this.apply('/', truth(true), {
            digits: a.digits ** -times,
            scale: a.scale * Number(-times),
          });
        const full = { digits: a.digits ** times, scale: a.scale * Number(times) };
        const scale = Math.min(full.scale, Math.max(this.scale, a.scale));
        return { digits: at(full, scale), scale };
      }
      default: {
        if (b.digits === 0n) throw new UsageError('Divide by zero');
        const { scale } = this;
        const quotient = { digits: at(a, scale + b.scale) / b.digits, scale };
        if (operator === '/') return quotient;
        // What is left of a division to as many digits as `scale` says.
        const rest = Math.max(scale + b.scale, a.scale);
        const product = { digits: quotient.digits * b.digits, scale: scale + b.scale };
        return { digits: at(a, rest) - at(product, rest), scale: rest };
      }
    }
  }
}

/** The whole part of a square root, by Newton. */
function root(value: bigint): bigint {
  if (value < 2n) return value;
  let guess = 1n << BigInt(Math.ceil(value.toString(2).length / 2));
  for (;;) {
    const next = (guess + value / guess) >> 1n;
    if (next >= guess) return guess;
    guess = next;
  }
}

class Quit extends Error {}

export const bc: Program = command('bc', { long: { mathlib: 'l' } }, function* (process, words) {
  const calculator = new Calculator(words.has('l') ? 20 : 0);
  let isOver = false;
  const run = (line: string): boolean => {
    try {
      process.print(calculator.line(line));
    } catch (problem) {
      if (problem instanceof Quit) {
        process.print(problem.message);
        isOver = true;
      } else if (problem instanceof UsageError)
        process.printError(
          problem.message === 'syntax error'
            ? '(standard_in) 1: syntax error\n'
            : `Runtime error (func=(main), adr=3): ${problem.message}\n`,
        );
      else throw problem;
    }
    return !isOver;
  };
  for (const path of words.operands)
    for (const line of splitLines(process.files.read(normalizePath(path, process.cwd)) ?? ''))
      run(line);
  if (!isOver) yield* forEachInputLine(process, run);
  return 0;
});
