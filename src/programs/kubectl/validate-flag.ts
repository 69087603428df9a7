/** The `--validate` flag of commands that write. */
import { cmdError } from './errors.ts';

/** The accepted values. */
const validations = new Set(['true', 'strict', 'warn', 'ignore', 'false']);

/** Throws for an invalid `--validate` value. */
export function checkValidate(validate: string): void {
  if (validations.has(validate.toLowerCase())) return;
  throw cmdError(
    `invalid - validate option ${JSON.stringify(validate)}; must be one of: strict (or true), ` +
      'warn, ignore (or false)',
  );
}

/** Converts `--validate` to the `fieldValidation` query parameter. */
export const fieldValidation = (validate: string): string =>
  ({ true: 'Strict', strict: 'Strict', warn: 'Warn', ignore: 'Ignore', false: 'Ignore' })[
    validate
  ] ?? 'Strict';
