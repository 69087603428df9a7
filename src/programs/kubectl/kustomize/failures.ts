/** Builds kustomize's error messages, to which each level of a build adds its context. */
import { CommandError } from '../../../lib/command-error.ts';
import { bareMessage, cmdError } from '../errors.ts';

/** Runs an action. If it throws a CommandError, returns the fallback's result for its message. */
export function orElse<T>(action: () => T, fallback: (message: string) => T): T {
  try {
    return action();
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    return fallback(bareMessage(error));
  }
}

export function fail(message: string): never {
  throw cmdError(message);
}

/** Runs an action, and puts a prefix before the message of its CommandError. */
export const withContext = <T>(prefix: string, action: () => T): T =>
  orElse(action, (message) => fail(`${prefix}: ${message}`));

/** Runs an action. Returns undefined if it throws a CommandError. */
export const attempt = <T>(action: () => T): T | undefined =>
  orElse<T | undefined>(action, () => undefined);

export const quote = (text: string): string => JSON.stringify(text);
