/** Helm's errors. A command that throws one prints `Error: MESSAGE` and exits with 1. */
import type { Coroutine } from '../../kernel/index.ts';
import { CommandError } from '../../lib/command-error.ts';
import { ParseError } from '../../lib/parse-error.ts';
import { bareMessage } from '../kubectl/errors.ts';

export class HelmError extends Error {}

/** Creates the error for something that the real Helm can do. */
export const notSimulatedError = (what: string): HelmError =>
  new HelmError(`${what} is not simulated in Kubarium`);

/** Returns the message of an error of Helm or of the API client. Rethrows any other exception. */
export function messageOf(error: unknown): string {
  if (error instanceof HelmError || error instanceof ParseError) return error.message;
  if (error instanceof CommandError) return bareMessage(error);
  throw error;
}

/** Puts a prefix before an error's message, as Go's `fmt.Errorf("prefix: %w")` does. */
export const wrapError = (prefix: string, error: unknown): HelmError =>
  new HelmError(`${prefix}: ${messageOf(error)}`);

/** Runs a coroutine, and puts a prefix before the message of its error. */
export function* prefixErrors<T>(prefix: string, work: Coroutine<T>): Coroutine<T> {
  try {
    return yield* work;
  } catch (error) {
    throw wrapError(prefix, error);
  }
}

/** Like `prefixErrors`, for work that does not wait. */
export function withErrorPrefix<T>(prefix: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw wrapError(prefix, error);
  }
}
