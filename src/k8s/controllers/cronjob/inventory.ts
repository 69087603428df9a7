/**
 * Compares a CronJob's Jobs with its status and its history limits. The rules are those of
 * pkg/controller/cronjob/cronjob_controllerv2.go.
 */
import type { CronJob, Job, ObjectReference } from '../../../api/types.gen.ts';
import { type ApiWrite, type ObjectEvent, objectEvent } from '../../client/index.ts';
import { compareText, take } from '../collections.ts';
import { findCondition } from '../condition.ts';
import { isTerminating } from '../owner.ts';
import { deleteJob } from './jobs.ts';

export interface Inventory {
  readonly jobs: readonly Job[];
  /** The unfinished Jobs that status.active lists. */
  readonly running: readonly Job[];
  /** The entries of status.active for the running Jobs. */
  readonly active: readonly ObjectReference[];
  readonly lastSuccessfulTime: string | undefined;
  /** An Event for each difference between the Jobs and status.active. */
  readonly events: readonly ObjectEvent[];
}

const historyLimits = [
  ['Complete', 'successfulJobsHistoryLimit'],
  ['Failed', 'failedJobsHistoryLimit'],
] as const;

const resultOf = ({ status }: Job): string | undefined =>
  status?.conditions?.find(
    ({ type, status }) => status === 'True' && (type === 'Complete' || type === 'Failed'),
  )?.type;

const uidsOf = (jobs: readonly Job[]): ReadonlySet<string | undefined> =>
  new Set(jobs.map(({ metadata }) => metadata.uid));

export function takeInventory(cron: CronJob, jobs: readonly Job[]): Inventory {
  const entries = cron.status?.active ?? [];
  const listed = new Set(entries.map(({ uid }) => uid));
  const running = jobs.filter((job) => listed.has(job.metadata.uid) && !resultOf(job));
  const misreported = jobs.filter((job) => listed.has(job.metadata.uid) === Boolean(resultOf(job)));
  const [existingUids, runningUids] = [uidsOf(jobs), uidsOf(running)];
  const missing = entries.filter(({ uid }) => !existingUids.has(uid));
  const successTimes = jobs
    .filter((job) => resultOf(job) === 'Complete')
    .map(({ status }) => status.completionTime);
  return {
    jobs,
    running,
    active: entries.filter(({ uid }) => runningUids.has(uid)),
    lastSuccessfulTime: [cron.status?.lastSuccessfulTime, ...successTimes]
      .filter(Boolean)
      .sort()
      .at(-1),
    events: [
      ...misreported.map((job) => sawJob(cron, job.metadata.name, resultOf(job))),
      ...missing.map(({ name }) =>
        objectEvent(cron, 'Normal', 'MissingJob', `Active job went missing: ${name}`),
      ),
    ],
  };
}

const sawJob = (cron: CronJob, name: string, result: string | undefined): ObjectEvent =>
  result === undefined
    ? objectEvent(
        cron,
        'Warning',
        'UnexpectedJob',
        `Saw a job that the controller did not create or forgot: ${name}`,
      )
    : objectEvent(
        cron,
        'Normal',
        'SawCompletedJob',
        `Saw completed job: ${name}, condition: ${result}`,
      );

/** Sorts Jobs by their start. The word `never` comes after every timestamp. */
const byStart = (a: Job, b: Job): number =>
  compareText(a.status.startTime ?? 'never', b.status.startTime ?? 'never') ||
  compareText(a.metadata.name, b.metadata.name);

/** Deletes the oldest finished Jobs beyond the history limits. */
export function pruneJobs(cron: CronJob, jobs: readonly Job[]): ApiWrite[] {
  if (isTerminating(cron)) return [];
  return historyLimits.flatMap(([result, field]) => {
    const limit = cron.spec[field] ?? Infinity;
    const history = jobs.filter(
      (job) =>
        !isTerminating(job) && findCondition(job.status?.conditions, result)?.status === 'True',
    );
    return take(history.sort(byStart), history.length - limit).map((job) =>
      deleteJob(cron, job, ['{} keeps {} such Jobs', cron.metadata.name, limit]),
    );
  });
}
