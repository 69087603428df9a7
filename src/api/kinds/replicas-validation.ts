/**
 * Validation that replicated workloads share: status counts and rolling update amounts. Follows
 * pkg/apis/apps/validation/validation.go.
 */
import type { GoText } from '../../lib/go/text.ts';
import { isDeepEqual } from '../equal.ts';
import { child, invalid, notSupported } from '../field.ts';
import { goValue } from '../go/syntax.ts';
import { isPercent } from '../names.ts';
import type { LabelSelector } from '../types.gen.ts';
import { immutableMessage } from '../validation/object-meta.ts';
import { checkNotNegative, type Errors } from './checks.ts';
import { goLabelSelector } from './pod/validate-template.ts';
import { byField, type Check, orEmpty } from './rule-table.ts';

type Counts = Readonly<Record<string, unknown>>;

const countOf = (status: Counts, name: string): number => (status[name] as number | undefined) ?? 0;

/** Requires that no count in `names` is negative and none in `parts` exceeds `replicas`. */
export function checkCounts(
  errors: Errors,
  status: object,
  names: readonly string[],
  parts: readonly string[],
): void {
  const counts = status as Counts;
  for (const name of names) checkNotNegative(errors, child('status', name), countOf(counts, name));
  for (const name of parts) {
    if (countOf(counts, name) <= countOf(counts, 'replicas')) continue;
    errors.push(
      invalid(
        child('status', name),
        countOf(counts, name),
        'cannot be greater than status.replicas',
      ),
    );
  }
  const available = countOf(counts, 'availableReplicas');
  if (parts.includes('readyReplicas') && available > countOf(counts, 'readyReplicas')) {
    errors.push(
      invalid('status.availableReplicas', available, 'cannot be greater than readyReplicas'),
    );
  }
}

/** Rejects a decrease of `status.collisionCount`. */
export function checkCollisions(
  errors: Errors,
  next: number | undefined,
  previous: number | undefined,
): void {
  if (previous === undefined || (next ?? -1) >= previous) return;
  errors.push(invalid('status.collisionCount', next ?? 0, 'cannot be decremented'));
}

/** Requires a non-negative count or a percentage. */
export function checkAmount(
  errors: Errors,
  path: string,
  amount: number | string | undefined,
): void {
  if (typeof amount === 'number') checkNotNegative(errors, path, amount);
  else
    for (const message of isPercent(amount ?? ''))
      errors.push(invalid(path, goAmount(amount ?? ''), message));
}

export function checkAtMost100Percent(
  errors: Errors,
  path: string,
  amount: number | string | undefined,
): void {
  if (typeof amount === 'string' && amountValue(amount) > 100 && isPercent(amount).length === 0) {
    errors.push(invalid(path, goAmount(amount), 'must not be greater than 100%'));
  }
}

/** Formats a count or a percentage for a field error. */
export const goAmount = (amount: number | string = 0): GoText =>
  goValue('intstr.IntOrString', amount);

/** The number in `3` or `25%`. */
export const amountValue = (amount: number | string | undefined): number =>
  typeof amount === 'number' ? amount : Number.parseInt(amount ?? '0', 10) || 0;

export function checkSelectorUnchanged(
  errors: Errors,
  next: LabelSelector | undefined,
  previous: LabelSelector | undefined,
): void {
  if (isDeepEqual(next, previous)) return;
  errors.push(invalid('spec.selector', goLabelSelector(next ?? {}), immutableMessage));
}

/** Checks an update strategy by its type. The error of an unknown type shows it as `goType`. */
export const strategyAmong = <T extends { readonly type?: string }>(
  goType: string,
  types: Readonly<Record<string, Check<T>>>,
): Check<T | undefined> =>
  orEmpty<T>(
    byField<T>('type', types, (errors, strategy, path) =>
      errors.push(notSupported(path, goValue(goType, strategy), Object.keys(types))),
    ),
  );
