/** A course plan: weeks with tasks. It travels in a lesson pack, together with the teacher's own lessons. */
import type { LessonLanguage } from '../../lib/languages.ts';

export interface CoursePlan {
  /** Random, and the same in every revision. */
  readonly id: string;
  /** Grows with each published change. A browser keeps the highest that it has seen. */
  readonly revision: number;
  /** The language of its texts, which are plain text. */
  readonly language: LessonLanguage;
  readonly title: string;
  readonly about: string;
  readonly weeks: readonly PlanWeek[];
  /** Tasks of earlier revisions. Work on them is still handed in and shown, but adds to no total. */
  readonly retired: readonly PlanTask[];
}

/** A week, or a part of a workshop's day. */
export interface PlanWeek {
  readonly id: string;
  readonly title: string;
  /** The last day for its tasks, in the learner's time zone: `2027-03-14`. */
  readonly due?: string | undefined;
  /** Each names something that a learner can do afterwards. */
  readonly outcomes: readonly string[];
  /** For the teacher. The learners' copy has none. */
  readonly notes?: string | undefined;
  readonly tasks: readonly PlanTask[];
}

export type PlanTask = LessonTask | ExamTask;

interface TaskBase {
  /** The same in every revision, also after a move to another week. */
  readonly id: string;
  /** The points of a full mark in the gradebook. With 0, the task is optional and adds to no total. */
  readonly points: number;
}

export interface LessonTask extends TaskBase {
  /** A challenge is a `lesson`. A demo has no mark. */
  readonly kind: 'demo' | 'lesson' | 'assignment' | 'incident';
  /** The id of a built-in lesson, of one in the plan's pack, or of an incident's lesson. */
  readonly lesson: string;
  /** The ids of its earlier versions, whose results count too. The pack keeps their files. */
  readonly earlier?: readonly string[] | undefined;
}

/** A practice set or a mock exam, which is the same for every learner. */
export interface ExamTask extends TaskBase {
  readonly kind: 'exam';
  readonly exam: string;
  readonly seed: number;
  /** The ids of a practice set's tasks. */
  readonly tasks?: readonly string[] | undefined;
}

/** Identifies a piece of handed-in work: the id of its lesson or exam, and an exam's seed. */
export interface WorkName {
  readonly lesson: string;
  readonly seed?: number | undefined;
}

export const isWorkOfTask = (task: PlanTask, { lesson, seed }: WorkName): boolean =>
  task.kind === 'exam'
    ? task.exam === lesson && task.seed === seed
    : task.lesson === lesson || (task.earlier?.includes(lesson) ?? false);

/** Returns the tasks of all weeks, in order, without the retired ones. */
export const tasksOf = ({ weeks }: CoursePlan): PlanTask[] => weeks.flatMap(({ tasks }) => tasks);

/** Returns the ids of the lessons whose results count for a task, the current one last. */
export const lessonsOfTask = (task: PlanTask): string[] =>
  task.kind === 'exam' ? [] : [...(task.earlier ?? []), task.lesson];
