/**
 * The CronJob controller: creates a Job at each scheduled time. It requeues for that time and does
 * not poll.
 */
import type { ApiObject } from '../../../api/object.ts';
import type { CronJob, CronJobStatus } from '../../../api/types.gen.ts';
import { formatTime } from '../../../kernel/calendar.ts';
import {
  type ApiWrite,
  defineController,
  enqueueOwner,
  enqueueSelf,
  nothingToDo,
  type ObjectEvent,
  objectEvent,
  type ReconcileResult,
  type ReconcileView,
} from '../../client/index.ts';
import { definedFields, requeueAfter, statusWriteIfChanged, unlessEmpty } from '../results.ts';
import { type Inventory, pruneJobs, takeInventory } from './inventory.ts';
import { createJob, deleteJob, jobName, referenceTo } from './jobs.ts';
import { timetableOf } from './timetable.ts';

/** The margin after a scheduled time, in case clocks differ. */
const clockSkewMs = 100;

export const cronJobController = defineController({
  name: 'cronjob-controller',
  watches: { CronJob: enqueueSelf, Job: enqueueOwner('CronJob') },
  reconcile,
});

function reconcile(view: ReconcileView, key: string): ReconcileResult {
  const cron = view.get('CronJob', key);
  if (cron === undefined) return nothingToDo;
  const inventory = takeInventory(cron, view.ownedBy(cron, 'Job'));
  const { jobs, active, lastSuccessfulTime } = inventory;
  const { warnings, dueAt, nextAt } = timetableOf(cron, view.nowMs);
  const isDue = dueAt !== undefined && !active.some(({ name }) => name === jobName(cron, dueAt));
  const isForbidden = isDue && cron.spec.concurrencyPolicy === 'Forbid' && active.length > 0;
  const start = isDue && !isForbidden ? planStart(cron, inventory, dueAt) : undefined;
  const observed = definedFields<CronJobStatus>({
    active: unlessEmpty(active),
    lastScheduleTime: cron.status?.lastScheduleTime,
    lastSuccessfulTime,
  });
  return {
    writes: [...pruneJobs(cron, jobs), ...(start?.writes ?? [])],
    events: [...inventory.events, ...warnings, ...(isForbidden ? [alreadyActive(cron)] : [])],
    finish: () => {
      const status = start?.amend(observed) ?? observed;
      return statusWriteIfChanged('CronJob', cron, status, [
        '{} Jobs of {} are active',
        status.active?.length ?? 0,
        cron.metadata.name,
      ]);
    },
    ...requeueAfter(Math.max(0, (nextAt?.(start?.at) ?? Infinity) - view.nowMs) + clockSkewMs),
  };
}

/** The start of the Job for one scheduled time. */
interface Start {
  readonly at: number;
  readonly writes: readonly ApiWrite[];
  /** Adds the effect of the writes to a status, after they were sent. */
  readonly amend: (status: CronJobStatus) => CronJobStatus;
}

function planStart(cron: CronJob, { jobs, running, active }: Inventory, at: number): Start {
  const name = jobName(cron, at);
  const [replaced, kept] = cron.spec.concurrencyPolicy === 'Replace' ? [running, []] : [[], active];
  const writes = replaced.map((job) => deleteJob(cron, job, ['{} replaces it', name]));
  // The Job already exists if an earlier status write failed.
  let started: ApiObject | undefined = jobs.find(({ metadata }) => metadata.name === name);
  if (started === undefined) writes.push(createJob(cron, at, (job) => (started = job)));
  return {
    at,
    writes,
    amend: (status) =>
      started === undefined
        ? { ...status, active: kept }
        : definedFields<CronJobStatus>({
            active: [...kept, referenceTo(started)],
            lastScheduleTime: formatTime(at),
            lastSuccessfulTime: status.lastSuccessfulTime,
          }),
  };
}

const alreadyActive = (cron: CronJob): ObjectEvent =>
  objectEvent(
    cron,
    'Normal',
    'JobAlreadyActive',
    'Not starting job because prior execution is running and concurrency policy is Forbid',
  );
