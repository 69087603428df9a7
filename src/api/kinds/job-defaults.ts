/**
 * Defaults and strategy of Jobs and CronJobs.
 * Follows pkg/apis/batch/v1/defaults.go and pkg/registry/batch/job/strategy.go.
 */
import type { CronJob, Job, JobSpec } from '../types.gen.ts';
import { fill, fillAbsent, mapField, mapItems, withField } from './path-copy.ts';
import { podTemplateDefaults } from './pod/defaults.ts';
import { isSpecChanged, prepareSpecAndStatus } from './strategy.ts';

export function jobDefaults(object: Job): Job {
  const labels = object.spec.template.metadata?.labels;
  return withTemplateLabels(withField(object, 'spec', jobSpecDefaults(object.spec)), labels);
}

/** A Job without labels gets the labels of its Pod template. */
function withTemplateLabels(job: Job, labels: Readonly<Record<string, string>> | undefined): Job {
  if (labels === undefined || Object.keys(job.metadata.labels ?? {}).length > 0) return job;
  return { ...job, metadata: { ...job.metadata, labels } };
}

function jobSpecDefaults(spec: JobSpec): JobSpec {
  const both =
    spec.completions === undefined && spec.parallelism === undefined
      ? { ...spec, completions: 1, parallelism: 1 }
      : spec;
  const next = fillAbsent(both, {
    parallelism: 1,
    completionMode: 'NonIndexed',
    suspend: false,
    manualSelector: false,
    // With a per-index limit, the overall limit defaults to unlimited.
    backoffLimit: both.backoffLimitPerIndex === undefined ? 6 : 2147483647,
    podReplacementPolicy: both.podFailurePolicy === undefined ? 'TerminatingOrFailed' : 'Failed',
  });
  return mapField(
    mapField(next, 'podFailurePolicy', policyDefaults),
    'template',
    podTemplateDefaults,
  );
}

type FailurePolicy = NonNullable<JobSpec['podFailurePolicy']>;

/** The status of a Pod condition pattern defaults to True. */
const policyDefaults = (policy: FailurePolicy): FailurePolicy =>
  mapField(policy, 'rules', (rules) =>
    mapItems(rules, (rule) =>
      mapField(rule, 'onPodConditions', (patterns) =>
        mapItems(patterns, (pattern) => fill(pattern, { status: 'True' })),
      ),
    ),
  );

export const cronJobDefaults = (object: CronJob): CronJob =>
  mapField(object, 'spec', (spec) => {
    const next = fillAbsent(fill(spec, { concurrencyPolicy: 'Allow' }), {
      suspend: false,
      successfulJobsHistoryLimit: 3,
      failedJobsHistoryLimit: 1,
    });
    // Only the Pod template is defaulted here. The Job is defaulted when it is created.
    return mapField(next, 'jobTemplate', (template) =>
      mapField(template, 'spec', (job) => mapField(job, 'template', podTemplateDefaults)),
    );
  });

const prepare = prepareSpecAndStatus<Job>({ freshStatus: () => ({}), isChanged: isSpecChanged });

/** Generates a new Job's selector and Pod labels from its uid, unless `manualSelector` is set. */
export function prepareJob(next: Job, previous: Job | undefined, subresource: '' | 'status'): Job {
  const prepared = prepare(next, previous, subresource);
  const {
    metadata: { uid },
    spec,
  } = prepared;
  if (previous !== undefined || spec.manualSelector === true || !uid) return prepared;
  // Labels copied from another Job are kept, so that validation rejects them.
  const own = spec.template.metadata?.labels;
  const uidLabels = { 'batch.kubernetes.io/controller-uid': uid };
  const labels = { ...own, ...generatedLabels(prepared.metadata), ...own };
  const template = { ...spec.template, metadata: { ...spec.template.metadata, labels } };
  const selector = {
    ...spec.selector,
    matchLabels: { ...uidLabels, ...spec.selector?.matchLabels },
  };
  return withTemplateLabels({ ...prepared, spec: { ...spec, selector, template } }, labels);
}

/** The labels that identify a Job's Pods. */
export const generatedLabels = ({ name, uid = '' }: Job['metadata']): Record<string, string> => ({
  'batch.kubernetes.io/controller-uid': uid,
  'batch.kubernetes.io/job-name': name,
  'controller-uid': uid,
  'job-name': name,
});
