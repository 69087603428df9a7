/**
 * Limits for work that cannot pause. Each is a count, never a time or the size of the JavaScript
 * stack, so that every engine stops at the same point. The depths fit in the smallest stack, the
 * 450 kB of a worker in Chromium: check a change with `node --stack-size=400`.
 */

/** Ends the command or request that exceeds a limit. The message names the limit. */
export class LimitError extends Error {
  override readonly name = 'LimitError';

  /** @param unit what is counted, such as `levels of nesting`. */
  constructor(limit: number, unit: string) {
    const digits = String(limit).replace(/\B(?=(\d{3})+$)/g, ',');
    super(`exceeds Kubarium's limit of ${digits} ${unit}`);
  }
}

/** Returns `count`. Throws a LimitError if it is greater than `limit`. */
export function checkLimit(count: number, limit: number, unit: string): number {
  if (count > limit) throw new LimitError(limit, unit);
  return count;
}

/** The longest text that a program may build in one value: a variable, a line or a padded field. */
const maxTextLength = 32_000_000;
/** The most items that a program may build in one list. */
const maxListLength = 2_000_000;

export const checkTextLength = (length: number): number =>
  checkLimit(length, maxTextLength, 'characters in one value');

export const checkListLength = (length: number): number =>
  checkLimit(length, maxListLength, 'items in one list');

/** The deepest nesting in the source of a script, an expression or a template. */
const maxNesting = 100;

export const checkNesting = (depth: number): number =>
  checkLimit(depth, maxNesting, 'levels of nesting');

/** Counts the depth of a recursive parser or interpreter. */
export class Nesting {
  depth = 0;
  private readonly limit: number;
  private readonly unit: string;

  constructor(limit = maxNesting, unit = 'levels of nesting') {
    this.limit = limit;
    this.unit = unit;
  }

  enter(): void {
    this.depth = checkLimit(this.depth + 1, this.limit, this.unit);
  }

  leave(): void {
    this.depth -= 1;
  }

  /** Runs `work` one level deeper. */
  within<Result>(work: () => Result): Result {
    this.enter();
    try {
      return work();
    } finally {
      this.leave();
    }
  }
}

/** A step budget for a computation that cannot pause. */
export class StepBudget {
  private readonly limit: number;
  private readonly unit: string;
  private left: number;

  constructor(limit: number, unit = 'steps in one computation') {
    this.limit = limit;
    this.unit = unit;
    this.left = limit;
  }

  get spent(): number {
    return this.limit - this.left;
  }

  /** Whether more than half is spent. Callers with a budget per item then start a new one. */
  get isHalfSpent(): boolean {
    return this.left < this.limit / 2;
  }

  spend(steps = 1): void {
    this.left -= steps;
    if (this.left < 0) throw new LimitError(this.limit, this.unit);
  }
}
