/** Plays a lesson's first solution in a new cluster, up to the end of a step. */
import type { TraceEntry } from '../../kernel/index.ts';
import { Learner } from '../check/learner.ts';
import type { LearnerAction, LessonModule, Solutions } from '../course.ts';
import type { PlacedAction } from '../read/index.ts';
import { goalTimeoutMs } from '../solution-limits.ts';

export interface SolvedLesson {
  readonly module: LessonModule;
  readonly solutions: Solutions;
}

export const unplaced = (action: LearnerAction): PlacedAction => ({
  ...action,
  place: { file: '', line: 0 },
});

/** Returns the learner at the moment when the step is solved, or when that has timed out. */
export function solveUpTo(
  { module: { lesson, waits }, solutions: [solution = {}] }: SolvedLesson,
  step: string,
  observe?: (entry: TraceEntry) => void,
): Learner {
  const learner = new Learner(lesson, 0, observe);
  learner.setUp();
  for (const { id, predict } of lesson.steps) {
    learner.begin(id);
    learner.act((solution[id] ?? []).map(unplaced));
    learner.until(() => learner.isSolved, goalTimeoutMs(waits, id));
    if (id === step) break;
    learner.until(() => learner.isAnswered, predict?.afterMs ?? 0);
    learner.settle(waits?.[id] ?? 0);
  }
  return learner;
}
