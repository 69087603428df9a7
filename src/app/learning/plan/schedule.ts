/** Decides which of a plan's tasks is next, and which are overdue. */
import type { CoursePlan, PlanTask, PlanWeek } from '../../../worker/for-plans.ts';
import type { Day } from '../daily/days.ts';

export type TaskState = 'new' | 'started' | 'done';

export interface PlacedTask {
  readonly task: PlanTask;
  readonly week: PlanWeek;
}

export interface Schedule {
  /** Undefined if every task is done, or is optional and was passed over. */
  readonly next: PlacedTask | undefined;
  /** The unfinished tasks with points whose day has passed. */
  readonly overdue: readonly PlacedTask[];
}

export const placedTasksOf = ({ weeks }: CoursePlan): PlacedTask[] =>
  weeks.flatMap((week) => week.tasks.map((task) => ({ task, week })));

const isPast = ({ due }: PlanWeek, today: Day): boolean => due !== undefined && due < today;

/**
 * The next task is the first open one that can still be on time. A task that is optional or partly
 * solved does not hold up a learner who has gone on to a later one.
 */
export function scheduleOf(
  plan: CoursePlan,
  stateOf: (task: PlanTask) => TaskState,
  today: Day,
): Schedule {
  const all = placedTasksOf(plan);
  const furthest = all.findLastIndex(({ task }) => stateOf(task) !== 'new');
  const open = all.filter(({ task }) => stateOf(task) !== 'done');
  const required = open.filter(({ task }) => task.points > 0);
  const isPassedOver = (placed: PlacedTask): boolean =>
    all.indexOf(placed) < furthest && (placed.task.points === 0 || stateOf(placed.task) !== 'new');
  const inTime = open.find((placed) => !isPast(placed.week, today) && !isPassedOver(placed));
  return {
    next: inTime ?? required[0],
    overdue: required.filter(({ week }) => isPast(week, today)),
  };
}

/** Returns the task to offer at the end of another: the next open one, or else an earlier one with points. */
export function taskAfter(
  plan: CoursePlan,
  isCurrent: (task: PlanTask) => boolean,
  stateOf: (task: PlanTask) => TaskState,
): PlacedTask | undefined {
  const all = placedTasksOf(plan);
  const isOpen = ({ task }: PlacedTask): boolean => !isCurrent(task) && stateOf(task) !== 'done';
  return (
    all.slice(all.findIndex(({ task }) => isCurrent(task)) + 1).find(isOpen) ??
    all.find((placed) => isOpen(placed) && placed.task.points > 0)
  );
}
