/**
 * Helpers for a Job's Pods: whether one has failed, when it finished, and its index. Upstream:
 * pkg/controller/job (job_controller.go, indexed_job_utils.go, backoff_utils.go).
 */
import { isPodReady, isPodTerminating, podCondition } from '../../../api/kinds/pod/queries.ts';
import type { Job, Pod } from '../../../api/types.gen.ts';
import { parseTime } from '../../../kernel/calendar.ts';
import { matchFailurePolicy } from './policies.ts';

export const trackingFinalizer = 'batch.kubernetes.io/job-tracking';
/** An annotation, and since 1.28 a label, too. */
export const indexName = 'batch.kubernetes.io/job-completion-index';
export const failuresName = 'batch.kubernetes.io/job-index-failure-count';
export const ignoredFailuresName = 'batch.kubernetes.io/job-index-ignored-failure-count';

export const isIndexed = ({ spec }: Job): boolean => spec.completionMode === 'Indexed';
export const hasLimitPerIndex = (job: Job): boolean =>
  isIndexed(job) && job.spec.backoffLimitPerIndex !== undefined;

export const hasTrackingFinalizer = ({ metadata }: Pod): boolean =>
  metadata.finalizers?.includes(trackingFinalizer) === true;

/** Whether a Pod is replaced only once it has failed, not as soon as it is terminating. */
export const replacesOnlyFailed = ({ spec }: Job): boolean =>
  spec.podReplacementPolicy === 'Failed' ||
  (spec.podFailurePolicy !== undefined && spec.podReplacementPolicy === undefined);

export function isJobPodFailed(job: Job, pod: Pod): boolean {
  if (pod.status?.phase === 'Failed') return true;
  if (replacesOnlyFailed(job)) return false;
  return isPodTerminating(pod) && pod.status?.phase !== 'Succeeded';
}

/** Whether the Pod failed and no rule ignores the failure. */
export const isCountedFailure = (job: Job, pod: Pod): boolean =>
  isJobPodFailed(job, pod) && matchFailurePolicy(job, pod).isCounted;

/** Returns the Pod's completion index, or undefined if it has no valid one. */
export function completionIndexOf({ spec }: Job, { metadata }: Pod): number | undefined {
  const text = metadata.annotations?.[indexName];
  if (text === undefined || !/^\d+$/.test(text)) return undefined;
  const index = Number(text);
  return index < (spec.completions ?? 0) ? index : undefined;
}

const countOf = ({ metadata }: Pod, annotation: string): number =>
  Number(metadata.annotations?.[annotation] ?? 0) || 0;

export const failuresOf = (pod: Pod): number => countOf(pod, failuresName);

/** Returns the counted plus the ignored failures of the Pod's index. */
export const allFailuresOf = (pod: Pod): number =>
  failuresOf(pod) + countOf(pod, ignoredFailuresName);

/** Whether this Pod's failure fails its index, so that it is not retried. */
export function isIndexFailed(job: Job, pod: Pod): boolean {
  if (!isJobPodFailed(job, pod)) return false;
  const { action, isCounted } = matchFailurePolicy(job, pod);
  if (action === 'FailIndex') return true;
  return isCounted && failuresOf(pod) >= (job.spec.backoffLimitPerIndex ?? 0);
}

/** When the last container ended, in ms since 1970. */
export function finishedAt(pod: Pod): number {
  const ends = (pod.status?.containerStatuses ?? []).map(
    ({ state }) => parseTime(state?.terminated?.finishedAt ?? '') ?? 0,
  );
  const last = Math.max(0, ...ends);
  if (last > 0 && !ends.includes(0)) return last;
  const ready = podCondition(pod, 'Ready');
  const since = ready?.status === 'False' ? ready.lastTransitionTime : undefined;
  const { deletionTimestamp, creationTimestamp } = pod.metadata;
  return parseTime(since ?? deletionTimestamp ?? creationTimestamp) ?? 0;
}

const firstDelayMs = 10_000;
const longestDelayMs = 600_000;

/** Returns the remaining backoff after consecutive failures, the last of them at `lastMs`. */
export function remainingDelay(failures: number, lastMs: number, nowMs: number): number {
  if (failures === 0) return 0;
  const delay = Math.min(firstDelayMs * 2 ** (failures - 1), longestDelayMs);
  return Math.max(0, lastMs + delay - nowMs);
}

/** Returns the remaining backoff of the whole Job, from the failures since its last success. */
export function jobDelay(job: Job, pods: readonly Pod[], nowMs: number): number {
  const succeeded = pods.filter(({ status }) => status?.phase === 'Succeeded').map(finishedAt);
  const since = Math.max(0, ...succeeded);
  const failed = pods
    .filter((pod) => isCountedFailure(job, pod))
    .map(finishedAt)
    .filter((at) => at >= since);
  return remainingDelay(failed.length, Math.max(0, ...failed), nowMs);
}

export const countReady = (pods: readonly Pod[]): number => pods.filter(isPodReady).length;
