/** awk's values: strings, numbers, and numeric strings, which are both. */

/** A string from input. It compares as a number if it looks like one. */
export interface InputString {
  readonly given: string;
}

export type Value = string | number | InputString | undefined;

const looksNumeric = /^\s*[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?\s*$/;

export const numberOf = (value: Value): number => {
  if (typeof value === 'number') return value;
  const text = typeof value === 'object' ? value.given : (value ?? '');
  const found = /^\s*[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?/.exec(text);
  return found === null ? 0 : Number(found[0]);
};

/** Converts a value to a string. Numbers use `%.6g`, except integers. */
export function textOf(value: Value): string {
  if (typeof value === 'object') return value.given;
  if (typeof value !== 'number') return value ?? '';
  return Number.isInteger(value) ? String(value) : formatGeneral(value, 6, false);
}

export const isTrue = (value: Value): boolean =>
  typeof value === 'object'
    ? looksNumeric.test(value.given)
      ? Number(value.given) !== 0
      : value.given !== ''
    : value !== undefined && value !== '' && value !== 0;

const isNumeric = (value: Value): boolean =>
  value === undefined ||
  typeof value === 'number' ||
  (typeof value === 'object' && looksNumeric.test(value.given));

export function compare(a: Value, b: Value): number {
  if (isNumeric(a) && isNumeric(b)) return numberOf(a) - numberOf(b);
  const [x, y] = [textOf(a), textOf(b)];
  return x < y ? -1 : x > y ? 1 : 0;
}

function formatGeneral(value: number, precision: number, keepsZeros: boolean): string {
  const digits = precision === 0 ? 1 : precision;
  if (value === 0) return '0';
  const exponent = Number(value.toExponential(digits - 1).split('e')[1]);
  const isLong = exponent < -4 || exponent >= digits;
  const text = isLong
    ? exponential(value, digits - 1)
    : value.toFixed(Math.max(0, digits - 1 - exponent));
  return keepsZeros || !text.includes('.') ? text : text.replace(/\.?0+(?=e|$)/, '');
}

const exponential = (value: number, digits: number): string =>
  value.toExponential(digits).replace(/e([-+])(\d)$/, 'e$10$2');

/** The maximum field width. */
const maxWidth = 1_000_000;

/** C's printf. */
export function format(template: string, args: readonly Value[]): string {
  let next = 0;
  return template.replaceAll(
    /%([-+ 0#]*)(\*|\d*)(?:\.(\*|\d*))?([%a-zA-Z])/g,
    (all, flags: string, wide: string, exact: string | undefined, kind: string) => {
      if (kind === '%') return '%';
      const width = Math.min(wide === '*' ? numberOf(args[next++]) : Number(wide || 0), maxWidth);
      const precision =
        exact === undefined
          ? undefined
          : exact === '*'
            ? numberOf(args[next++])
            : Number(exact || 0);
      const digits = precision === undefined || kind === 's' ? precision : Math.min(precision, 100);
      const text = convert(kind, args[next++], digits, flags);
      if (text === undefined) return all;
      if (flags.includes('-')) return text.padEnd(width);
      if (!flags.includes('0') || kind === 's' || kind === 'c') return text.padStart(width);
      const sign = /^[-+]/.exec(text)?.[0] ?? '';
      return sign + text.slice(sign.length).padStart(width - sign.length, '0');
    },
  );
}

function convert(
  kind: string,
  value: Value,
  precision: number | undefined,
  flags: string,
): string | undefined {
  const number = numberOf(value);
  const signed = (text: string) => (flags.includes('+') && number >= 0 ? `+${text}` : text);
  switch (kind) {
    case 's':
      return precision === undefined ? textOf(value) : textOf(value).slice(0, precision);
    case 'c':
      return typeof value === 'number' ? String.fromCodePoint(value) : textOf(value).slice(0, 1);
    case 'd':
    case 'i':
      return signed(String(Math.trunc(number)));
    case 'u':
      return String(Math.trunc(number));
    case 'f':
    case 'F':
      return signed(number.toFixed(precision ?? 6));
    case 'e':
      return signed(exponential(number, precision ?? 6));
    case 'g':
      return signed(formatGeneral(number, precision ?? 6, flags.includes('#')));
    case 'x':
      return Math.trunc(number).toString(16);
    case 'X':
      return Math.trunc(number).toString(16).toUpperCase();
    case 'o':
      return Math.trunc(number).toString(8);
    default:
      return undefined;
  }
}

/** The comparison operators, as tests on the result of `compare`. */
export const comparisons: Readonly<Record<string, (order: number) => boolean>> = {
  '==': (order) => order === 0,
  '!=': (order) => order !== 0,
  '<': (order) => order < 0,
  '<=': (order) => order <= 0,
  '>': (order) => order > 0,
  '>=': (order) => order >= 0,
};

export function calculate(operator: string, a: number, b: number): number {
  if (operator === '+') return a + b;
  if (operator === '-') return a - b;
  if (operator === '*') return a * b;
  if (operator === '^') return a ** b;
  if (b === 0)
    throw new SyntaxError(operator === '/' ? 'division by zero' : 'division by zero in %');
  return operator === '/' ? a / b : a % b;
}

/** The built-in arithmetic functions. */
export const mathFunctions: Readonly<Record<string, (a: number, b: number) => number>> = {
  int: Math.trunc,
  sqrt: Math.sqrt,
  exp: Math.exp,
  log: Math.log,
  sin: Math.sin,
  cos: Math.cos,
  atan2: Math.atan2,
};
