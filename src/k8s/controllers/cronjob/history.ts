/** Deletes the finished Jobs beyond the history limits, oldest first. */
import type { CronJob, Job } from '../../../api/types.gen.ts';
import type { ApiWrite } from '../../client/index.ts';
import { isTerminating } from '../owner.ts';
import { deleteJob } from './jobs.ts';

export function cleanupFinishedJobs(cron: CronJob, jobs: readonly Job[]): ApiWrite[] {
  const { successfulJobsHistoryLimit: successfulLimit, failedJobsHistoryLimit: failedLimit } =
    cron.spec;
  return [
    ...removeOldestJobs(cron, jobs, 'Complete', successfulLimit),
    ...removeOldestJobs(cron, jobs, 'Failed', failedLimit),
  ];
}

function removeOldestJobs(
  cron: CronJob,
  jobs: readonly Job[],
  end: string,
  limit: number | undefined,
): ApiWrite[] {
  if (limit === undefined) return [];
  const ended = jobs
    .filter(
      (job) =>
        !isTerminating(job) &&
        job.status?.conditions?.some(({ type, status }) => type === end && status === 'True'),
    )
    .toSorted((a, b) => (orderOf(a) < orderOf(b) ? -1 : 1));
  return ended
    .slice(0, Math.max(0, ended.length - limit))
    .map((job) => deleteJob(cron, job, ['{} keeps {} such Jobs', cron.metadata.name, limit]));
}

const orderOf = ({ status, metadata }: Job): string =>
  `${status?.startTime ?? '~'}/${metadata.name}`;
