/** The status of a Job. The rules are those of pkg/controller/job/job_controller.go. */
import { isPodFinished, isPodReady, isPodTerminating } from '../../../api/kinds/pod/queries.ts';
import type {
  Job,
  JobCondition,
  JobStatus,
  UncountedTerminatedPods,
} from '../../../api/types.gen.ts';
import { formatTime } from '../../../kernel/calendar.ts';
import { releaseHas } from '../../../lib/kubernetes/differences.ts';
import { type ApiWrite, type ObjectEvent, objectEvent } from '../../client/index.ts';
import { countBy } from '../collections.ts';
import { findCondition } from '../condition.ts';
import { definedFields, statusWrite, statusWriteIfChanged, unlessEmpty } from '../results.ts';
import { isIndexed, retriesPerIndex } from './attempts.ts';
import { advanceCounting, untrack } from './counting.ts';
import { announcements, type Outcome, trueCondition } from './outcome.ts';
import { activeAfter, type PodPlan } from './pod-plan.ts';
import type { Tally } from './tally.ts';

const suspended = {
  status: 'True',
  event: 'Suspended',
  reason: 'JobSuspended',
  message: 'Job suspended',
};
const resumed = { status: 'False', event: 'Resumed', reason: 'JobResumed', message: 'Job resumed' };

/** Returns the change of spec.suspend that the status does not show yet. */
export function suspensionChange(job: Job): typeof suspended | undefined {
  const wanted = job.spec.suspend ? suspended : resumed;
  const shown = trueCondition(job, 'Suspended') ? suspended : resumed;
  return wanted === shown ? undefined : wanted;
}

/** Writes the status as it is after a plan, and then frees the Pods that it accounts for. */
export function reportJob(
  tally: Tally,
  plan: PodPlan,
  outcome: Outcome | undefined,
  release: string,
): ApiWrite[] {
  const { job, attempts, completedIndexes, failedIndexes } = tally;
  const { name } = job.metadata;
  const now = formatTime(tally.nowMs);
  const { succeeded, failed, settled } = advanceCounting(tally, outcome);
  const active = activeAfter(tally, plan);
  const terminating =
    countBy(attempts, ({ pod }) => isPodTerminating(pod) && !isPodFinished(pod)) +
    plan.deleted.length;
  // An outcome settles every tracked Pod, so without settled Pods all are counted.
  const final = settled.length === 0 && terminating === 0 ? outcome : undefined;
  const status = definedFields<JobStatus>({
    active: active || undefined,
    completedIndexes: completedIndexes.toString() || undefined,
    failed: failed.counted || undefined,
    failedIndexes: retriesPerIndex(job) ? failedIndexes.toString() : undefined,
    ready: countBy(tally.active, ({ pod }) => isPodReady(pod)) - countBy(plan.deleted, isPodReady),
    startTime: startTimeOf(job, now, release),
    succeeded: (isIndexed(job) ? completedIndexes.size : succeeded.counted) || undefined,
    terminating,
    uncountedTerminatedPods: definedFields<UncountedTerminatedPods>({
      succeeded: unlessEmpty([...succeeded.listed]),
      failed: unlessEmpty([...failed.listed]),
    }),
    conditions: unlessEmpty(conditionsOf(job, outcome, final !== undefined, now)),
    completionTime: final?.result === 'Complete' ? now : undefined,
  });
  const writes = final
    ? [
        {
          ...statusWrite('Job', job, status, ['{} has ended: {}', name, final.reason]),
          done: () => finalEvent(job, final),
        },
      ]
    : statusWriteIfChanged('Job', job, status, ['{} Pods of {} are active', active, name]);
  return [...writes, ...settled.map((pod) => untrack(pod, ['{} is counted', pod.metadata.name]))];
}

function startTimeOf(job: Job, now: string, release: string): string | undefined {
  const stored = job.status?.startTime;
  if (job.spec.suspend) return releaseHas(release, 'mutableSuspendedJobs') ? undefined : stored;
  return suspensionChange(job) === resumed ? now : (stored ?? now);
}

function conditionsOf(
  job: Job,
  outcome: Outcome | undefined,
  isFinal: boolean,
  now: string,
): JobCondition[] {
  const conditions = [...(job.status?.conditions ?? [])];
  if (outcome && !findCondition(conditions, announcements[outcome.result]))
    conditions.push(newCondition(announcements[outcome.result], outcome, now));
  const change = suspensionChange(job);
  if (change) {
    const at = conditions.findIndex(({ type }) => type === 'Suspended');
    conditions[at < 0 ? conditions.length : at] = newCondition('Suspended', change, now);
  }
  if (outcome && isFinal) conditions.push(newCondition(outcome.result, outcome, now));
  return conditions;
}

const newCondition = (
  type: string,
  { status = 'True', reason, message }: { status?: string; reason: string; message: string },
  now: string,
): JobCondition => ({ type, status, lastProbeTime: now, lastTransitionTime: now, reason, message });

const finalEvent = (job: Job, { result, reason, message }: Outcome): ObjectEvent =>
  result === 'Complete'
    ? objectEvent(job, 'Normal', 'Completed', 'Job completed')
    : objectEvent(job, 'Warning', reason, message);
