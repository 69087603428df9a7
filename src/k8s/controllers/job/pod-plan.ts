/**
 * Plans which Pods a Job creates and deletes. The rules are those of pkg/controller/job
 * (job_controller.go, backoff_utils.go).
 */
import { keyOf } from '../../../api/object.ts';
import type { Job, Pod } from '../../../api/types.gen.ts';
import { type ApiWrite, hasTooManyUnschedulable, type Reason } from '../../client/index.ts';
import { countBy, take } from '../collections.ts';
import { isTerminating } from '../owner.ts';
import { createPod, deletePod } from '../pod-control.ts';
import { rankForDeletion } from '../pod-ranking.ts';
import {
  type Attempt,
  attemptNumber,
  endOf,
  isIndexed,
  noIndex,
  retriesPerIndex,
} from './attempts.ts';
import { untrack } from './counting.ts';
import { indexedPod, jobPod } from './job-pod.ts';
import { indexesOf, takenIndexes, type Tally } from './tally.ts';

export interface PodPlan {
  readonly writes: readonly ApiWrite[];
  readonly created: number;
  readonly deleted: readonly Pod[];
  /** The back-offs that hold Pods back. */
  readonly delaysMs: readonly number[];
}

/** A Pod that the Job lacks. Its body is built only if there is no back-off. */
interface Vacancy {
  readonly delayMs: number;
  readonly body: () => Pod;
}

const maxPodsPerReconcile = 500;
const firstBackoffMs = 10_000;
const maxBackoffMs = 600_000;

export const noPodChanges: PodPlan = { writes: [], created: 0, deleted: [], delaysMs: [] };

export const activeAfter = ({ active }: Tally, { created, deleted }: PodPlan): number =>
  active.length + created - deleted.length;

const podsOf = (attempts: readonly Attempt[]): Pod[] => attempts.map(({ pod }) => pod);

export function planPods(tally: Tally, hasEnded: boolean): PodPlan {
  const { job, active, attempts } = tally;
  const { name } = job.metadata;
  if (hasEnded) return stop(job, podsOf(active), ['{} has ended', name]);
  if (isTerminating(job)) return noPodChanges;
  if (job.spec.suspend) return withdraw(job, podsOf(active), ['{} is suspended', name]);
  const wanted = wantedPods(tally);
  const surplus = take(surplusOf(tally, wanted), maxPodsPerReconcile);
  if (surplus.length > 0) return withdraw(job, surplus, ['{} wants {} Pods', keyOf(job), wanted]);
  const missing = wanted - active.length - countBy(attempts, ({ state }) => state === 'awaited');
  return missing > 0 && !hasTooManyUnschedulable(podsOf(active))
    ? fill(job, vacanciesOf(tally, Math.min(missing, maxPodsPerReconcile)))
    : noPodChanges;
}

const stop = (job: Job, deleted: readonly Pod[], because: Reason): PodPlan => ({
  ...noPodChanges,
  deleted,
  writes: deleted.map((pod) => deletePod(job, pod, because)),
});

/** Stops Pods after removing their finalizers, so that they do not count as failures. */
function withdraw(job: Job, pods: readonly Pod[], because: Reason): PodPlan {
  const plan = stop(job, pods, because);
  return { ...plan, writes: [...pods.map((pod) => untrack(pod, because)), ...plan.writes] };
}

function fill(job: Job, vacancies: readonly Vacancy[]): PodPlan {
  const because: Reason = [
    '{} wants {} Pods at a time',
    job.metadata.name,
    job.spec.parallelism ?? 1,
  ];
  const writes = vacancies
    .filter(({ delayMs }) => delayMs === 0)
    .map(({ body }) => createPod(job, body(), because));
  const delaysMs = vacancies.map(({ delayMs }) => delayMs).filter((delayMs) => delayMs > 0);
  return { writes, created: writes.length, deleted: [], delaysMs };
}

function wantedPods({ job, active, successes, failedIndexes }: Tally): number {
  const { completions, parallelism = 1 } = job.spec;
  // The Pods of a work queue finish on their own once one of them has succeeded.
  if (completions === undefined) return successes > 0 ? active.length : parallelism;
  return Math.max(0, Math.min(parallelism, completions - successes - failedIndexes.size));
}

/** Returns the Pods without an index of their own, and then those that exceed the wanted number. */
function surplusOf({ job, active, nowMs }: Tally, wanted: number): Pod[] {
  const useful = isIndexed(job) ? new Set(indexesOf(active)).size : active.length;
  if (useful === active.length && useful <= wanted) return [];
  const pods = podsOf(active);
  const ranked = rankForDeletion(pods, pods, nowMs);
  if (!isIndexed(job)) return take(ranked, useful - wanted);
  const indexes = new Map(active.map(({ pod, index }) => [pod, index]));
  const holders = new Map(ranked.map((pod) => [indexes.get(pod), pod]));
  holders.delete(noIndex);
  const isHolder = (pod: Pod): boolean => holders.get(indexes.get(pod)) === pod;
  return [
    ...ranked.filter((pod) => !isHolder(pod)).reverse(),
    ...take(ranked.filter(isHolder), useful - wanted),
  ];
}

function vacanciesOf(tally: Tally, count: number): Vacancy[] {
  const { job, predecessors, nowMs } = tally;
  const delayMs = retriesPerIndex(job) ? 0 : jobBackoffMs(tally);
  if (!isIndexed(job)) {
    const shared = jobPod(job);
    return Array.from({ length: count }, () => ({ delayMs, body: () => shared }));
  }
  return takenIndexes(tally)
    .lowestMissing(count, job.spec.completions ?? 0)
    .map((index) => {
      const last = predecessors.get(index);
      return {
        delayMs: last ? backoffMs(attemptNumber(last), endOf(last), nowMs) : delayMs,
        body: () => indexedPod(job, index, last),
      };
    });
}

const latest = (times: readonly number[]): number => times.reduce((a, b) => Math.max(a, b), 0);

/** Returns the back-off for the failures since the last success. */
function jobBackoffMs({ attempts, nowMs }: Tally): number {
  const endsOf = (result: Attempt['state']): number[] =>
    attempts.filter(({ state }) => state === result).map(endOf);
  const failures = endsOf('failed');
  if (failures.length === 0) return 0;
  const lastSuccess = latest(endsOf('succeeded'));
  const streak = failures.filter((end) => end >= lastSuccess);
  return backoffMs(streak.length, latest(streak), nowMs);
}

export const backoffMs = (failures: number, sinceMs: number, nowMs: number): number =>
  failures === 0
    ? 0
    : Math.max(0, sinceMs + Math.min(maxBackoffMs, firstBackoffMs * 2 ** (failures - 1)) - nowMs);
