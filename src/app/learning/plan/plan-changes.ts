/** Lists what a revision of a plan changes for a learner. */
import type { CoursePlan, PlanTask, PlanWeek } from '../../../worker/for-plans.ts';
import { placedTasksOf } from './schedule.ts';

export type PlanChange =
  | { readonly is: 'added' | 'moved'; readonly task: PlanTask; readonly week: PlanWeek }
  | { readonly is: 'removed' | 'replaced' | 'reworded'; readonly task: PlanTask }
  | { readonly is: 'points'; readonly task: PlanTask; readonly before: number }
  | { readonly is: 'due'; readonly week: PlanWeek };

const lessonOf = (task: PlanTask): string => (task.kind === 'exam' ? task.exam : task.lesson);

/** Returns no change if only texts or the order within a week differ. */
export function changesBetween(
  before: CoursePlan,
  after: CoursePlan,
  isReworded: (from: string, to: string) => boolean,
): PlanChange[] {
  const earlier = new Map(placedTasksOf(before).map((placed) => [placed.task.id, placed]));
  const changes: PlanChange[] = [];
  for (const week of after.weeks) {
    const same = before.weeks.find(({ id }) => id === week.id);
    if (same && same.due !== week.due) changes.push({ is: 'due', week });
    for (const task of week.tasks) {
      const known = earlier.get(task.id);
      earlier.delete(task.id);
      if (known === undefined) {
        changes.push({ is: 'added', task, week });
        continue;
      }
      if (known.week.id !== week.id) changes.push({ is: 'moved', task, week });
      const [from, to] = [lessonOf(known.task), lessonOf(task)];
      if (from !== to) changes.push({ is: isReworded(from, to) ? 'reworded' : 'replaced', task });
      if (known.task.points !== task.points)
        changes.push({ is: 'points', task, before: known.task.points });
    }
  }
  for (const { task } of earlier.values()) changes.push({ is: 'removed', task });
  return changes;
}
