/**
 * Follows pkg/apis/batch/validation/validation.go.
 */
import { timeZone } from '../../lib/time-zones.ts';
import { parseCron } from '../cron.ts';
import { isDeepEqual } from '../equal.ts';
import { child, invalid, notSupported, required, until } from '../field.ts';
import { goPodTemplate } from '../go/diff/pod-spec.ts';
import { goValue } from '../go/syntax.ts';
import { isDnsLabel, nameIsDnsSubdomain } from '../names.ts';
import type { CronJob, Job, JobSpec, PodSpec } from '../types.gen.ts';
import { immutableMessage } from '../validation/object-meta.ts';
import { checkDomainPath, checkNotNegative, checkOneOf, type Errors } from './checks.ts';
import { generatedLabels } from './job-defaults.ts';
import { checkJobPolicies } from './job-policy-validation.ts';
import { checkLabelSelector, selectsLabels } from './label-selector.ts';
import { validateMetadata } from './metadata.ts';
import { withNodesOf } from './pod/validate-gated.ts';
import { checkPodTemplate, checkSelects, goLabelSelector } from './pod/validate-template.ts';
import { fields, first, when } from './rule-table.ts';
import { adapt, among, invalidIf, notNegative, requiredIf } from './value-rules.ts';

const rules = { namespaced: true, name: nameIsDnsSubdomain };

export const validateJob = validateMetadata<Job>(rules, (next, previous, subresource) => {
  const errors: Errors = [];
  if (subresource === 'status') return errors;
  if (previous !== undefined && next.spec === previous.spec) return errors;
  const { selector, template } = next.spec;
  if (previous === undefined) checkGeneratedSelector(errors, next);
  checkJobSpec(errors, next.spec, 'spec');
  if (selector === undefined) errors.push(required('spec.selector'));
  checkLabelSelector(errors, selector, 'spec.selector');
  checkSelects(errors, selector, template, 'spec.template');
  if (previous === undefined) checkHostnames(errors, next);
  else checkUpdate(errors, next.spec, previous);
  return errors;
});

/** Rejects a custom selector, e.g. one copied from a Deployment, unless `manualSelector` is set. */
function checkGeneratedSelector(errors: Errors, { metadata, spec }: Job): void {
  if (spec.manualSelector === true || spec.selector === undefined) return;
  const generated = generatedLabels(metadata);
  const labels = spec.template.metadata?.labels;
  for (const key of [
    'controller-uid',
    'job-name',
    'batch.kubernetes.io/controller-uid',
    'batch.kubernetes.io/job-name',
  ]) {
    if (labels?.[key] === generated[key]) continue;
    errors.push(
      invalid(
        `spec.template.metadata.labels[${key}]`,
        goValue('map[string]string', labels),
        `must be '${generated[key]}'`,
      ),
    );
  }
  if (selectsLabels(spec.selector, generated)) return;
  errors.push(
    invalid('spec.selector', goLabelSelector(spec.selector), '`selector` not auto-generated'),
  );
}

function checkHostnames(errors: Errors, { metadata: { name }, spec }: Job): void {
  const { completionMode, completions = 0 } = spec;
  const longest = `${name}-${completions - 1}`;
  if (completionMode !== 'Indexed' || completions <= 0 || isDnsLabel(longest).length === 0) return;
  errors.push(
    invalid(
      'metadata.name',
      name,
      `will not able to create pod with invalid DNS label: ${longest}`,
    ),
  );
}

const restartPolicy = first<string | undefined, JobSpec>(
  requiredIf((policy) => policy === 'Always', 'valid values: "OnFailure", "Never"'),
  among('OnFailure', 'Never'),
  invalidIf(
    (policy, job) => policy !== 'Never' && job.podFailurePolicy,
    'only "Never" is supported when podFailurePolicy is specified',
  ),
);

const checkJobSpec = fields<JobSpec>(
  {
    parallelism: notNegative,
    completions: notNegative,
    activeDeadlineSeconds: notNegative,
    backoffLimit: notNegative,
    ttlSecondsAfterFinished: notNegative,
    backoffLimitPerIndex: notNegative,
    maxFailedIndexes: notNegative,
    'managedBy?': adapt(checkDomainPath),
    'completionMode?': among('NonIndexed', 'Indexed'),
  },
  when(
    (job) => job.completionMode === 'Indexed',
    fields<JobSpec>({
      completions: requiredIf((count) => count === undefined, 'when completion mode is Indexed'),
      'parallelism?': invalidIf(
        (count) => count > 100_000,
        'must be less than or equal to 100000 when completion mode is Indexed',
      ),
    }),
  ),
  checkJobPolicies,
  {
    template: [
      checkPodTemplate,
      (errors, { spec }, path, job, scope) =>
        restartPolicy(errors, spec?.restartPolicy, child(path, 'spec.restartPolicy'), job, scope),
    ],
  },
);

/**
 * Rejects changes to immutable fields. The scheduling fields of the template can change while the
 * Job is suspended and has never started.
 */
function checkUpdate(errors: Errors, next: JobSpec, previous: Job): void {
  const before = previous.spec;
  if (next.completions !== before.completions) {
    if (next.completionMode !== 'Indexed')
      errors.push(invalid('spec.completions', next.completions, immutableMessage));
    else if (next.completions !== next.parallelism)
      errors.push(
        invalid(
          'spec.completions',
          next.completions,
          'can only be modified in tandem with spec.parallelism',
        ),
      );
  }
  if (!isDeepEqual(next.selector, before.selector)) {
    const shown = next.selector === undefined ? null : goLabelSelector(next.selector);
    errors.push(invalid('spec.selector', shown, immutableMessage));
  }
  const isSchedulingMutable = before.suspend === true && previous.status?.startTime === undefined;
  const isKept = isSchedulingMutable
    ? isSameExceptScheduling(next.template.spec!, before.template.spec!)
    : isDeepEqual(next.template, before.template);
  if (!isKept) {
    const shown = goPodTemplate(next.template);
    const error = invalid('spec.template', shown, immutableMessage);
    const isResized =
      isSchedulingMutable &&
      !previous.status?.active &&
      isSameExceptScheduling(
        withoutResources(next.template.spec!),
        withoutResources(before.template.spec!),
      );
    errors.push(
      isResized
        ? until('mutableSuspendedJobs', error, "changing a suspended Job's resources")
        : error,
    );
  }
  const immutableFields = [
    ['completionMode', 'string'],
    ['podFailurePolicy', 'batch.PodFailurePolicy'],
    ['backoffLimitPerIndex', 'int32'],
    ['managedBy', 'string'],
    ['successPolicy', 'batch.SuccessPolicy'],
  ] as const;
  for (const [name, type] of immutableFields) {
    if (isDeepEqual(next[name], before[name])) continue;
    const shown = next[name] === undefined ? null : goValue(type, next[name]);
    errors.push(invalid(`spec.${name}`, shown, immutableMessage));
  }
}

const withoutResources = (spec: PodSpec): PodSpec => ({
  ...spec,
  containers: spec.containers.map((one) => ({ ...one, resources: {} })),
  initContainers: (spec.initContainers ?? []).map((one) => ({ ...one, resources: {} })),
});

function isSameExceptScheduling(next: PodSpec, before: PodSpec): boolean {
  const { tolerations, schedulingGates } = before;
  return isDeepEqual({ ...withNodesOf(next, before), tolerations, schedulingGates }, before);
}

export const validateCronJob = validateMetadata<CronJob>(rules, (next, previous, subresource) => {
  const errors: Errors = [];
  if (subresource === 'status') return errors;
  if (previous === undefined && next.metadata.name.length > 52) {
    errors.push(invalid('metadata.name', next.metadata.name, 'must be no more than 52 characters'));
  }
  checkCronSpec(errors, next);
  return errors;
});

function checkCronSpec(errors: Errors, { spec }: CronJob): void {
  if (!spec.schedule) errors.push(required('spec.schedule'));
  else {
    const parsed = parseCron(spec.schedule);
    if (typeof parsed === 'string') {
      errors.push(invalid('spec.schedule', spec.schedule, parsed));
    }
    if (spec.schedule.includes('TZ')) {
      errors.push(
        invalid(
          'spec.schedule',
          spec.schedule,
          'cannot use TZ or CRON_TZ in schedule, use timeZone field instead',
        ),
      );
    }
  }
  if (spec.timeZone === '') {
    errors.push(
      invalid('spec.timeZone', spec.timeZone, 'timeZone must be nil or non-empty string'),
    );
  } else if (spec.timeZone?.toLowerCase() === 'local') {
    errors.push(
      invalid(
        'spec.timeZone',
        spec.timeZone,
        'timeZone must be an explicit time zone as ' + 'defined in https://www.iana.org/time-zones',
      ),
    );
  } else if (spec.timeZone !== undefined && timeZone(spec.timeZone) === undefined) {
    errors.push(invalid('spec.timeZone', spec.timeZone, `unknown time zone ${spec.timeZone}`));
  }
  checkNotNegative(errors, 'spec.startingDeadlineSeconds', spec.startingDeadlineSeconds);
  checkOneOf(errors, 'spec.concurrencyPolicy', spec.concurrencyPolicy, [
    'Allow',
    'Forbid',
    'Replace',
  ]);
  const job = spec.jobTemplate.spec;
  if (job !== undefined) {
    checkJobSpec(errors, job, 'spec.jobTemplate.spec');
    if (job.selector)
      errors.push(
        invalid(
          'spec.jobTemplate.spec.selector',
          goLabelSelector(job.selector),
          '`selector` will be auto-generated',
        ),
      );
    if (job.manualSelector === true) {
      errors.push(notSupported('spec.jobTemplate.spec.manualSelector', true, ['nil', 'false']));
    }
  }
  checkNotNegative(errors, 'spec.successfulJobsHistoryLimit', spec.successfulJobsHistoryLimit);
  checkNotNegative(errors, 'spec.failedJobsHistoryLimit', spec.failedJobsHistoryLimit);
}
