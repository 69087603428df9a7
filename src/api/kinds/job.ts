import { defineKind, type ColumnContext } from '../kind.ts';
import type { Job } from '../types.gen.ts';
import {
  ageColumn,
  containerColumns,
  describeColumns,
  formatSelector,
  nameColumn,
  text,
  wide,
} from './columns.ts';
import { jobDefaults, prepareJob } from './job-defaults.ts';
import { validateJob } from './job-validation.ts';
import { templateWarnings } from './pod/warnings.ts';
import { storedVerbs } from './strategy.ts';
import { parseTime } from '../../kernel/calendar.ts';
import { humanDuration } from '../duration.ts';

/** Follows pkg/printers/internalversion/printers.go (printJob). */
function jobStatus({ metadata, status }: Job): string {
  const is = (type: string) =>
    status?.conditions?.find((condition) => condition.type === type)?.status === 'True';
  if (is('Complete')) return 'Complete';
  if (is('Failed')) return 'Failed';
  if (metadata.deletionTimestamp !== undefined) return 'Terminating';
  return ['Suspended', 'FailureTarget', 'SuccessCriteriaMet'].find(is) ?? 'Running';
}

function jobCompletions({ spec, status }: Job): string {
  const succeeded = status?.succeeded ?? 0;
  if (spec.completions !== undefined) return `${succeeded}/${spec.completions}`;
  const parallelism = spec.parallelism ?? 0;
  return parallelism > 1 ? `${succeeded}/1 of ${parallelism}` : `${succeeded}/1`;
}

/** Formats how long the Job ran, or has been running. */
function jobDuration({ status }: Job, { nowMs }: ColumnContext): string {
  const start = parseTime(status?.startTime ?? '');
  if (start === undefined) return '';
  return humanDuration((parseTime(status?.completionTime ?? '') ?? nowMs) - start);
}

export const job = defineKind<Job>({
  group: 'batch',
  version: 'v1',
  kind: 'Job',
  plural: 'jobs',
  singular: 'job',
  shortNames: [],
  categories: ['all'],
  namespaced: true,
  verbs: storedVerbs,
  subresources: ['status'],
  schema: 'io.k8s.api.batch.v1.Job',
  defaults: jobDefaults,
  prepare: prepareJob,
  validate: validateJob,
  warnings: templateWarnings,
  selectableFields: ({ status }) => ({ 'status.successful': String(status?.succeeded ?? 0) }),
  columns: describeColumns<Job>('jobs.batch', [
    nameColumn,
    text('Status', jobStatus),
    text('Completions', jobCompletions),
    text('Duration', jobDuration),
    ageColumn,
    ...containerColumns<Job>(({ spec }) => spec.template),
    wide('Selector', ({ spec }) => formatSelector(spec.selector)),
  ]),
});
