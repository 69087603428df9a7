/**
 * Decides whether a Job has succeeded or failed. The rules are those of pkg/controller/job
 * (job_controller.go, success_policy.go).
 */
import type { Job, JobCondition, SuccessPolicyRule } from '../../../api/types.gen.ts';
import { sumBy } from '../collections.ts';
import { findCondition } from '../condition.ts';
import { containerStatusesOf, isIndexed } from './attempts.ts';
import { IndexSet } from './index-set.ts';
import type { Tally } from './tally.ts';

export interface Outcome {
  readonly result: 'Complete' | 'Failed';
  readonly reason: string;
  readonly message: string;
}

export const jobResults = ['Complete', 'Failed'] as const;

/** The conditions that announce a result while the Job's last Pods are still ending. */
export const announcements = { Complete: 'SuccessCriteriaMet', Failed: 'FailureTarget' } as const;

/** The usual outcome: enough Pods have succeeded, and none is active. */
export const completionsReached: Outcome = {
  result: 'Complete',
  reason: 'CompletionsReached',
  message: 'Reached expected number of succeeded pods',
};

interface Rule extends Omit<Outcome, 'message'> {
  /** Returns the message if the rule applies. */
  readonly check: (tally: Tally) => string | false | undefined;
}

/** The outcomes that end a Job even while Pods are active. The first that applies wins. */
const rules: readonly Rule[] = [
  {
    result: 'Failed',
    reason: 'PodFailurePolicy',
    check: ({ attempts }) => attempts.find(({ rule }) => rule?.action === 'FailJob')?.rule?.message,
  },
  {
    result: 'Failed',
    reason: 'BackoffLimitExceeded',
    check: (tally) => {
      const limit = tally.job.spec.backoffLimit ?? 6;
      const isExceeded = tally.failures > limit || countRestarts(tally) >= Math.max(1, limit);
      return isExceeded && 'Job has reached the specified backoff limit';
    },
  },
  {
    result: 'Failed',
    reason: 'DeadlineExceeded',
    check: ({ timeLeftMs }) => timeLeftMs === 0 && 'Job was active longer than specified deadline',
  },
  {
    result: 'Failed',
    reason: 'MaxFailedIndexesExceeded',
    check: ({ job, failedIndexes }) =>
      failedIndexes.size > (job.spec.maxFailedIndexes ?? Infinity) &&
      'Job has exceeded the specified maximal number of failed indexes',
  },
  {
    result: 'Failed',
    reason: 'FailedIndexes',
    check: ({ job, failedIndexes, successes }) =>
      failedIndexes.size > 0 &&
      failedIndexes.size + successes >= (job.spec.completions ?? 0) &&
      'Job has failed indexes',
  },
  {
    result: 'Complete',
    reason: 'SuccessPolicy',
    check: (tally) => {
      const position =
        tally.job.spec.successPolicy?.rules.findIndex((rule) => isMet(rule, tally)) ?? -1;
      return isIndexed(tally.job) && position >= 0 && `Matched rules at index ${position}`;
    },
  },
];

export function trueCondition({ status }: Job, type: string): JobCondition | undefined {
  const condition = findCondition(status?.conditions, type);
  return condition?.status === 'True' ? condition : undefined;
}

/** Returns the outcome that is already announced, or else that of the first rule that applies. */
export function forcedOutcome(tally: Tally): Outcome | undefined {
  for (const result of jobResults) {
    const announced = trueCondition(tally.job, announcements[result]);
    if (announced)
      return { result, reason: announced.reason ?? '', message: announced.message ?? '' };
  }
  for (const { result, reason, check } of rules) {
    const message = check(tally);
    if (message) return { result, reason, message };
  }
  return undefined;
}

/** Counts the retries that happen inside Pods, under the restartPolicy OnFailure. */
function countRestarts({ job, attempts }: Tally): number {
  if (job.spec.template.spec?.restartPolicy !== 'OnFailure') return 0;
  const live = attempts.filter(
    ({ pod: { status } }) => status?.phase === 'Running' || status?.phase === 'Pending',
  );
  return sumBy(live, ({ pod }) =>
    sumBy(containerStatusesOf(pod), ({ restartCount }) => restartCount),
  );
}

function isMet(
  { succeededIndexes, succeededCount }: SuccessPolicyRule,
  { job, completedIndexes }: Tally,
): boolean {
  if (succeededIndexes === undefined) return completedIndexes.size >= (succeededCount ?? 0);
  const named = IndexSet.parse(succeededIndexes, job.spec.completions ?? 0);
  const outstanding = completedIndexes.union(named).size - completedIndexes.size;
  return named.size - outstanding >= (succeededCount ?? named.size);
}
