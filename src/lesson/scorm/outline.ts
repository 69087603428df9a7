/**
 * The items of a SCORM package. When a package is replaced, Moodle keeps the learners' data of each
 * item whose identifier is still there, and deletes the rest. So an item's id never changes.
 */
import { hexDigest } from '../../lib/hashes/sha256.ts';
import { bytesOf } from '../../kernel/bytes.ts';
import type { LessonLanguage } from '../../lib/languages.ts';
import type { LessonModule } from '../course.ts';
import { setCodeOf } from '../exam/draw.ts';
import type { ExamEntry } from '../exam/exam.ts';
import { type CoursePlan, type PlanTask, tasksOf } from '../plan/plan.ts';

export interface ScormOutline {
  readonly id: string;
  readonly title: string;
  readonly entries: readonly (ScormItem | ScormGroup)[];
}

export interface ScormGroup {
  readonly id: string;
  readonly title: string;
  readonly items: readonly ScormItem[];
}

export interface ScormItem {
  readonly id: string;
  readonly title: string;
  /** The id of the lesson or the exam. The item of a plan's own page has none. */
  readonly lesson?: string;
  /** The steps of each edition of a lesson. */
  readonly editions?: readonly (readonly string[])[];
  /** Set for a graded assignment, whose score comes from its points and not from its steps. */
  readonly isGraded?: true;
  /** Set for a mock exam or a practice set. */
  readonly isExam?: true;
  /** The seed that every learner gets, and the tasks and the code of the practice set. */
  readonly seed?: number | undefined;
  readonly tasks?: readonly string[] | undefined;
  readonly setCode?: string | undefined;
  /** The id of the course plan. Its items share the learner's stored work. */
  readonly plan?: string;
  /** The score of a full mark; by default 100. With 0, the item reports no score. */
  readonly maxScore?: number;
}

/** The lessons and exams that a plan's tasks may name. */
export interface PlanMaterial {
  readonly lessons: readonly LessonModule[];
  readonly exams: readonly Pick<ExamEntry, 'id' | 'title'>[];
}

/** SCORM 1.2 allows no higher score, and Moodle no higher grade for a package. */
const maxScore = 100;

const planWords = {
  en: { page: 'Overview and Hand in', retired: 'No longer in the plan' },
  zh: { page: '总览与交作业', retired: '已从计划中移除' },
} satisfies Record<LessonLanguage, object>;

export const itemsOf = ({ entries }: ScormOutline): readonly ScormItem[] =>
  entries.flatMap((entry) => ('items' in entry ? entry.items : [entry]));

export const itemOfLesson = (
  { lesson, words }: LessonModule,
  language: LessonLanguage,
): ScormItem => ({
  id: lesson.id,
  title: words[language].title,
  lesson: lesson.id,
  editions: lesson.editions ?? [lesson.steps.map(({ id }) => id)],
  ...(lesson.kind === 'assignment' && { isGraded: true }),
});

/** Returns the outline of a package in which each item reports a percentage. */
export const outlineOfItems = (items: readonly ScormItem[]): ScormOutline => ({
  id: hexDigest(bytesOf(items.map(({ id }) => id).join(' '))).slice(0, 12),
  title: (items.length === 1 && items[0]?.title) || 'Kubarium',
  entries: items,
});

export interface PlanGrade {
  readonly points: number;
  /** The sum of the items' full scores: the plan's points, but at most 100. */
  readonly max: number;
}

export function gradeOf(plan: CoursePlan): PlanGrade {
  const points = tasksOf(plan).reduce((sum, task) => sum + task.points, 0);
  return { points, max: Math.min(maxScore, points) };
}

/** Returns a group for each week. Throws if the material lacks a task's lesson or exam. */
export function outlineOfPlan(plan: CoursePlan, material: PlanMaterial): ScormOutline {
  const words = planWords[plan.language];
  const grade = gradeOf(plan);
  const scale = grade.max / (grade.points || 1);
  const itemOf = (task: PlanTask, points: number): ScormItem => ({
    ...itemOfTask(task, material, plan.language),
    id: `task-${task.id}`,
    plan: plan.id,
    maxScore: Math.round(100 * points * scale) / 100,
  });
  const groups = [
    ...plan.weeks.map(({ id, title, due, tasks }) => ({
      id: `week-${id}`,
      title: due === undefined ? title : `${title} (${due})`,
      items: tasks.map((task) => itemOf(task, task.points)),
    })),
    { id: 'retired', title: words.retired, items: plan.retired.map((task) => itemOf(task, 0)) },
  ];
  return {
    id: `plan-${plan.id}`,
    title: plan.title,
    entries: [
      { id: 'plan', title: words.page, plan: plan.id, maxScore: 0 },
      ...groups.filter(({ items }) => items.length > 0),
    ],
  };
}

function itemOfTask(task: PlanTask, material: PlanMaterial, language: LessonLanguage): ScormItem {
  if (task.kind !== 'exam') {
    const module = material.lessons.find(({ lesson }) => lesson.id === task.lesson);
    if (module === undefined) throw new Error(`there is no lesson "${task.lesson}"`);
    return itemOfLesson(module, language);
  }
  const { exam, seed, tasks } = task;
  const title = material.exams.find(({ id }) => id === exam)?.title[language];
  if (title === undefined) throw new Error(`there is no exam "${exam}"`);
  const setCode = tasks && setCodeOf(seed, tasks);
  return { id: exam, title, lesson: exam, isExam: true, seed, tasks, setCode };
}
