/** Validates and evaluates the label selectors in objects. */
import { ParseError } from '../../lib/parse-error.ts';
import { matches, toSelector, validateLabelSelector } from '../selectors.ts';
import type { LabelSelector } from '../types.gen.ts';
import { collectErrors } from '../validation/findings.ts';
import type { Errors } from './checks.ts';

export function checkLabelSelector(
  errors: Errors,
  selector: LabelSelector | undefined | null,
  path: string,
): void {
  if (selector) collectErrors(validateLabelSelector(selector, path), errors);
}

type Labels = Readonly<Record<string, string>>;

/** Whether the selector has no requirements, and so matches everything. */
export const isEmptySelector = ({ matchLabels, matchExpressions }: LabelSelector): boolean =>
  Object.keys(matchLabels ?? {}).length === 0 && (matchExpressions ?? []).length === 0;

/** Whether the labels match. A malformed selector matches, because another check reports it. */
export function selectsLabels(selector: LabelSelector, labels: Labels | undefined): boolean {
  try {
    return matches(toSelector(selector), labels);
  } catch (problem) {
    if (problem instanceof ParseError) return true;
    throw problem;
  }
}
