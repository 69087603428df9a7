/** Sprig's functions for numbers. Integer arithmetic returns an int64. */
import { checkListLength } from '../../../kernel/limits.ts';
import { parseInteger } from '../../../lib/go-template/constants.ts';
import { formatValue } from '../../../lib/go-template/format.ts';
import { fail, fn } from '../../../lib/go-template/function.ts';
import { type FunctionTable, GoInt, type Value, typed } from '../../../lib/go-template/value.ts';
import { toFloat, toInteger } from './convert.ts';

const integers =
  (operation: (a: bigint, b: bigint) => bigint) =>
  (first: Value, rest: readonly Value[]): bigint =>
    rest.reduce<bigint>(
      (result, each) => BigInt.asIntN(64, operation(result, toInteger(each))),
      toInteger(first),
    );

const floats =
  (operation: (a: number, b: number) => number) =>
  (first: Value, rest: readonly Value[]): number =>
    rest.reduce<number>((result, each) => operation(result, toFloat(each)), toFloat(first));

/** Removes the error of binary arithmetic. Sprig calculates with decimals, so 0.1 + 0.2 is 0.3. */
const decimal = (value: number): number =>
  Number.isInteger(value) ? value : Number(value.toPrecision(15));

function divideFloats(a: number, b: number): number {
  if (b === 0) fail('decimal division by 0');
  const quotient = a / b;
  const rounded = decimal(quotient);
  return decimal(rounded * b) === a && String(rounded).length < 14
    ? rounded
    : Number(quotient.toFixed(16));
}

function divisor(value: Value): bigint {
  const integer = toInteger(value);
  return integer === 0n ? fail('runtime error: integer divide by zero') : integer;
}

/** Returns the numbers from `start` up to, but without, `stop`. */
function steps(start: number, stop: number, step: number): number[] {
  const length = step === 0 ? 0 : Math.max(Math.ceil((stop - start) / step), 0);
  return Array.from({ length: checkListLength(length) }, (_, i) => start + i * step);
}

const intList = (numbers: readonly number[]): Value[] =>
  typed(
    numbers.map((number) => new GoInt(number)),
    { name: '[]int' },
  );

/** Like the command `seq`. */
function sequence(args: readonly number[]): string {
  const [start = 1, end = 0] = args.length === 1 ? [1, args[0]] : [args[0], args.at(-1)];
  const direction = end < start ? -1 : 1;
  if (args.length === 0 || args.length > 3) return '';
  return steps(start, end + direction, args.length === 3 ? (args[1] ?? 0) : direction).join(' ');
}

function round(value: Value, places: number, [threshold = 0.5]: readonly number[]): number {
  const scale = Number(`1e${places}`);
  const scaled = toFloat(value) * scale;
  return (scaled % 1 >= threshold ? Math.ceil(scaled) : Math.floor(scaled)) / scale;
}

const largest = fn(
  'aa*',
  integers((a, b) => (b > a ? b : a)),
);

export const numberFunctions: FunctionTable = {
  int: fn('a', (value) => new GoInt(toInteger(value))),
  int64: fn('a', toInteger),
  float64: fn('a', toFloat),
  atoi: fn('s', (text) => new GoInt(/^[-+]?\d{1,19}$/.test(text) ? BigInt(text) : 0)),
  toDecimal: fn('a', (value) => parseInteger(`0o${formatValue(value)}`) ?? 0n),
  add: fn('a*', (values) => integers((a, b) => a + b)(0n, values)),
  add1: fn('a', (value) => toInteger(value) + 1n),
  sub: fn('aa', (a, b) => BigInt.asIntN(64, toInteger(a) - toInteger(b))),
  mul: fn(
    'aa*',
    integers((a, b) => a * b),
  ),
  div: fn('aa', (a, b) => toInteger(a) / divisor(b)),
  mod: fn('aa', (a, b) => toInteger(a) % divisor(b)),
  max: largest,
  biggest: largest,
  min: fn(
    'aa*',
    integers((a, b) => (b < a ? b : a)),
  ),
  addf: fn('a*', (values) => floats((a, b) => decimal(a + b))(0, values)),
  add1f: fn('a', (value) => decimal(toFloat(value) + 1)),
  subf: fn(
    'aa*',
    floats((a, b) => decimal(a - b)),
  ),
  mulf: fn(
    'aa*',
    floats((a, b) => decimal(a * b)),
  ),
  divf: fn('aa*', floats(divideFloats)),
  maxf: fn('aa*', floats(Math.max)),
  minf: fn('aa*', floats(Math.min)),
  floor: fn('a', (value) => Math.floor(toFloat(value))),
  ceil: fn('a', (value) => Math.ceil(toFloat(value))),
  round: fn('aif*', round),
  until: fn('i', (count) => intList(steps(0, count, count < 0 ? -1 : 1))),
  untilStep: fn('iii', (start, stop, step) => intList(steps(start, stop, step))),
  seq: fn('i*', sequence),
};
