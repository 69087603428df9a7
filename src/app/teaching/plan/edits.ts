/** The changes to a plan. Making one twice is the same as making it once, as the store requires. */
import {
  type CoursePlan,
  haveSameWork,
  isDay,
  planLimits,
  type PlanTask,
  type PlanWeek,
  tasksOf,
} from '../../../worker/for-plans.ts';
import { addDays } from '../../learning/daily/days.ts';

export type Edit = (plan: CoursePlan) => CoursePlan;

const mapWeeks =
  (change: (week: PlanWeek, index: number) => PlanWeek): Edit =>
  (plan) => ({ ...plan, weeks: plan.weeks.map(change) });

const without = <Item extends { readonly id: string }>(
  items: readonly Item[],
  id: string,
): Item[] => items.filter((item) => item.id !== id);

export const changeWeek = (id: string, fields: Partial<PlanWeek>): Edit =>
  mapWeeks((week) => (week.id === id ? { ...week, ...fields } : week));

export const insertWeek =
  (week: PlanWeek, index: number): Edit =>
  (plan) => {
    const others = without(plan.weeks, week.id);
    if (others.length >= planLimits.weeks) return plan;
    const isElsewhere = (task: PlanTask): boolean =>
      others.some(({ tasks }) =>
        tasks.some((each) => each.id === task.id || haveSameWork(each, task)),
      );
    const tasks = week.tasks.filter((task) => !isElsewhere(task));
    return { ...plan, weeks: others.toSpliced(index, 0, { ...week, tasks }) };
  };

/** Moves a week. The due dates keep their places, because the calendar does not move. */
export const moveWeek =
  (id: string, index: number): Edit =>
  (plan) => {
    const week = plan.weeks.find((each) => each.id === id);
    if (week === undefined) return plan;
    const moved = without(plan.weeks, id).toSpliced(index, 0, week);
    return { ...plan, weeks: moved.map((each, at) => ({ ...each, due: plan.weeks[at]?.due })) };
  };

export const removeWeek =
  (id: string): Edit =>
  (plan) => ({ ...plan, weeks: without(plan.weeks, id) });

/** Sets the first week's due date, and each later one some days after the one before it. */
export const fillDueDates = (first: string, daysApart: number): Edit =>
  mapWeeks((week, index) => {
    const due = addDays(first, index * daysApart);
    return isDay(due) ? { ...week, due } : week;
  });

export const restoreDueDates = (before: readonly PlanWeek[]): Edit =>
  mapWeeks((week) => ({ ...week, due: (before.find(({ id }) => id === week.id) ?? week).due }));

export const replaceTask = (task: PlanTask): Edit =>
  mapWeeks((week) => ({
    ...week,
    tasks: week.tasks.map((each) => (each.id === task.id ? task : each)),
  }));

export const removeTask = (id: string): Edit =>
  mapWeeks((week) => ({ ...week, tasks: without(week.tasks, id) }));

/** Adds a task to a week, or moves it there, unless the week is full or another task has its lesson. */
export const placeTask =
  (task: PlanTask, weekId: string, index = Infinity): Edit =>
  (plan) => {
    const rest = removeTask(task.id)(plan);
    const tasks = rest.weeks.find(({ id }) => id === weekId)?.tasks;
    if (tasks === undefined || tasks.length >= planLimits.tasks) return plan;
    if (tasksOf(rest).some((each) => haveSameWork(each, task))) return plan;
    return changeWeek(weekId, { tasks: tasks.toSpliced(index, 0, task) })(rest);
  };

/** Returns one outcome for each line. Lines beyond the limit stay in the last one. */
export function outcomesOf(text: string): string[] {
  const lines = text === '' ? [] : text.split('\n');
  const rest = lines.splice(planLimits.outcomes - 1);
  return rest.length > 0 ? [...lines, rest.join('\n')] : lines;
}

/** Replaces a lesson by a new version of it, which has another id. */
export const replaceLesson = (id: string, newId: string): Edit =>
  mapWeeks((week) => ({
    ...week,
    tasks: week.tasks.map((task) =>
      task.kind !== 'exam' && task.lesson === id ? { ...task, lesson: newId } : task,
    ),
  }));
