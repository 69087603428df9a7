/** Finds the moment of an assignment's step at which its goals had the most points together. */
import { sumOfPoints } from '../results/points.ts';
import type { GoalProgress } from './goal-progress.ts';

export class BestMoment {
  /** The ids of the goals that count. */
  earned: readonly string[] = [];
  private points = 0;
  private readonly all: readonly GoalProgress[];
  /** The goals whose condition was true when the step began. */
  private trueAtStart: ReadonlySet<GoalProgress> | undefined;

  constructor(all: readonly GoalProgress[]) {
    this.all = all;
  }

  /** Looks at the goals after an evaluation. The first call is the start of the step. */
  update(): void {
    const { all } = this;
    const trueAtStart = (this.trueAtStart ??= new Set(
      all.filter(({ isMet, dueAt }) => isMet || dueAt !== undefined),
    ));
    const isSolved = all.every(({ isMet }) => isMet);
    // A replay repeats a step's trials as a whole, so it cannot confirm some of them.
    const met = all.filter(({ isMet, isTrial }) => isMet && (isSolved || !isTrial));
    if (!isSolved && met.every((each) => trueAtStart.has(each))) return;
    const points = sumOfPoints(met.map(({ goal }) => goal));
    if (points < this.points) return;
    this.points = points;
    this.earned = met.map(({ goal }) => goal.id);
  }
}
