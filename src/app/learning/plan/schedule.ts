/** Decides which of a plan's tasks is next, and which are overdue. */
import type { CoursePlan, PlanTask, PlanWeek } from '../../../worker/for-plans.ts';
import type { Day } from '../daily/days.ts';

export type TaskState = 'new' | 'started' | 'done';

export interface PlacedTask {
  readonly task: PlanTask;
  readonly week: PlanWeek;
}

export interface Schedule {
  /** A task with points, unless the plan has only optional ones. Undefined if all such tasks are done. */
  readonly next: PlacedTask | undefined;
  /** The unfinished tasks with points whose day has passed. */
  readonly overdue: readonly PlacedTask[];
}

export const placedTasksOf = ({ weeks }: CoursePlan): PlacedTask[] =>
  weeks.flatMap((week) => week.tasks.map((task) => ({ task, week })));

const isPast = (placed: PlacedTask, today: Day): boolean => (dueOf(placed) ?? today) < today;

/** Returns the tasks with points. A plan without any, such as a workshop's, leads through all its tasks. */
function tasksToOffer(all: readonly PlacedTask[]): readonly PlacedTask[] {
  const required = all.filter(({ task }) => task.points > 0);
  return required.length > 0 ? required : all;
}

/** Returns the day by which a task must be done. An optional task has none. */
export const dueOf = ({ task, week }: PlacedTask): Day | undefined =>
  task.points > 0 ? week.due : undefined;

/**
 * The next task is the first open one that can still be on time. A task that is partly solved
 * does not hold up a learner who has gone on to a later one.
 */
export function scheduleOf(
  plan: CoursePlan,
  stateOf: (task: PlanTask) => TaskState,
  today: Day,
): Schedule {
  const all = placedTasksOf(plan);
  const furthest = all.findLastIndex(({ task }) => stateOf(task) !== 'new');
  const open = tasksToOffer(all).filter(({ task }) => stateOf(task) !== 'done');
  const isPassedOver = (placed: PlacedTask): boolean =>
    all.indexOf(placed) < furthest && stateOf(placed.task) !== 'new';
  const inTime = open.find((placed) => !isPast(placed, today) && !isPassedOver(placed));
  return {
    next: inTime ?? open[0],
    overdue: open.filter((placed) => isPast(placed, today)),
  };
}

/** Returns the task to offer at the end of another: the next open one, or else an earlier one. */
export function taskAfter(
  plan: CoursePlan,
  isCurrent: (task: PlanTask) => boolean,
  stateOf: (task: PlanTask) => TaskState,
): PlacedTask | undefined {
  const all = placedTasksOf(plan);
  const place = all.findIndex(({ task }) => isCurrent(task));
  const open = tasksToOffer(all).filter(({ task }) => !isCurrent(task) && stateOf(task) !== 'done');
  return open.find((placed) => all.indexOf(placed) > place) ?? open[0];
}
