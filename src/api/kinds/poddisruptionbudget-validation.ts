/**
 * Follows pkg/apis/policy/validation/validation.go.
 */
import { invalid } from '../field.ts';
import { goValue } from '../go/syntax.ts';
import { nameIsPathSegment } from '../names.ts';
import type { PodDisruptionBudget, PodDisruptionBudgetSpec } from '../types.gen.ts';
import { checkLabelSelector } from './label-selector.ts';
import { validateMetadata } from './metadata.ts';
import { checkAmount, checkAtMost100Percent } from './replicas-validation.ts';
import { errorsOf, fields, rule } from './rule-table.ts';
import { adapt, among } from './value-rules.ts';

export const validateBudget = validateMetadata<PodDisruptionBudget>(
  { namespaced: true, name: nameIsPathSegment },
  (next, _, subresource) => (subresource === 'status' ? [] : errorsOf(budget, next, undefined)),
);

const amount = [adapt(checkAmount), adapt(checkAtMost100Percent)];

const budget = fields<PodDisruptionBudget>({
  spec: fields<PodDisruptionBudgetSpec>(
    rule(
      (spec, path) =>
        spec.minAvailable !== undefined &&
        spec.maxUnavailable !== undefined &&
        invalid(
          path,
          goValue('policy.PodDisruptionBudgetSpec', spec),
          'minAvailable and maxUnavailable cannot be both set',
        ),
    ),
    {
      'minAvailable?': amount,
      'maxUnavailable?': amount,
      selector: checkLabelSelector,
      'unhealthyPodEvictionPolicy?': among('AlwaysAllow', 'IfHealthyBudget'),
    },
  ),
});
