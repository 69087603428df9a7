/**
 * Follows pkg/apis/apps/validation/validation.go (ValidateStatefulSet…).
 */
import { isDeepEqual } from '../equal.ts';
import { forbidden, invalid, required } from '../field.ts';
import { goValue } from '../go/syntax.ts';
import { goText } from '../../lib/go/text.ts';
import { isDnsLabel, nameIsDnsLabel } from '../names.ts';
import type { StatefulSet, StatefulSetSpec } from '../types.gen.ts';
import { checkAmong, checkNotNegative, checkRule, type Errors } from './checks.ts';
import { validateMetadata } from './metadata.ts';
import {
  checkRunningTemplate,
  checkSelects,
  checkTemplateMetadata,
  checkWorkloadSelector,
} from './pod/validate-template.ts';
import { checkCollisions, checkCounts } from './replicas-validation.ts';

const parts = ['readyReplicas', 'currentReplicas', 'updatedReplicas', 'availableReplicas'];

export const validateStatefulSet = validateMetadata<StatefulSet>(
  { namespaced: true, name: nameIsDnsLabel },
  (next, previous, subresource) => {
    const errors: Errors = [];
    if (subresource === 'status') {
      checkCounts(errors, next.status ?? {}, ['replicas', ...parts, 'observedGeneration'], parts);
      checkCollisions(errors, next.status?.collisionCount, previous?.status?.collisionCount);
      return errors;
    }
    if (previous !== undefined && next.spec === previous.spec) return errors;
    checkSpec(errors, next.spec);
    if (previous !== undefined) checkUpdate(errors, next.spec, previous.spec);
    return errors;
  },
);

function checkSpec(errors: Errors, spec: StatefulSetSpec): void {
  const { podManagementPolicy: policy, persistentVolumeClaimRetentionPolicy: retention } = spec;
  if (policy !== 'OrderedReady' && policy !== 'Parallel') {
    errors.push(
      invalid('spec.podManagementPolicy', policy, "must be 'OrderedReady' or 'Parallel'"),
    );
  }
  checkStrategy(errors, spec);
  for (const when of ['whenDeleted', 'whenScaled'] as const) {
    const path = `spec.persistentVolumeClaimRetentionPolicy.${when}`;
    checkAmong(errors, path, retention?.[when], ['Retain', 'Delete']);
  }
  checkNotNegative(errors, 'spec.replicas', spec.replicas);
  checkNotNegative(errors, 'spec.minReadySeconds', spec.minReadySeconds);
  checkNotNegative(errors, 'spec.ordinals.start', spec.ordinals?.start);
  if (spec.serviceName) checkRule(errors, 'spec.serviceName', spec.serviceName, isDnsLabel);
  checkWorkloadSelector(errors, spec.selector, 'spec.selector', 'statefulset');
  checkSelects(errors, spec.selector, spec.template, 'spec.template');
  // Like upstream, skip the Pod spec: it lacks the volumes from the claim templates.
  checkTemplateMetadata(errors, spec.template, 'spec.template');
  checkRunningTemplate(errors, spec.template, 'spec.template', 'StatefulSet');
}

function checkStrategy(errors: Errors, { updateStrategy = {} }: StatefulSetSpec): void {
  const { type, rollingUpdate } = updateStrategy;
  const path = 'spec.updateStrategy';
  if (!type) errors.push(required(path));
  else if (type === 'OnDelete') {
    if (rollingUpdate) {
      errors.push(
        invalid(
          `${path}.rollingUpdate`,
          // The struct in Go syntax. MaxUnavailable is nil because its feature gate is off.
          goText(
            `apps.RollingUpdateStatefulSetStrategy{Partition:${rollingUpdate.partition ?? 0}, ` +
              'MaxUnavailable:(*intstr.IntOrString)(nil)}',
          ),
          "only allowed for updateStrategy 'RollingUpdate'",
        ),
      );
    }
  } else if (type === 'RollingUpdate') {
    checkNotNegative(errors, `${path}.rollingUpdate.partition`, rollingUpdate?.partition);
  } else {
    errors.push(
      invalid(
        path,
        goValue('apps.StatefulSetUpdateStrategy', updateStrategy),
        "must be 'RollingUpdate' or 'OnDelete'",
      ),
    );
  }
}

const mutableFields = [
  'replicas',
  'ordinals',
  'template',
  'updateStrategy',
  'revisionHistoryLimit',
  'persistentVolumeClaimRetentionPolicy',
  'minReadySeconds',
] as const;

function checkUpdate(errors: Errors, next: StatefulSetSpec, previous: StatefulSetSpec): void {
  const munged: Record<string, unknown> = { ...next };
  for (const name of mutableFields) munged[name] = previous[name];
  if (isDeepEqual(munged, previous)) return;
  errors.push(
    forbidden(
      'spec',
      'updates to statefulset spec for fields other than ' +
        "'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', " +
        "'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden",
    ),
  );
}
