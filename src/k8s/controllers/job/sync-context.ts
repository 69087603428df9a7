/**
 * A Job's state at the start of a sync: its Pod counts, its indexes, and whether it must finish.
 * Upstream: pkg/controller/job/job_controller.go (syncJob, before it manages Pods).
 */
import { isPodActive, isPodFinished, isPodTerminating } from '../../../api/kinds/pod/queries.ts';
import type { Job, JobCondition, Pod } from '../../../api/types.gen.ts';
import { parseTime } from '../../../kernel/calendar.ts';
import type { ReconcileView } from '../../client/index.ts';
import { findCondition } from '../condition.ts';
import {
  containsIndex,
  type Intervals,
  parseIntervals,
  countIndexes,
  withIndexes,
} from './intervals.ts';
import {
  allFailuresOf,
  finishedAt,
  hasLimitPerIndex,
  completionIndexOf,
  isCountedFailure,
  isJobPodFailed,
  isIndexed,
  isIndexFailed,
  hasTrackingFinalizer,
} from './job-pods.ts';
import { matchFailurePolicy, matchSuccessPolicy } from './policies.ts';

/** Whether a Job succeeds or fails, with the condition's reason and message. */
export interface JobFinish {
  readonly isSuccess: boolean;
  readonly reason: string;
  readonly message: string;
}

export interface JobSyncContext {
  readonly job: Job;
  readonly pods: readonly Pod[];
  readonly active: readonly Pod[];
  readonly terminating: number;
  readonly succeeded: number;
  readonly failed: number;
  /** The succeeded indexes in the status. `succeededIndexes` adds those that succeeded since. */
  readonly knownIndexes: Intervals;
  readonly succeededIndexes: Intervals;
  readonly failedIndexes: Intervals;
  /** The last failed Pod of each index that will be retried. It holds the index's failure count. */
  readonly lastFailed: ReadonlyMap<number, Pod>;
  readonly nowMs: number;
  readonly release: string;
  readonly verdict: JobFinish | undefined;
}

export function newJobSyncContext(
  job: Job,
  pods: readonly Pod[],
  { nowMs, release }: ReconcileView,
): JobSyncContext {
  const active = pods.filter(isPodActive);
  const succeededUncounted = new Set(job.status?.uncountedTerminatedPods?.succeeded);
  const failedUncounted = new Set(job.status?.uncountedTerminatedPods?.failed);
  const isNew = (known: ReadonlySet<string>, pod: Pod) =>
    hasTrackingFinalizer(pod) &&
    !known.has(pod.metadata.uid) &&
    (!isIndexed(job) || completionIndexOf(job, pod) !== undefined);
  const succeededPods = pods.filter(
    (pod) => pod.status?.phase === 'Succeeded' && isNew(succeededUncounted, pod),
  );
  const lost = pods.filter((pod) => isCountedFailure(job, pod) && isNew(failedUncounted, pod));
  const completions = job.spec.completions ?? 0;
  const knownIndexes = parseIntervals(job.status?.completedIndexes, completions);
  const succeededIndexes = isIndexed(job)
    ? withIndexes(
        knownIndexes,
        succeededPods.flatMap((pod) => completionIndexOf(job, pod) ?? []),
      )
    : [];
  const failedIndexes = hasLimitPerIndex(job) ? calculateFailedIndexes(job, pods) : [];
  const counted = {
    job,
    pods,
    active,
    nowMs,
    release,
    knownIndexes,
    succeededIndexes,
    failedIndexes,
    terminating: pods.filter((pod) => isPodTerminating(pod) && !isPodFinished(pod)).length,
    succeeded: isIndexed(job)
      ? countIndexes(succeededIndexes)
      : (job.status?.succeeded ?? 0) + succeededUncounted.size + succeededPods.length,
    failed: (job.status?.failed ?? 0) + failedUncounted.size + lost.length,
    lastFailed: lastFailedOf(job, pods, succeededIndexes, failedIndexes),
    verdict: undefined,
  };
  return { ...counted, verdict: finishOf(counted) };
}

function calculateFailedIndexes(job: Job, pods: readonly Pod[]): Intervals {
  const known = parseIntervals(job.status?.failedIndexes, job.spec.completions ?? 0);
  const lost = pods.filter((pod) => hasTrackingFinalizer(pod) && isIndexFailed(job, pod));
  return withIndexes(
    known,
    lost.flatMap((pod) => completionIndexOf(job, pod) ?? []),
  );
}

function lastFailedOf(
  job: Job,
  pods: readonly Pod[],
  succeeded: Intervals,
  failed: Intervals,
): ReadonlyMap<number, Pod> {
  const last = new Map<number, Pod>();
  if (!hasLimitPerIndex(job)) return last;
  const running = new Set(pods.filter(isPodActive).map((pod) => completionIndexOf(job, pod)));
  for (const pod of pods) {
    const index = completionIndexOf(job, pod);
    if (index === undefined || !hasTrackingFinalizer(pod) || !isJobPodFailed(job, pod)) continue;
    if (running.has(index) || containsIndex(succeeded, index) || containsIndex(failed, index))
      continue;
    const other = last.get(index);
    const isLater =
      other === undefined ||
      allFailuresOf(pod) > allFailuresOf(other) ||
      (allFailuresOf(pod) === allFailuresOf(other) && finishedAt(pod) >= finishedAt(other));
    if (isLater) last.set(index, pod);
  }
  return last;
}

/** An existing condition wins. Then come the failure policy, the backoff limit and the deadline. */
function finishOf(context: JobSyncContext): JobFinish | undefined {
  const { job, pods } = context;
  const met = findCondition(job.status?.conditions, 'SuccessCriteriaMet');
  if (met?.status === 'True') return fromCondition(met, true);
  const target = findCondition(job.status?.conditions, 'FailureTarget');
  if (target?.status === 'True') return fromCondition(target, false);
  for (const pod of pods) {
    const { message } = isJobPodFailed(job, pod) ? matchFailurePolicy(job, pod) : {};
    if (message !== undefined) return failWith('PodFailurePolicy', message);
  }
  if (context.failed > (job.spec.backoffLimit ?? 6) || pastBackoffLimitOnFailure(context)) {
    return failWith('BackoffLimitExceeded', 'Job has reached the specified backoff limit');
  }
  if (untilActiveDeadline(context) === 0) {
    return failWith('DeadlineExceeded', 'Job was active longer than specified deadline');
  }
  return isIndexed(job) ? indexedFinishOf(context) : undefined;
}

const fromCondition = (
  { reason = '', message = '' }: JobCondition,
  isSuccess: boolean,
): JobFinish => ({
  isSuccess,
  reason,
  message,
});
const failWith = (reason: string, message: string): JobFinish => ({
  isSuccess: false,
  reason,
  message,
});

function indexedFinishOf({
  job,
  failedIndexes,
  succeededIndexes,
}: JobSyncContext): JobFinish | undefined {
  const { maxFailedIndexes, completions = 0 } = job.spec;
  const failed = countIndexes(failedIndexes);
  if (maxFailedIndexes !== undefined && failed > maxFailedIndexes) {
    return failWith(
      'MaxFailedIndexesExceeded',
      'Job has exceeded the specified maximal number of failed indexes',
    );
  }
  if (failed > 0 && failed + countIndexes(succeededIndexes) >= completions) {
    return failWith('FailedIndexes', 'Job has failed indexes');
  }
  const message = matchSuccessPolicy(job, succeededIndexes);
  return message === undefined ? undefined : { isSuccess: true, reason: 'SuccessPolicy', message };
}

/** With restartPolicy OnFailure, the backoff limit applies to container restarts. */
function pastBackoffLimitOnFailure({ job, pods }: JobSyncContext): boolean {
  if (job.spec.template.spec?.restartPolicy !== 'OnFailure') return false;
  let restarts = 0;
  for (const { status } of pods) {
    if (status?.phase !== 'Running' && status?.phase !== 'Pending') continue;
    const all = [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])];
    for (const { restartCount } of all) restarts += restartCount;
  }
  return restarts > 0 && restarts >= (job.spec.backoffLimit ?? 6);
}

/** Returns the ms until activeDeadlineSeconds, or undefined if there is no deadline. */
export function untilActiveDeadline({ job, nowMs }: JobSyncContext): number | undefined {
  const { activeDeadlineSeconds, suspend } = job.spec;
  if (activeDeadlineSeconds === undefined || suspend) return undefined;
  const since = parseTime(job.status?.startTime ?? '') ?? nowMs;
  return Math.max(0, since + activeDeadlineSeconds * 1000 - nowMs);
}
