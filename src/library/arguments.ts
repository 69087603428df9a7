/** Checks the library's arguments, because a caller in JavaScript has no compiler to do it. */
import { inspect } from 'node:util';

export interface Rule {
  /** Completes the sentence "It must be …". */
  readonly expected: string;
  readonly accepts: (value: unknown) => boolean;
}

export const text: Rule = { expected: 'a string', accepts: (value) => typeof value === 'string' };

export const nonEmptyText: Rule = {
  expected: 'a string that is not empty',
  accepts: (value) => typeof value === 'string' && value !== '',
};

export const boolean: Rule = {
  expected: 'true or false',
  accepts: (value) => typeof value === 'boolean',
};

export const numberFrom = (least: number): Rule => ({
  expected: `a finite number from ${least}`,
  accepts: (value) => Number.isFinite(value) && Number(value) >= least,
});

export const wholeNumber = (most = Infinity): Rule => ({
  expected: `a whole number from 0${most === Infinity ? '' : ` to ${most}`}`,
  accepts: (value) => Number.isInteger(value) && Number(value) >= 0 && Number(value) <= most,
});

export const object: Rule = {
  expected: 'an object',
  accepts: (value) => typeof value === 'object' && value !== null && !Array.isArray(value),
};

export function check(name: string, value: unknown, { expected, accepts }: Rule): void {
  if (accepts(value)) return;
  const shown = inspect(value, { depth: 0, maxStringLength: 80, maxArrayLength: 5 });
  throw new TypeError(`${name} must be ${expected}, not ${shown}`);
}

export const unknownName = (what: string, name: string, available: Iterable<string>): Error =>
  new Error(`unknown ${what} "${name}"; available: ${[...available].join(', ')}`);

/** Returns a checked copy. The compiler requires one rule for each declared option. */
export function readOptions<Options extends object>(
  options: Options,
  rules: NoInfer<Record<keyof Options, Rule>>,
): Options {
  check('the options', options, object);
  for (const [name, value] of Object.entries(options)) {
    if (!Object.hasOwn(rules, name)) throw unknownName('option', name, Object.keys(rules));
    if (value !== undefined) check(name, value, rules[name as keyof Options]);
  }
  return { ...options };
}
