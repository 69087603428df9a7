/** The sums of a plan's tasks. */
import type { PlanTask } from '../../../worker/for-plans.ts';
import { roundPoints } from '../../learning/plan/format.ts';
import { factsOf } from '../../learning/plan/task-facts.ts';
import { editorMessages } from './messages.ts';

/** Returns a line such as "5 tasks · 1 h 20 min · 30 points". */
export function totalsOf(tasks: readonly PlanTask[]): string {
  const minutes = tasks.reduce((sum, task) => sum + factsOf(task).minutes, 0);
  const points = tasks.reduce((sum, task) => sum + task.points, 0);
  return editorMessages.current.totals(tasks.length, minutes, roundPoints(points));
}
