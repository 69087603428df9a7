/** Validates a course plan, which may come from anyone. */
import { isObject } from '../../lib/json.ts';
import { lessonLanguages } from '../../lib/languages.ts';
import { type CoursePlan, type PlanTask, type PlanWeek, tasksOf } from './plan.ts';

/** Those of texts are in characters. */
export const planLimits = {
  title: 200,
  about: 4_000,
  outcome: 3_000,
  notes: 10_000,
  weeks: 60,
  outcomes: 30,
  tasks: 50,
  retired: 5_000,
  earlier: 200,
  points: 1_000,
} as const;

/** A seed has at most nine digits, as in a task's lesson id. */
const maxSeed = 999_999_999;
const lessonKinds = ['demo', 'lesson', 'assignment', 'incident'] as const;

type Fields = Readonly<Record<string, unknown>>;

class InvalidPlanError extends Error {}

/** Returns a plan with only the known fields, or the first problem. */
export function readPlan(json: unknown): CoursePlan | { readonly problem: string } {
  try {
    return planOf(json);
  } catch (error) {
    if (error instanceof InvalidPlanError) return { problem: error.message };
    throw error;
  }
}

/** Whether a text is a day that exists, such as `2027-03-14`. */
export function isDay(text: string): boolean {
  const [, year = 0, month = 0, day = 0] = /^(\d{4})-(\d\d)-(\d\d)$/.exec(text)?.map(Number) ?? [];
  const isLeapYear = year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0);
  const days = [31, isLeapYear ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31][month - 1] ?? 0;
  return day >= 1 && day <= days;
}

function planOf(json: unknown): CoursePlan {
  const { id, revision, language, title, about = '', weeks, retired = [] } = fields(json, 'plan');
  const plan: CoursePlan = {
    id: name(id, 'plan.id'),
    revision: wholeNumber(revision, 'plan.revision', maxSeed),
    language:
      lessonLanguages.find((code) => code === language) ??
      fail('plan.language', `one of ${lessonLanguages.join(', ')}`),
    title: text(title, 'plan.title', planLimits.title),
    about: text(about, 'plan.about', planLimits.about),
    weeks: list(weeks, 'plan.weeks', planLimits.weeks, weekOf),
    retired: list(retired, 'plan.retired', planLimits.retired, taskOf),
  };
  requireUniqueIds(plan.weeks, 'weeks');
  requireUniqueIds([...tasksOf(plan), ...plan.retired], 'tasks');
  return plan;
}

function weekOf(json: unknown, path: string): PlanWeek {
  const { id, title, due, outcomes = [], notes, tasks } = fields(json, path);
  if (due !== undefined && (typeof due !== 'string' || !isDay(due)))
    fail(`${path}.due`, 'a date such as 2027-03-14');
  return {
    id: name(id, `${path}.id`),
    title: text(title, `${path}.title`, planLimits.title),
    ...(due !== undefined && { due }),
    outcomes: list(outcomes, `${path}.outcomes`, planLimits.outcomes, (outcome, at) =>
      text(outcome, at, planLimits.outcome),
    ),
    ...(notes !== undefined && { notes: text(notes, `${path}.notes`, planLimits.notes) }),
    tasks: list(tasks, `${path}.tasks`, planLimits.tasks, taskOf),
  };
}

function taskOf(json: unknown, path: string): PlanTask {
  const { id, kind, points, lesson, earlier, exam, seed, tasks } = fields(json, path);
  if (typeof points !== 'number' || !(points >= 0 && points <= planLimits.points))
    fail(`${path}.points`, `a number from 0 to ${planLimits.points}`);
  const base = { id: name(id, `${path}.id`), points };
  if (kind === 'exam') {
    return {
      ...base,
      kind,
      exam: name(exam, `${path}.exam`),
      seed: wholeNumber(seed, `${path}.seed`, maxSeed),
      ...(tasks !== undefined && { tasks: list(tasks, `${path}.tasks`, 100, name) }),
    };
  }
  return {
    ...base,
    kind:
      lessonKinds.find((each) => each === kind) ??
      fail(`${path}.kind`, `one of ${lessonKinds.join(', ')}, exam`),
    lesson: name(lesson, `${path}.lesson`),
    ...(earlier !== undefined && {
      earlier: list(earlier, `${path}.earlier`, planLimits.earlier, name),
    }),
  };
}

function fail(path: string, expected: string): never {
  throw new InvalidPlanError(`"${path}" must be ${expected}`);
}

const fields = (json: unknown, path: string): Fields =>
  isObject(json) ? json : fail(path, 'an object');

const text = (json: unknown, path: string, limit: number): string =>
  typeof json === 'string' && json.length <= limit
    ? json
    : fail(path, `a text of at most ${limit} characters`);

const name = (json: unknown, path: string): string =>
  typeof json === 'string' && /^[a-z0-9-]{1,220}$/.test(json) && !(json in {})
    ? json
    : fail(path, 'an id of lowercase letters, digits and hyphens');

const wholeNumber = (json: unknown, path: string, limit: number): number =>
  typeof json === 'number' && Number.isInteger(json) && json >= 0 && json <= limit
    ? json
    : fail(path, `a whole number from 0 to ${limit}`);

function list<Item>(
  json: unknown,
  path: string,
  limit: number,
  itemOf: (json: unknown, path: string) => Item,
): Item[] {
  if (!Array.isArray(json) || json.length > limit) fail(path, `a list of at most ${limit} items`);
  return json.map((item, index) => itemOf(item, `${path}[${index}]`));
}

function requireUniqueIds(items: readonly { readonly id: string }[], what: string): void {
  const ids = new Set<string>();
  for (const { id } of items) {
    if (ids.has(id)) throw new InvalidPlanError(`two ${what} of the plan have the id "${id}"`);
    ids.add(id);
  }
}
