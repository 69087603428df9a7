/** The flag `--validate` of commands that write. */
import { cmdError } from './errors.ts';

/** The ways to say `--validate`. */
const validations = new Set(['true', 'strict', 'warn', 'ignore', 'false']);

/** Refuses a `--validate` that is none. */
export function checkValidate(validate: string): void {
  if (validations.has(validate.toLowerCase())) return;
  throw cmdError(
    `invalid - validate option ${JSON.stringify(validate)}; must be one of: strict (or true), ` +
      'warn, ignore (or false)',
  );
}

/** `--validate` as the server's query parameter. */
export const fieldValidation = (validate: string): string =>
  ({ true: 'Strict', strict: 'Strict', warn: 'Warn', ignore: 'Ignore', false: 'Ignore' })[
    validate
  ] ?? 'Strict';
