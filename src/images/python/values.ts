/** Python's operators, conversions and formatting of values. */
import { checkTextLength, checkNesting, StepBudget } from '../../kernel/limits.ts';
import { UnsupportedPythonError, type PythonValue } from './syntax.ts';

/** A Python exception. The message is the last line of its traceback. */
export class PythonError extends Error {}

export const isList = (value: PythonValue): value is readonly PythonValue[] => Array.isArray(value);

/** `bool(value)`. */
export const isTrue = (value: PythonValue): boolean =>
  isList(value) ? value.length > 0 : Boolean(value);

/** `str(value)`. */
export function str(value: PythonValue): string {
  if (isList(value)) return formatList(value, new StepBudget(maxPrintedItems), 0);
  if (value === null) return 'None';
  if (typeof value === 'boolean') return value ? 'True' : 'False';
  return Number.isInteger(value) ? `${value}.0` : String(value);
}

const maxPrintedItems = 2_000_000;

function formatList(list: readonly PythonValue[], budget: StepBudget, depth: number): string {
  budget.spend(list.length);
  checkNesting(depth);
  const items = list.map((one) => (isList(one) ? formatList(one, budget, depth + 1) : repr(one)));
  return `[${items.join(', ')}]`;
}

/** `repr(value)`. */
export const repr = (value: PythonValue): string =>
  typeof value === 'string' ? `'${value}'` : str(value);

/** `int(value)`. */
export function int(value: PythonValue): bigint {
  if (value === null || isList(value)) {
    throw new PythonError(
      `TypeError: int() argument must be a string, a bytes-like object or a real number, not '${value === null ? 'NoneType' : 'list'}'`,
    );
  }
  if (typeof value === 'string' && !/^\s*[-+]?\d+\s*$/.test(value))
    throw new PythonError(`ValueError: invalid literal for int() with base 10: ${repr(value)}`);
  return BigInt(typeof value === 'number' ? Math.trunc(value) : value);
}

const isNumber = (value: PythonValue): value is bigint | number | boolean =>
  /bigint|number|boolean/.test(typeof value);

const isEqual = (a: PythonValue, b: PythonValue): boolean =>
  isNumber(a) && isNumber(b) ? Number(applyPythonOperator('-', a, b)) === 0 : repr(a) === repr(b);

/** `a operator b`; `[]` is `a[b]`. */
export function applyPythonOperator(operator: string, a: PythonValue, b: PythonValue): PythonValue {
  if (operator === '==' || operator === '!=') return isEqual(a, b) === (operator === '==');
  if (operator === 'in' && isList(b)) return b.some((one) => isEqual(a, one));
  let result: PythonValue | undefined;
  if (isNumber(a) && isNumber(b)) result = compare(operator, a, b) ?? calculate(operator, a, b);
  else if (typeof a === 'string' && typeof b === 'string')
    result = compare(operator, a, b) ?? { '+': a + b, in: b.includes(a) }[operator];
  else if (typeof a === 'string' && typeof b === 'bigint' && operator === '*')
    result = checkTextLength(a.length * Number(b)) > 0 ? a.repeat(Number(b)) : '';
  else if ((typeof a === 'string' || isList(a)) && typeof b === 'bigint' && operator === '[]') {
    result = a.at(Number(b));
    if (result === undefined)
      throw new PythonError(`IndexError: ${isList(a) ? 'list' : 'string'} index out of range`);
  }
  if (result === undefined) throw new UnsupportedPythonError(`${repr(a)} ${operator} ${repr(b)}`);
  if (typeof result === 'string') checkTextLength(result.length);
  return result;
}

const compare = <T>(operator: string, a: T, b: T): boolean | undefined =>
  ({ '<': a < b, '<=': a <= b, '>': a > b, '>=': a >= b })[operator];

function calculate(operator: string, a: PythonValue, b: PythonValue): PythonValue | undefined {
  const [x, y] = [Number(a), Number(b)];
  if (!Number.isFinite(x + y)) throw new UnsupportedPythonError('a number of this size');
  if (y === 0 && /[/%]/.test(operator))
    throw new PythonError('ZeroDivisionError: division by zero');
  if (typeof a === 'number' || typeof b === 'number' || operator === '/') {
    const floor = Math.floor(x / y);
    return { '+': x + y, '-': x - y, '*': x * y, '/': x / y, '//': floor, '%': x - floor * y }[
      operator
    ];
  }
  const [m, n] = [int(a), int(b)];
  if (!/[/%]/.test(operator)) return { '+': m + n, '-': m - n, '*': m * n }[operator];
  // The remainder has the divisor's sign.
  const rest = ((m % n) + n) % n;
  return operator === '%' ? rest : (m - rest) / n;
}
