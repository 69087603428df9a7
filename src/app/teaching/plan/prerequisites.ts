import { type CoursePlan, type PlanTask, tasksOf } from '../../../worker/for-plans.ts';
import type { CatalogueEntry } from '../../../worker/protocol.ts';

/** Returns the prerequisites that the plan has only after a task, by the task's id. */
export function latePrerequisites(
  plan: CoursePlan,
  entryOf: (lesson: string) => CatalogueEntry | undefined,
): Map<string, PlanTask[]> {
  const tasks = tasksOf(plan).filter((task) => task.kind !== 'exam');
  return new Map(
    tasks.map((task, index) => {
      // A demo may introduce a subject before its lessons.
      const required = task.kind === 'demo' ? [] : (entryOf(task.lesson)?.requires ?? []);
      return [task.id, tasks.slice(index + 1).filter(({ lesson }) => required.includes(lesson))];
    }),
  );
}
