/** The module `util`. */
import {
  format,
  formatWithOptions,
  inspect,
  stripVTControlCharacters,
} from 'node-inspect-extracted';
import { type Callback, checkCallback, missingFunctions } from '../errors.ts';
import { promiseResult, promiseState } from '../engine.ts';
import { nextTick } from '../event-loop.ts';
import { isDeepEqual } from './deep-equal.ts';

const promisified = Symbol.for('nodejs.util.promisify.custom');

// The package cannot look into a promise, and learners often print one after forgetting `await`.
// oxlint-disable-next-line no-extend-native
Object.defineProperty(Promise.prototype, Symbol.for('nodejs.util.inspect.custom'), {
  value(this: unknown, depth: number): string {
    const state = promiseState(this);
    if (depth < 0) return '[Promise]';
    const result = state > 0 ? inspect(promiseResult(this), { depth: depth - 1 }) : '<pending>';
    return `Promise { ${state === 2 ? '<rejected> ' : ''}${result} }`;
  },
});

function promisify(original: Callback): unknown {
  return (
    Reflect.get(checkCallback(original, 'original'), promisified) ??
    function (this: unknown, ...args: unknown[]): Promise<unknown> {
      return new Promise((resolve, reject) => {
        original.call(this, ...args, (error: unknown, value: unknown) =>
          error ? reject(error) : resolve(value),
        );
      });
    }
  );
}

const callbackify = (original: (...args: unknown[]) => Promise<unknown>): Callback =>
  function (this: unknown, ...args) {
    const callback = checkCallback(args.pop());
    original.apply(this, args).then(
      (value) => nextTick(callback, null, value),
      (error) => nextTick(callback, error),
    );
  };

function deprecate(original: Callback, message: string): Callback {
  let hasWarned = false;
  return function (this: unknown, ...args) {
    if (!hasWarned) process.emitWarning(message, 'DeprecationWarning');
    hasWarned = true;
    return original.apply(this, args);
  };
}

/** Returns the variables of a `.env` file. */
export function parseEnv(text: string): Record<string, string> {
  const lines = text.matchAll(/^\s*(?:export )?([\w.-]+) *= *(?:(['"`])([^]*?)\2|([^#\n]*))/gm);
  return Object.fromEntries(
    [...lines].map(([, name = '', quote, quoted = '', plain]) => [
      name,
      plain?.trim() ?? (quote === '"' ? quoted.replaceAll('\\n', '\n') : quoted),
    ]),
  );
}

const tags =
  'ArrayBuffer AsyncFunction DataView Date GeneratorFunction Map Promise RegExp Set Uint8Array WeakMap WeakSet';
const hasTag =
  (tag: string) =>
  (value: unknown): boolean =>
    Object.prototype.toString.call(value) === `[object ${tag}]`;

export const util = {
  ...missingFunctions(
    'util.',
    'MIMEType aborted diff getCallSites getSystemErrorMap getSystemErrorName parseArgs styleText',
  ),
  TextDecoder,
  TextEncoder,
  callbackify,
  deprecate,
  format,
  formatWithOptions,
  inspect,
  parseEnv,
  stripVTControlCharacters,
  promisify: Object.assign(promisify, { custom: promisified }),
  isArray: Array.isArray,
  isDeepStrictEqual: (a: unknown, b: unknown): boolean => isDeepEqual(a, b),
  /** Prints nothing. The command says that NODE_DEBUG is not simulated. */
  debuglog: () => (): void => undefined,
  inherits(child: { prototype: object }, parent: { prototype: object }): void {
    Reflect.set(child, 'super_', parent);
    Object.setPrototypeOf(child.prototype, parent.prototype);
  },
  types: {
    ...Object.fromEntries(tags.split(' ').map((tag) => [`is${tag}`, hasTag(tag)])),
    isNativeError: hasTag('Error'),
    isTypedArray: (value: unknown): boolean =>
      ArrayBuffer.isView(value) && !(value instanceof DataView),
  },
};
