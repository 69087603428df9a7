/**
 * Validates a Job's per-index limits and its failure, success and replacement policies. Follows
 * pkg/apis/batch/validation/validation.go.
 */
import { at, child, duplicate, invalid, required } from '../field.ts';
import { goValue } from '../go/syntax.ts';
import { goQuote } from '../../lib/go/text.ts';
import { isQualifiedName } from '../names.ts';
import type {
  JobSpec,
  PodFailurePolicyOnExitCodesRequirement,
  PodFailurePolicyRule,
  SuccessPolicy,
} from '../types.gen.ts';
import { checkAmong, checkAtMost, checkNotNegative, checkRule, type Errors } from './checks.ts';

const maxIndexes = 100_000;

export function checkJobPolicies(errors: Errors, spec: JobSpec, path: string): void {
  checkIndexLimits(errors, spec, path);
  const { podFailurePolicy, successPolicy, podReplacementPolicy } = spec;
  podFailurePolicy?.rules?.forEach((rule, index) =>
    checkFailureRule(errors, spec, rule, `${path}.podFailurePolicy.rules[${index}]`),
  );
  if (successPolicy) checkSuccessPolicy(errors, spec, successPolicy, child(path, 'successPolicy'));
  const replacements = podFailurePolicy ? ['Failed'] : ['Failed', 'TerminatingOrFailed'];
  checkAmong(errors, child(path, 'podReplacementPolicy'), podReplacementPolicy, replacements);
}

function checkIndexLimits(errors: Errors, spec: JobSpec, path: string): void {
  const { backoffLimitPerIndex: each, maxFailedIndexes: failed, completions = 0 } = spec;
  const [eachPath, failedPath] = [
    child(path, 'backoffLimitPerIndex'),
    child(path, 'maxFailedIndexes'),
  ];
  if (failed !== undefined && each === undefined)
    errors.push(required(eachPath, 'when maxFailedIndexes is specified'));
  if (spec.completionMode !== 'Indexed') {
    if (each !== undefined)
      errors.push(invalid(eachPath, each, 'requires indexed completion mode'));
    if (failed !== undefined)
      errors.push(invalid(failedPath, failed, 'requires indexed completion mode'));
  } else if (failed !== undefined) {
    if (failed > completions)
      errors.push(invalid(failedPath, failed, 'must be less than or equal to completions'));
    checkAtMost(errors, failedPath, failed, maxIndexes);
  } else if (each !== undefined && completions > maxIndexes) {
    errors.push(required(failedPath, `must be specified when completions is above ${maxIndexes}`));
  }
}

function checkEnum(errors: Errors, path: string, value: string, valid: readonly string[]): void {
  if (value) checkAmong(errors, path, value, valid);
  else errors.push(required(path, `valid values: [${valid.map(goQuote).join(' ')}]`));
}

function checkFailureRule(
  errors: Errors,
  spec: JobSpec,
  rule: PodFailurePolicyRule,
  path: string,
): void {
  const { action, onExitCodes, onPodConditions = [] } = rule;
  checkEnum(errors, child(path, 'action'), action, ['Count', 'FailIndex', 'FailJob', 'Ignore']);
  if (action === 'FailIndex' && spec.backoffLimitPerIndex === undefined) {
    errors.push(
      invalid(child(path, 'action'), action, 'requires the backoffLimitPerIndex to be set'),
    );
  }
  if (onExitCodes) checkExitCodes(errors, spec, onExitCodes, child(path, 'onExitCodes'));
  for (const [index, { type, status }] of onPodConditions.entries()) {
    const where = `${path}.onPodConditions[${index}]`;
    checkRule(errors, child(where, 'type'), type, isQualifiedName);
    checkEnum(errors, child(where, 'status'), status, ['False', 'True', 'Unknown']);
  }
  if (Boolean(onExitCodes) !== onPodConditions.length > 0) return;
  const message = onExitCodes
    ? 'specifying both OnExitCodes and OnPodConditions is not supported'
    : 'specifying one of OnExitCodes and OnPodConditions is required';
  errors.push({ type: 'FieldValueInvalid', field: path, message: `Invalid value: ${message}` });
}

function checkExitCodes(
  errors: Errors,
  { template }: JobSpec,
  codes: PodFailurePolicyOnExitCodesRequirement,
  path: string,
): void {
  const { operator, containerName, values = [] } = codes;
  checkEnum(errors, child(path, 'operator'), operator, ['In', 'NotIn']);
  const containers = [
    ...(template.spec?.containers ?? []),
    ...(template.spec?.initContainers ?? []),
  ];
  if (containerName !== undefined && !containers.some(({ name }) => name === containerName)) {
    errors.push(
      invalid(
        child(path, 'containerName'),
        containerName,
        'must be one of the container or initContainer names in the pod template',
      ),
    );
  }
  const where = child(path, 'values');
  const shown = goValue('[]int32', codes.values);
  if (values.length === 0) errors.push(invalid(where, shown, 'at least one value is required'));
  for (const [index, value] of values.entries()) {
    if (value === 0 && operator === 'In')
      errors.push(invalid(at(where, index), 0, 'must not be 0 for the In operator'));
    if (values.indexOf(value) < index) errors.push(duplicate(at(where, index), value));
  }
  if (values.some((value, index) => value < (values[index - 1] ?? value)))
    errors.push(invalid(where, shown, 'must be ordered'));
}

function checkSuccessPolicy(
  errors: Errors,
  { completionMode, completions = 0 }: JobSpec,
  policy: SuccessPolicy,
  path: string,
): void {
  if (completionMode !== 'Indexed') {
    errors.push(
      invalid(path, goValue('batch.SuccessPolicy', policy), 'requires indexed completion mode'),
    );
    return;
  }
  const { rules = [] } = policy;
  if (rules.length === 0)
    errors.push(
      required(
        child(path, 'rules'),
        'at least one rules must be specified when the successPolicy is specified',
      ),
    );
  for (const [index, { succeededIndexes: indexes, succeededCount: count }] of rules.entries()) {
    const where = `${path}.rules[${index}]`;
    if (indexes === undefined && count === undefined)
      errors.push(
        required(where, 'at least one of succeededCount or succeededIndexes must be specified'),
      );
    const named = indexes === undefined ? Infinity : countIndexes(indexes, completions);
    if (typeof named === 'string')
      errors.push(
        invalid(
          child(where, 'succeededIndexes'),
          indexes,
          `error parsing succeededIndexes: ${named}`,
        ),
      );
    const countPath = child(where, 'succeededCount');
    checkNotNegative(errors, countPath, count);
    checkAtMost(errors, countPath, count, completions, ' (the number of specified completions)');
    if (typeof named === 'number')
      checkAtMost(
        errors,
        countPath,
        count,
        named,
        ' (the number of indexes in the specified succeededIndexes field)',
      );
  }
}

/** Returns the number of indexes in a list like `0,2-4`, or an error message. */
function countIndexes(text: string, completions: number): number | string {
  let [count, last] = [0, -1];
  for (const range of text === '' ? [] : text.split(',')) {
    const ends = range.split('-');
    if (ends.length > 2)
      return `the fragment ${goQuote(range)} violates the requirement that an index interval can have at most two parts separated by '-'`;
    for (const end of ends) {
      if (!/^\d+$/.test(end)) return `cannot convert string to integer for index: ${goQuote(end)}`;
      if (Number(end) >= completions) return `too large index: ${goQuote(end)}`;
      if (Number(end) <= last) return `non-increasing order, previous: ${last}, current: ${end}`;
      last = Number(end);
    }
    count += last - Number(ends[0]) + 1;
  }
  return count;
}
