/** Decides which of two results of a lesson is the better one, also where the lesson is not at hand. */

export interface StepScore {
  /** The solved steps. Only their number matters. */
  readonly reached?: { readonly length: number } | undefined;
  /** Set for an assignment, whose points decide. */
  readonly grade?: { readonly points: number } | undefined;
  /** The lesson's edition. Defaults to 1. */
  readonly edition?: number | undefined;
  /** The number of steps of each edition, if one has inserted or retired a step. */
  readonly stepCounts?: readonly number[] | undefined;
}

export const isStepCounts = (value: unknown): value is readonly number[] =>
  Array.isArray(value) &&
  value.length <= 100 &&
  value.every((each: number) => Number.isInteger(each) && each >= 0);

/** Returns the number of steps of a result's edition. For an older result, only `other` has it. */
export function stepCountOf(
  score: StepScore | undefined,
  other: StepScore | undefined,
): number | undefined {
  const index = (score?.edition ?? 1) - 1;
  return score?.stepCounts?.[index] ?? other?.stepCounts?.[index];
}

/** Returns an assignment's points, or else the number of solved steps. */
export const pointsIn = (score: StepScore | undefined): number =>
  score?.grade?.points ?? score?.reached?.length ?? 0;

/** Returns a positive number if `a` has the higher mark: more points, or else a larger share of the steps. */
export function compareMarks(a: StepScore | undefined, b: StepScore | undefined): number {
  return a?.grade || b?.grade ? comparePoints(a, b) : compareShares(a, b);
}

/** Returns a positive number if `a` is better: by points, then by the share of solved steps, then by their number. */
export const compareScores = (a: StepScore | undefined, b: StepScore | undefined): number =>
  comparePoints(a, b) || compareShares(a, b) || solvedIn(a) - solvedIn(b);

const solvedIn = (score: StepScore | undefined): number => score?.reached?.length ?? 0;

const comparePoints = (a: StepScore | undefined, b: StepScore | undefined): number =>
  (a?.grade?.points ?? 0) - (b?.grade?.points ?? 0);

function compareShares(a: StepScore | undefined, b: StepScore | undefined): number {
  const [stepsA, stepsB] = [stepCountOf(a, b), stepCountOf(b, a)];
  return stepsA && stepsB ? solvedIn(a) * stepsB - solvedIn(b) * stepsA : solvedIn(a) - solvedIn(b);
}
