/**
 * Follows pkg/apis/apps/validation/validation.go.
 */
import { invalid } from '../field.ts';
import { nameIsDnsSubdomain } from '../names.ts';
import type {
  DaemonSet,
  DaemonSetSpec,
  DaemonSetUpdateStrategy,
  RollingUpdateDaemonSet,
} from '../types.gen.ts';
import { checkNotNegative, type Errors } from './checks.ts';
import { checkLabelSelector, isEmptySelector } from './label-selector.ts';
import { validateMetadata } from './metadata.ts';
import {
  checkPodTemplate,
  checkRunningTemplate,
  checkSelects,
  checkSharedDisks,
  goLabelSelector,
} from './pod/validate-template.ts';
import {
  amountValue,
  checkAmount,
  checkAtMost100Percent,
  checkCollisions,
  checkSelectorUnchanged,
  goAmount,
  strategyAmong,
} from './replicas-validation.ts';
import { all, fields, rule } from './rule-table.ts';
import { adapt, notNegative, requiredIf } from './value-rules.ts';

const counts = [
  'currentNumberScheduled',
  'numberMisscheduled',
  'desiredNumberScheduled',
  'numberReady',
  'observedGeneration',
  'updatedNumberScheduled',
  'numberAvailable',
  'numberUnavailable',
  'collisionCount',
] as const;

export const validateDaemonSet = validateMetadata<DaemonSet>(
  { namespaced: true, name: nameIsDnsSubdomain },
  (next, previous, subresource) => {
    const errors: Errors = [];
    if (subresource === 'status') {
      for (const name of counts) checkNotNegative(errors, `status.${name}`, next.status?.[name]);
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

const rollingAmounts = fields<RollingUpdateDaemonSet>(
  { maxUnavailable: adapt(checkAmount), maxSurge: adapt(checkAmount) },
  { maxUnavailable: adapt(checkAtMost100Percent), maxSurge: adapt(checkAtMost100Percent) },
  {
    maxUnavailable: requiredIf(
      (amount, { maxSurge }) => amountValue(amount) === 0 && amountValue(maxSurge) === 0,
      'cannot be 0 when maxSurge is 0',
    ),
    maxSurge: rule(
      (amount, path, { maxUnavailable }) =>
        amountValue(amount) !== 0 &&
        amountValue(maxUnavailable) !== 0 &&
        invalid(path, goAmount(amount), 'may not be set when maxUnavailable is non-zero'),
    ),
  },
);

const checkSpec = fields<DaemonSetSpec>(
  {
    selector: checkLabelSelector,
    template: (errors, template, path, { selector }) =>
      checkSelects(errors, selector, template, path),
  },
  {
    'selector?': rule(
      (selector, path) =>
        isEmptySelector(selector) &&
        invalid(path, goLabelSelector(selector), 'empty selector is invalid for daemonset'),
    ),
    template: [
      checkPodTemplate,
      checkSharedDisks,
      (errors, template, path) => checkRunningTemplate(errors, template, path, 'DaemonSet'),
    ],
    minReadySeconds: notNegative,
    updateStrategy: strategyAmong<DaemonSetUpdateStrategy>('apps.DaemonSetUpdateStrategy', {
      RollingUpdate: fields<DaemonSetUpdateStrategy>({
        rollingUpdate: [requiredIf((amounts) => !amounts), rollingAmounts],
      }),
      OnDelete: all(),
    }),
    revisionHistoryLimit: notNegative,
  },
);
