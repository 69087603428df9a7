/** The review of handed-in work. It is a second, slower replay, and changes no mark. */
import { isLastTask } from '../last-tasks.ts';
import type { Lesson } from '../lesson.ts';
import type { RepairReview } from '../review/review.ts';
import type { StepSummary } from '../struggle/step-summary.ts';

/** `failed` also stands for a review that reached its limit of events. */
export type MarkReview = ReviewedWork | 'failed';

interface ReviewedWork extends RepairReview {
  readonly step: string;
  /** Without one, the review only tests whether the work lasts, and whether it removed a safeguard. */
  readonly hasSolution: boolean;
}

/** Returns the solved step that gets a review: that of a challenge or an incident, or a last task. */
export function reviewedStepOf(
  {
    records = [],
    missing,
  }: { readonly records: readonly StepSummary[] | undefined; readonly missing: readonly string[] },
  { steps }: Lesson,
): StepSummary | undefined {
  const last = records.findLast(({ step }) => isLastTask(steps, step));
  return last?.solvedAt === undefined || missing.includes(last.step) ? undefined : last;
}

export const englishVerdicts: Readonly<Record<RepairReview['verdict'], string>> = {
  unrepaired: 'the repair is not complete',
  workaround: 'the cause remains',
  'not-lasting': 'does not last',
  'side-effects': 'has side effects',
  clean: 'no problems found',
};

/** Describes a review for the terminal and the CSV file. */
export const describeMarkReview = (review: MarkReview): string =>
  review === 'failed' ? 'failed or took too long' : englishVerdicts[review.verdict];
