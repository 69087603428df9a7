/**
 * Tracks finished Pods in a Job's status. Each is first recorded by UID, then loses its finalizer,
 * and is then counted. So no Pod is missed or counted twice, whatever fails in between. Upstream:
 * pkg/controller/job/job_controller.go (trackJobStatusAndRemoveFinalizers).
 */
import type { Job, JobCondition, JobStatus, Pod } from '../../../api/types.gen.ts';
import { formatTime } from '../../../kernel/calendar.ts';
import { releaseHas } from '../../../lib/kubernetes/differences.ts';
import { findCondition } from '../condition.ts';
import { formatIntervals, countIndexes } from './intervals.ts';
import {
  countReady,
  hasLimitPerIndex,
  completionIndexOf,
  isCountedFailure,
  isJobPodFailed,
  isIndexed,
  hasTrackingFinalizer,
} from './job-pods.ts';
import type { JobSyncContext, JobFinish } from './sync-context.ts';
import type { ManageJobResult } from './manage.ts';

/** The maximum number of uncounted UIDs in the status. */
const uncountedMax = 500;

export interface TrackedJobStatus {
  readonly status: JobStatus;
  /** The recorded Pods, whose finalizers can be removed. */
  readonly counted: readonly Pod[];
  /** The final condition, if the Job finishes with this status. */
  readonly end?: JobCondition;
}

/** @param verdict how the Job finishes, if that is decided. */
export function trackJobStatus(
  context: JobSyncContext,
  managed: ManageJobResult,
  verdict: JobFinish | undefined,
): TrackedJobStatus {
  const { job } = context;
  const tracked = new Set(
    context.pods.filter(hasTrackingFinalizer).map(({ metadata }) => metadata.uid),
  );
  const before = job.status?.uncountedTerminatedPods ?? {};
  const still = (uids: readonly string[] = []) => uids.filter((uid) => tracked.has(uid));
  const noted = recordFinishedPods(context, still(before.succeeded), still(before.failed), verdict);
  const gone = (uids: readonly string[] = []) => uids.length - still(uids).length;
  const status = {
    ...counts(context, managed, {
      succeeded: (job.status?.succeeded ?? 0) + gone(before.succeeded),
      failed: (job.status?.failed ?? 0) + gone(before.failed),
    }),
    uncountedTerminatedPods: {
      ...(noted.succeeded.length === 0 ? {} : { succeeded: noted.succeeded }),
      ...(noted.failed.length === 0 ? {} : { failed: noted.failed }),
    },
  };
  const conditions = withSuspendedCondition(context, withInterimCondition(context, verdict));
  const isOpen =
    noted.counted.length > 0 ||
    noted.succeeded.length + noted.failed.length > 0 ||
    (status.terminating ?? 0) > 0;
  if (verdict === undefined || isOpen) {
    return { status: withConditions(status, conditions), counted: noted.counted };
  }
  const end = condition(verdict.isSuccess ? 'Complete' : 'Failed', verdict, context.nowMs);
  const time = formatTime(context.nowMs);
  return {
    status: {
      ...withConditions(status, [...conditions, end]),
      ...(verdict.isSuccess ? { completionTime: time } : {}),
    },
    counted: [],
    end,
  };
}

interface Counts {
  readonly succeeded: number;
  readonly failed: number;
}

function counts(context: JobSyncContext, managed: ManageJobResult, known: Counts): JobStatus {
  const { job, active, nowMs } = context;
  const deleted = new Set(managed.deleted);
  const ready = countReady(active.filter((pod) => !deleted.has(pod)));
  const succeeded = isIndexed(job) ? countIndexes(context.succeededIndexes) : known.succeeded;
  const { startTime } = job.status ?? {};
  const started = isResumed(job) || startTime === undefined ? formatTime(nowMs) : startTime;
  return {
    ...(managed.active === 0 ? {} : { active: managed.active }),
    ...(isIndexed(job) && context.succeededIndexes.length > 0
      ? { completedIndexes: formatIntervals(context.succeededIndexes) }
      : {}),
    ...(known.failed === 0 ? {} : { failed: known.failed }),
    ...(hasLimitPerIndex(job) ? { failedIndexes: formatIntervals(context.failedIndexes) } : {}),
    ready,
    ...(job.spec.suspend &&
    (startTime === undefined || releaseHas(context.release, 'mutableSuspendedJobs'))
      ? {}
      : { startTime: started }),
    ...(succeeded === 0 ? {} : { succeeded }),
    terminating: context.terminating + managed.deleted.length,
  };
}

/** Adds finished Pods to the list of uncounted Pods. */
function recordFinishedPods(
  context: JobSyncContext,
  succeeded: readonly string[],
  failed: readonly string[],
  verdict: JobFinish | undefined,
): { succeeded: readonly string[]; failed: readonly string[]; counted: readonly Pod[] } {
  const { job } = context;
  const succeededUids = [...succeeded];
  const failedUids = [...failed];
  const counted: Pod[] = [];
  const isJobFailed = verdict !== undefined && !verdict.isSuccess;
  for (const pod of context.pods) {
    if (!hasTrackingFinalizer(pod) || !mayBeReleased(context, pod, verdict)) continue;
    counted.push(pod);
    const { uid } = pod.metadata;
    const isKnown = isIndexed(job) && completionIndexOf(job, pod) === undefined;
    if (pod.status?.phase === 'Succeeded' && !failed.includes(uid)) {
      // In an indexed Job, the index is enough to count a Pod only once.
      if (!isIndexed(job) && !succeededUids.includes(uid)) succeededUids.push(uid);
    } else if (
      (isCountedFailure(job, pod) || (isJobFailed && !isJobPodFailed(job, pod))) &&
      !isKnown &&
      !failedUids.includes(uid)
    )
      failedUids.push(uid);
    if (succeededUids.length + failedUids.length >= uncountedMax) break;
  }
  return { succeeded: succeededUids, failed: failedUids, counted };
}

function mayBeReleased(
  { job, lastFailed }: JobSyncContext,
  pod: Pod,
  verdict: JobFinish | undefined,
): boolean {
  if (job.metadata.deletionTimestamp !== undefined || verdict !== undefined) return true;
  if (pod.status?.phase === 'Succeeded') return true;
  if (!isJobPodFailed(job, pod)) return false;
  const index = completionIndexOf(job, pod);
  return index === undefined || lastFailed.get(index) !== pod;
}

/**
 * Adds SuccessCriteriaMet or FailureTarget, which hold until all Pods have stopped and are counted.
 */
function withInterimCondition(
  { job, nowMs }: JobSyncContext,
  verdict: JobFinish | undefined,
): readonly JobCondition[] {
  const conditions = job.status?.conditions ?? [];
  if (verdict === undefined) return conditions;
  const type = verdict.isSuccess ? 'SuccessCriteriaMet' : 'FailureTarget';
  if (findCondition(conditions, type) !== undefined) return conditions;
  return [...conditions, condition(type, verdict, nowMs)];
}

/** Whether the Job was suspended and is no longer. */
const isResumed = (job: Job): boolean =>
  !job.spec.suspend && findCondition(job.status?.conditions, 'Suspended')?.status === 'True';

/** Returns the Event reason if the Suspended condition must change. */
export function suspensionChange(job: Job): 'Suspended' | 'Resumed' | undefined {
  if (isResumed(job)) return 'Resumed';
  const known = findCondition(job.status?.conditions, 'Suspended')?.status === 'True';
  return job.spec.suspend && !known ? 'Suspended' : undefined;
}

function withSuspendedCondition(
  { job, nowMs }: JobSyncContext,
  conditions: readonly JobCondition[],
): readonly JobCondition[] {
  const change = suspensionChange(job);
  if (change === undefined) return conditions;
  const details =
    change === 'Suspended'
      ? { reason: 'JobSuspended', message: 'Job suspended' }
      : { reason: 'JobResumed', message: 'Job resumed' };
  const next = {
    ...condition('Suspended', details, nowMs),
    status: change === 'Suspended' ? 'True' : 'False',
  };
  const at = conditions.findIndex(({ type }) => type === 'Suspended');
  return at < 0 ? [...conditions, next] : conditions.with(at, next);
}

const condition = (
  type: string,
  { reason, message }: Omit<JobFinish, 'isSuccess'>,
  nowMs: number,
): JobCondition => ({
  type,
  status: 'True',
  lastProbeTime: formatTime(nowMs),
  lastTransitionTime: formatTime(nowMs),
  reason,
  message,
});

const withConditions = (status: JobStatus, conditions: readonly JobCondition[]): JobStatus =>
  conditions.length === 0 ? status : { ...status, conditions };
