/** Creates the errors that Node's modules throw. */
import { callHost } from './engine.ts';

export type NodeError = Error & { code: string };

/** Returns an error with a code. As in Node, the stack names a code that starts with `ERR_`. */
export function nodeError(
  code: string,
  message: string,
  Type: new (message: string) => Error = Error,
): NodeError {
  const error = Object.assign(new Type(message), { code });
  if (code.startsWith('ERR_') && typeof error.stack === 'string')
    error.stack = error.stack.replace(':', ` [${code}]:`);
  return error;
}

/** Returns the error for a part of Node that Kubarium lacks, and names it in the console. */
export const notSimulated = (what: string): NodeError =>
  nodeError('ERR_NOT_SIMULATED', callHost<string>('noteMissingFeature', what));

function describeValue(value: unknown): string {
  if (value === undefined || value === null) return String(value);
  if (typeof value === 'function') return `function ${value.name}`;
  if (typeof value === 'object') return `an instance of ${value.constructor?.name ?? 'Object'}`;
  const text = typeof value === 'string' ? `'${value.slice(0, 25)}'` : (value as number).toString();
  return `type ${typeof value} (${text})`;
}

/** @param type the rest of "must be of type", such as `string`. */
export const invalidType = (name: string, type: string, value: unknown): NodeError =>
  nodeError(
    'ERR_INVALID_ARG_TYPE',
    `The "${name}" argument must be of type ${type}. Received ${describeValue(value)}`,
    TypeError,
  );

export type Callback = (...args: unknown[]) => unknown;

export function checkCallback(value: unknown, name = 'callback'): Callback {
  if (typeof value !== 'function') throw invalidType(name, 'function', value);
  return value as Callback;
}

export const abortError = (cause: unknown): NodeError =>
  Object.assign(new Error('The operation was aborted', { cause }), {
    code: 'ABORT_ERR',
    name: 'AbortError',
  });

/**
 * Returns functions that throw `notSimulated` when they are called or constructed.
 *
 * @param prefix such as `fs.`.
 * @param names separated by white space.
 */
export function missingFunctions(prefix: string, names: string): Record<string, () => never> {
  const missing = (name: string): (() => never) =>
    function () {
      throw notSimulated(prefix + name);
    };
  return Object.fromEntries(names.split(/\s+/).map((name) => [name, missing(name)]));
}
