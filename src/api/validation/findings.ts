/** Lets a validator list its rules as rows of `isViolated && error`. */
import type { FieldError } from '../field.ts';

/** Errors in nested lists. A rule that is satisfied leaves false or undefined. */
export type Findings = FieldError | false | undefined | readonly Findings[];

/** Appends the errors among the findings to `errors`, in order, and returns that list. */
export function collectErrors(findings: Findings, errors: FieldError[] = []): FieldError[] {
  if (Array.isArray(findings)) {
    for (let i = 0; i < findings.length; i++) if (findings[i]) collectErrors(findings[i], errors);
  } else if (findings) errors.push(findings as FieldError);
  return errors;
}
