/** Adds a Job's attempts to its stored status. Outcome, Pod writes and status are planned from this. */
import type { Job, JobStatus, Pod } from '../../../api/types.gen.ts';
import { parseTime } from '../../../kernel/calendar.ts';
import {
  type Attempt,
  attemptNumber,
  classifyAttempt,
  earlierAttempts,
  endOf,
  isIndexed,
  isLost,
  noIndex,
  retriesPerIndex,
} from './attempts.ts';
import { IndexSet } from './index-set.ts';

export interface Tally {
  readonly job: Job;
  readonly nowMs: number;
  readonly attempts: readonly Attempt[];
  readonly active: readonly Attempt[];
  readonly tracked: readonly Attempt[];
  readonly successes: number;
  readonly failures: number;
  readonly completedIndexes: IndexSet;
  readonly failedIndexes: IndexSet;
  /**
   * The last attempt at each index that waits for a retry under backoffLimitPerIndex. Only its Pod
   * holds the index's failure count, so it must stay until the next one exists.
   */
  readonly predecessors: ReadonlyMap<number, Attempt>;
  /** The time until activeDeadlineSeconds have passed, or Infinity. */
  readonly timeLeftMs: number;
}

export const indexesOf = (attempts: readonly Attempt[]): number[] =>
  attempts.map(({ index }) => index).filter((index) => index !== noIndex);

export function tallyJob(job: Job, pods: readonly Pod[], nowMs: number): Tally {
  const { completions = 0, backoffLimitPerIndex = Infinity } = job.spec;
  const stored = job.status ?? {};
  const attempts = pods.map((pod) => classifyAttempt(job, pod));
  const active = attempts.filter(({ state }) => state === 'active');
  const tracked = attempts.filter(({ isTracked }) => isTracked);
  const succeeded = countResults(stored, tracked, 'succeeded');
  const completedIndexes = isIndexed(job)
    ? IndexSet.parse(stored.completedIndexes, completions).with(indexesOf(succeeded.fresh))
    : IndexSet.empty;

  const lost = retriesPerIndex(job)
    ? tracked.filter((attempt) => attempt.isCountable && isLost(attempt))
    : [];
  const fatal = lost.filter(
    (attempt) =>
      attempt.state === 'failed' &&
      (attempt.rule?.action === 'FailIndex' ||
        earlierAttempts(attempt, 'failed') >= backoffLimitPerIndex),
  );
  const failedIndexes = retriesPerIndex(job)
    ? IndexSet.parse(stored.failedIndexes, completions).with(indexesOf(fatal))
    : IndexSet.empty;

  return {
    job,
    nowMs,
    attempts,
    active,
    tracked,
    successes: isIndexed(job) ? completedIndexes.size : succeeded.total,
    failures: countResults(stored, tracked, 'failed').total,
    completedIndexes,
    failedIndexes,
    predecessors:
      lost.length === 0
        ? new Map()
        : lastAttempts(lost, takenIndexes({ completedIndexes, failedIndexes, active })),
    timeLeftMs: timeLeftMs(job, nowMs),
  };
}

/** Returns the indexes that need no new Pod. */
export const takenIndexes = (
  tally: Pick<Tally, 'completedIndexes' | 'failedIndexes' | 'active'>,
): IndexSet => tally.completedIndexes.union(tally.failedIndexes).with(indexesOf(tally.active));

/** Counts all results of one kind. The fresh ones are not yet in the status in any form. */
function countResults(
  stored: JobStatus,
  tracked: readonly Attempt[],
  result: 'succeeded' | 'failed',
): { total: number; fresh: Attempt[] } {
  const listed = new Set(stored.uncountedTerminatedPods?.[result]);
  const fresh = tracked.filter(
    ({ state, isCountable, pod }) =>
      state === result && isCountable && !listed.has(pod.metadata.uid),
  );
  return { total: (stored[result] ?? 0) + listed.size + fresh.length, fresh };
}

function lastAttempts(lost: readonly Attempt[], taken: IndexSet): Map<number, Attempt> {
  const inOrder = lost
    .filter(({ index }) => !taken.has(index))
    .sort(
      (a, b) => a.index - b.index || attemptNumber(a) - attemptNumber(b) || endOf(a) - endOf(b),
    );
  return new Map(inOrder.map((attempt) => [attempt.index, attempt]));
}

function timeLeftMs({ spec, status }: Job, nowMs: number): number {
  if (spec.suspend || spec.activeDeadlineSeconds === undefined) return Infinity;
  const startMs = parseTime(status?.startTime ?? '') ?? nowMs;
  return Math.max(0, startMs + spec.activeDeadlineSeconds * 1000 - nowMs);
}
