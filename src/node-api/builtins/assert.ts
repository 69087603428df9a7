/** The module `assert`. A failed comparison prints both values, and no diff. */
import { inspect } from 'node-inspect-extracted';
import { missingFunctions } from '../errors.ts';
import { isDeepEqual } from './deep-equal.ts';

type Message = string | Error | undefined;

class AssertionError extends Error {
  constructor({ message, ...details }: { message: string }) {
    super(message);
    const stack = this.stack?.replace(':', ' [ERR_ASSERTION]:');
    Object.assign(this, { stack, code: 'ERR_ASSERTION' }, details);
  }
}
AssertionError.prototype.name = 'AssertionError';

function fail(message: Message = 'Failed', details?: object): never {
  throw message instanceof Error ? message : new AssertionError({ message, ...details });
}

function ok(actual: unknown, message: Message = 'The expression evaluated to a falsy value'): void {
  if (!actual) fail(message, { actual, expected: true, operator: '==' });
}

const comparison =
  (operator: string, claim: string, sign: string, holds: (a: never, b: never) => boolean) =>
  (actual: never, expected: never, message?: Message): void => {
    if (holds(actual, expected)) return;
    const values = [actual, expected]
      .map((value) => inspect(value, { depth: 10 }))
      .join(` ${sign} `);
    fail(message ?? `Expected values ${claim}:\n\n${values}\n`, { actual, expected, operator });
  };

function matches(error: unknown, expected: unknown): boolean {
  if (expected instanceof RegExp) return expected.test(String(error));
  if (typeof expected === 'function')
    return expected === Error || expected.prototype instanceof Error
      ? error instanceof expected
      : expected(error) === true;
  if (typeof expected !== 'object') return true;
  if (expected instanceof Error && String(expected) !== String(error)) return false;
  return Object.entries(expected ?? {}).every(([key, value]) => {
    const actual: unknown = Reflect.get(Object(error), key);
    return value instanceof RegExp ? value.test(String(actual)) : isDeepEqual(actual, value);
  });
}

function checkThrown(actual: unknown, expected: unknown, message: Message): void {
  if (!matches(actual, expected))
    fail(message ?? 'The error is not the expected one', { actual, expected });
}

const promiseOf = (work: unknown): Promise<unknown> =>
  Promise.resolve(typeof work === 'function' ? work() : work);

const methods = {
  ...missingFunctions('assert.', 'partialDeepStrictEqual CallTracker'),
  AssertionError,
  ok,
  fail,
  equal: comparison('==', 'to be loosely equal', '!=', (a, b) => a == b),
  notEqual: comparison('!=', 'not to be loosely equal', '==', (a, b) => a != b),
  strictEqual: comparison('strictEqual', 'to be strictly equal', '!==', Object.is),
  notStrictEqual: comparison(
    'notStrictEqual',
    'not to be strictly equal',
    '===',
    (a, b) => !Object.is(a, b),
  ),
  deepEqual: comparison('deepEqual', 'to be loosely deep-equal', '!=', (a, b) =>
    isDeepEqual(a, b, false),
  ),
  notDeepEqual: comparison(
    'notDeepEqual',
    'not to be loosely deep-equal',
    '==',
    (a, b) => !isDeepEqual(a, b, false),
  ),
  deepStrictEqual: comparison('deepStrictEqual', 'to be strictly deep-equal', '!==', isDeepEqual),
  notDeepStrictEqual: comparison(
    'notDeepStrictEqual',
    'not to be strictly deep-equal',
    '===',
    (a, b) => !isDeepEqual(a, b),
  ),
  match: comparison('match', 'to match', 'does not match', matches),
  doesNotMatch: comparison('doesNotMatch', 'not to match', 'matches', (a, b) => !matches(a, b)),
  ifError(value: unknown): void {
    if (value !== undefined && value !== null)
      fail(`ifError got unwanted exception: ${inspect(value)}`);
  },
  throws(work: () => void, expected?: unknown, message?: Message): void {
    try {
      work();
    } catch (error) {
      return checkThrown(error, expected, message);
    }
    fail(message ?? 'Missing expected exception.');
  },
  rejects: (work: unknown, expected?: unknown, message?: Message): Promise<void> =>
    promiseOf(work).then(
      () => fail(message ?? 'Missing expected rejection.'),
      (error) => checkThrown(error, expected, message),
    ),
  doesNotThrow: (work: () => unknown): void => void work(),
  doesNotReject: promiseOf,
};

export const strictAssert = Object.assign(ok.bind(undefined), methods, {
  equal: methods.strictEqual,
  notEqual: methods.notStrictEqual,
  deepEqual: methods.deepStrictEqual,
  notDeepEqual: methods.notDeepStrictEqual,
});

export const assert = Object.assign(ok, methods, { strict: strictAssert });
