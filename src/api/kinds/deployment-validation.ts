/**
 * Follows pkg/apis/apps/validation/validation.go.
 */
import { invalid } from '../field.ts';
import { nameIsDnsSubdomain } from '../names.ts';
import type {
  Deployment,
  DeploymentSpec,
  DeploymentStrategy,
  RollingUpdateDeployment,
} from '../types.gen.ts';
import type { Errors } from './checks.ts';
import { validateMetadata } from './metadata.ts';
import { checkReplicated } from './pod/validate-template.ts';
import {
  amountValue,
  checkAmount,
  checkAtMost100Percent,
  checkCollisions,
  checkCounts,
  checkSelectorUnchanged,
  goAmount,
  strategyAmong,
} from './replicas-validation.ts';
import { fields, rule } from './rule-table.ts';
import { adapt, forbid, invalidIf, notNegative, requiredIf } from './value-rules.ts';

const parts = ['updatedReplicas', 'readyReplicas', 'availableReplicas'];
const counts = [
  'observedGeneration',
  'replicas',
  ...parts,
  'unavailableReplicas',
  'collisionCount',
];

export const validateDeployment = validateMetadata<Deployment>(
  { namespaced: true, name: nameIsDnsSubdomain },
  (next, previous, subresource) => {
    const errors: Errors = [];
    if (subresource === 'status') {
      checkCounts(errors, next.status ?? {}, counts, parts);
      checkCollisions(errors, next.status?.collisionCount, previous?.status?.collisionCount);
      return errors;
    }
    if (previous !== undefined && next.spec === previous.spec) return errors;
    checkSpec(errors, next.spec, 'spec');
    if (previous !== undefined)
      checkSelectorUnchanged(errors, next.spec.selector, previous.spec.selector);
    return errors;
  },
);

const rollingAmounts = fields<RollingUpdateDeployment>(
  { maxUnavailable: adapt(checkAmount), maxSurge: adapt(checkAmount) },
  {
    maxUnavailable: [
      rule(
        (amount, path, { maxSurge }) =>
          amountValue(amount) === 0 &&
          amountValue(maxSurge) === 0 &&
          invalid(path, goAmount(amount), 'may not be 0 when `maxSurge` is 0'),
      ),
      adapt(checkAtMost100Percent),
    ],
  },
);

const strategies = {
  Recreate: fields<DeploymentStrategy>({
    'rollingUpdate?': forbid("may not be specified when strategy `type` is 'Recreate'"),
  }),
  RollingUpdate: fields<DeploymentStrategy>({
    rollingUpdate: [
      requiredIf((amounts) => !amounts, 'this should be defaulted and never be nil'),
      rollingAmounts,
    ],
  }),
};

const checkSpec = fields<DeploymentSpec>({ replicas: notNegative }, checkReplicated, {
  strategy: strategyAmong<DeploymentStrategy>('apps.DeploymentStrategy', strategies),
  minReadySeconds: notNegative,
  revisionHistoryLimit: notNegative,
  'progressDeadlineSeconds?': [
    notNegative,
    invalidIf(
      (seconds, { minReadySeconds = 0 }) => seconds <= minReadySeconds,
      'must be greater than minReadySeconds',
    ),
  ],
});
