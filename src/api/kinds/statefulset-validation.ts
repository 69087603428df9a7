/**
 * Follows pkg/apis/apps/validation/validation.go (ValidateStatefulSet…).
 */
import { isDeepEqual } from '../equal.ts';
import { forbidden, invalid, required, since } from '../field.ts';
import { goValue } from '../go/syntax.ts';
import { isDnsLabel, nameIsDnsLabel } from '../names.ts';
import type { StatefulSet, StatefulSetSpec } from '../types.gen.ts';
import { checkAmong, checkNotNegative, checkRule, type Errors, checkRequired } from './checks.ts';
import { validateMetadata } from './metadata.ts';
import {
  checkRunningTemplate,
  checkSelects,
  checkTemplateMetadata,
  checkWorkloadSelector,
  checkPodTemplate,
} from './pod/validate-template.ts';
import {
  checkCollisions,
  checkCounts,
  amountValue,
  checkAmount,
  checkAtMost100Percent,
} from './replicas-validation.ts';
import { checkClaimSpec } from './claim-spec-validation.ts';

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
    if (previous === undefined) checkClaimTemplates(errors, next.spec);
    else checkUpdate(errors, next.spec, previous.spec);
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
  checkTemplateMetadata(errors, spec.template, 'spec.template');
  checkPodSpecWithClaims(errors, spec);
  checkRunningTemplate(errors, spec.template, 'spec.template', 'StatefulSet');
}

function checkClaimTemplates(errors: Errors, { volumeClaimTemplates = [] }: StatefulSetSpec): void {
  const found: Errors = [];
  for (const [index, { spec = {} }] of volumeClaimTemplates.entries()) {
    const path = `spec.volumeClaimTemplates[${index}].spec`;
    checkClaimSpec(found, spec, path);
    for (const field of ['dataSource', 'dataSourceRef'] as const) {
      const source = spec[field];
      if (source === undefined) continue;
      checkRequired(found, `${path}.${field}.name`, source.name);
      checkRequired(found, `${path}.${field}.kind`, source.kind);
      if (source.apiGroup || source.kind === 'PersistentVolumeClaim') continue;
      const detail = "must be 'PersistentVolumeClaim' when referencing the default apiGroup";
      found.push(invalid(`${path}.${field}`, source.kind, detail));
    }
  }
  for (const error of found) errors.push(since('statefulSetValidatesTemplates', error));
}

/** Validates the Pod spec, with a volume for each claim template. */
function checkPodSpecWithClaims(
  errors: Errors,
  { template, volumeClaimTemplates = [] }: StatefulSetSpec,
): void {
  const found: Errors = [];
  const names = new Set(volumeClaimTemplates.map(({ metadata }) => metadata?.name ?? ''));
  const volumes = [
    ...[...names].map((name) => ({ name, persistentVolumeClaim: { claimName: name } })),
    ...(template.spec?.volumes ?? []).filter(({ name }) => !names.has(name)),
  ];
  // The controller sets each Pod's hostname and subdomain.
  const spec = { containers: [], ...template.spec, volumes, hostname: '', subdomain: '' };
  checkPodTemplate(found, { spec }, 'spec.template');
  for (const error of found)
    errors.push(since(error.since ?? 'statefulSetValidatesTemplates', error));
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
          {
            ...goValue('apps.RollingUpdateStatefulSetStrategy', rollingUpdate),
            goText:
              `apps.RollingUpdateStatefulSetStrategy{Partition:${rollingUpdate.partition ?? 0}, ` +
              'MaxUnavailable:(*intstr.IntOrString)(nil)}',
          },
          "only allowed for updateStrategy 'RollingUpdate'",
        ),
      );
    }
  } else if (type === 'RollingUpdate') {
    checkNotNegative(errors, `${path}.rollingUpdate.partition`, rollingUpdate?.partition);
    checkMaxUnavailable(
      errors,
      `${path}.rollingUpdate.maxUnavailable`,
      rollingUpdate?.maxUnavailable,
    );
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

function checkMaxUnavailable(
  errors: Errors,
  path: string,
  amount: number | string | undefined,
): void {
  if (amount === undefined) return;
  checkAmount(errors, path, amount);
  if (amountValue(amount) === 0) errors.push(invalid(path, amount, 'cannot be 0'));
  checkAtMost100Percent(errors, path, amount);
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
  const reverted: Record<string, unknown> = { ...next };
  for (const name of mutableFields) reverted[name] = previous[name];
  if (isDeepEqual(reverted, previous)) return;
  errors.push(
    forbidden(
      'spec',
      'updates to statefulset spec for fields other than ' +
        "'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', " +
        "'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden",
    ),
  );
}
