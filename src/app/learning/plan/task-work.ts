/** Finds the learner's own work on a plan's tasks in the browser's stores. */
import { fnv1a } from '../../../kernel/fnv.ts';
import { parseIncidentId } from '../../../lib/incident-name.ts';
import {
  type CoursePlan,
  type PlanTask,
  type ExamTask,
  type LessonTask,
  lessonsOfTask,
  tasksOf,
} from '../../../worker/for-plans.ts';
import { checkSession, isRefusal } from '../../session/check.ts';
import { isBestKey, LESSON_KEY_PREFIX, lessonOfKey } from '../../session/session-keys.ts';
import { loadSessions } from '../../session/store.ts';
import { hasWork, isSameWork, workOf } from '../../session/work.ts';
import { sessionInVersion } from '../packs/assignment-versions.ts';
import { type ExamAttempt, learningParts } from '../parts.ts';
import { type BestResult, bestResults } from '../progress/best-results.ts';
import { isFinished } from '../progress/finished.svelte.ts';
import type { TaskState } from './schedule.ts';
import { entryOf } from './task-facts.ts';

export interface TaskWork {
  readonly state: Exclude<TaskState, 'new'>;
  /** The earned part of a full mark, from 0 to 1. Undefined while an attempt is not judged. */
  readonly share: number | undefined;
  /** The best session of each version of the task's lesson. */
  readonly results: readonly BestResult[];
  /** The finished attempts at the task's exam, the oldest first. */
  readonly attempts: readonly ExamAttempt[];
  /** Changes with each change to what would be handed in. Undefined if nothing would be. */
  readonly stamp: number | undefined;
}

/** By the task's id. A task without work has no entry. */
export type PlanWork = ReadonlyMap<string, TaskWork>;

export async function loadPlanWork(plan: CoursePlan): Promise<PlanWork> {
  const tasks = [...tasksOf(plan), ...plan.retired];
  const results = await loadResults();
  const work = new Map<string, TaskWork>();
  for (const task of tasks) {
    const found = task.kind === 'exam' ? await workOnExam(task) : workOnLesson(task, results);
    if (found !== undefined) work.set(task.id, found);
  }
  return work;
}

/** Returns each lesson's best result. If no step is solved, the latest session shows what was tried. */
async function loadResults(): Promise<ReadonlyMap<string, BestResult>> {
  const results = new Map((await bestResults()).map((best) => [best.lesson, best]));
  const sessions = [...(await loadSessions(LESSON_KEY_PREFIX))];
  for (const [key, stored] of sessions.toSorted(([, a], [, b]) => b.workedAt - a.workedAt)) {
    const lesson = lessonOfKey(key) ?? '';
    if (results.has(lesson) || isBestKey(key) || !hasWork(stored.session)) continue;
    if (isRefusal(checkSession(stored.session))) continue;
    const { reached = [], edition = 1 } = stored;
    results.set(lesson, { ...stored, lesson, reached, edition });
  }
  return results;
}

function workOnLesson(
  task: LessonTask,
  all: ReadonlyMap<string, BestResult>,
): TaskWork | undefined {
  const results = lessonsOfTask(task).flatMap((lesson) => all.get(lesson) ?? []);
  if (results.length === 0) return undefined;
  const share = Math.max(...results.map(shareOf));
  // A lesson can be finished without a full mark, as with "Show me".
  const isDone = share === 1 || results.some(({ lesson }) => isFinished(lesson));
  const state = isDone ? 'done' : 'started';
  if (task.kind === 'demo') return { state, share, results: [], attempts: [], stamp: undefined };
  // Opening a reworded version copies the work to it, which is no new work.
  const isCopy = ({ session }: BestResult, index: number): boolean =>
    results
      .slice(0, index)
      .some((earlier) => isSameWork(sessionInVersion(session, earlier.lesson), earlier.session));
  const works = results.filter((result, index) => !isCopy(result, index));
  const stamp = fnv1a(JSON.stringify([share, works.map(({ session }) => workOf(session))]));
  return { state, share, results, attempts: [], stamp };
}

function shareOf(result: BestResult): number {
  const { grade } = result;
  return grade?.maxPoints ? grade.points / grade.maxPoints : shareOfSteps(result);
}

function shareOfSteps({ lesson, reached, edition }: BestResult): number {
  if (parseIncidentId(lesson)) return Math.min(1, reached.length);
  const entry = entryOf(lesson);
  const steps = entry?.editions?.[edition - 1] ?? entry?.steps ?? [];
  return steps.filter((step) => reached.includes(step)).length / (steps.length || 1);
}

/** The first attempt counts, as in the gradebook. */
async function workOnExam({ exam, seed }: ExamTask): Promise<TaskWork | undefined> {
  const store = await learningParts.current.examStore();
  const attempts = await store.listAttempts(exam, seed);
  const [first] = attempts;
  if (first === undefined && !store.isRunning(exam, seed)) return undefined;
  return {
    state: first ? 'done' : 'started',
    share: first?.share,
    results: [],
    attempts,
    stamp: first && fnv1a(attempts.map(({ file }) => file.at).join()),
  };
}

export const earnedPoints = (work: PlanWork | undefined, tasks: readonly PlanTask[]): number =>
  tasks.reduce((sum, { id, points }) => sum + points * (work?.get(id)?.share ?? 0), 0);
