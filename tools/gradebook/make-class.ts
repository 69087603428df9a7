/** Makes a simulated class's files: a plan, a class list, and a zip of submissions as Moodle gives it. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { strToU8, zipSync } from 'fflate';
import { Learner } from '../../src/lesson/check/learner.ts';
import { playSolution } from '../../src/lesson/check/play-solution.ts';
import type { LessonPack } from '../../src/lesson/pack.ts';
import type { CoursePlan } from '../../src/lesson/plan/plan.ts';
import type { Submission } from '../../src/lesson/plan/submission.ts';
import { type ResultFile, resultVersions, solvedStepsOf } from '../../src/lesson/results/result.ts';
import { formatCsv } from '../../src/lib/formats/csv.ts';
import { readSource } from '../sessions/solved-results.ts';

/** The first tasks of the ready plan for a term. */
export const classLessons = [
  ...['what-is-kubernetes', 'your-first-manifest', 'your-first-service', 'your-first-pod'],
  ...['a-pod-drifts-away', 'up-and-down', 'one-too-many', 'nobody-lives-here'],
  ...['cut-off', 'a-new-coat-of-paint', 'pull-the-plug', 'configmaps'],
];

export interface ClassOptions {
  readonly folder: string;
  readonly learners: number;
  readonly tasks: number;
  /** How many learners take the lessons. The others get their sessions at other times, which no replay confirms. */
  readonly played: number;
}

export interface ClassFiles {
  readonly plan: string;
  readonly list: string;
  readonly zip: string;
  /** The total that each student number must get. */
  readonly totals: ReadonlyMap<string, number>;
}

const pointsPerTask = 10;
const dayOfWeek = (week: number): string => `2026-03-${String(7 * week + 7).padStart(2, '0')}`;

function nameOf(learner: number): string {
  const [first, last] = [Math.floor(learner / 20) + (learner % 5), learner % 20];
  if (learner % 2 === 1)
    return `${'王李张刘陈杨黄赵吴周'[last >> 1]}${'子雨思浩'[Math.floor(learner / 20) % 4]}${'涵轩怡然宇'[first % 5]}`;
  const given = ['Ada', 'Émile', 'Grace', 'Omar', 'Priya', 'Tomás', 'Yuki'][first % 7];
  const family = 'Novak Okafor Müller Silva Haddad Rossi Larsen Kim Dubois Patel'.split(' ');
  return `${given} ${family[last >> 1]}`;
}

/** Takes a lesson at a pace of the learner's own. Every fifth result lacks its last step. */
function takeLesson(learnerNumber: number, task: number): ResultFile {
  const source = readSource(classLessons[task] as string);
  const { lesson } = source;
  const learner = new Learner(lesson);
  const [solution = ''] = Object.keys(source.proofs.solutions);
  const stopsEarly = (learnerNumber + task) % 5 === 4 && lesson.steps.length > 1;
  const steps = stopsEarly ? lesson.steps.slice(0, -1) : lesson.steps;
  learner.setUp();
  learner.wait(learnerNumber * 1_700);
  const pace = { number: learnerNumber % 3, isCurious: false };
  playSolution({ ...source, lesson: { ...lesson, steps } }, solution, learner, pace);
  learner.wait(2_000);
  const { session } = learner;
  const reached = solvedStepsOf(learner.view);
  return { ...session, result: { name: '', at: '', reached, ...resultVersions(session, lesson) } };
}

function resultOf(learner: number, task: number, { folder, played }: ClassOptions): ResultFile {
  const file = join(folder, 'sessions', `${learner % played}-${classLessons[task]}.json`);
  if (!existsSync(file)) writeFileSync(file, JSON.stringify(takeLesson(learner % played, task)));
  const taken = JSON.parse(readFileSync(file, 'utf8')) as ResultFile;
  const shift = Math.floor(learner / played) * 61_000;
  const inputs = taken.inputs.map((input) => ({ ...input, at: input.at + shift }));
  const week = Math.floor(task / 3) + Number((learner + task) % 23 === 22);
  const result = { ...taken.result, name: nameOf(learner), at: `${dayOfWeek(week)}T09:00:00.000Z` };
  return { ...taken, inputs, until: taken.until + shift, result };
}

/** Writes the files. The list has one more learner, who hands in nothing. Sessions that the folder has are reused. */
export function makeClass(options: ClassOptions, onLearner: (done: number) => void): ClassFiles {
  const { folder, learners, tasks } = options;
  mkdirSync(join(folder, 'sessions'), { recursive: true });
  const lessons = classLessons.slice(0, tasks);
  const weeks = Array.from({ length: Math.ceil(tasks / 3) }, (_, week) => ({
    ...{ id: `week-${week}`, title: `Week ${week + 1}`, due: dayOfWeek(week), outcomes: [] },
    tasks: lessons
      .slice(3 * week, 3 * week + 3)
      .map((lesson) => ({ id: lesson, kind: 'lesson' as const, lesson, points: pointsPerTask })),
  }));
  const heading = { id: 'simulated-class', revision: 1, title: 'A simulated class' };
  const plan: CoursePlan = { ...heading, language: 'en', about: '', weeks, retired: [] };
  const pack: LessonPack = { format: 'kubarium-lessons', version: 3, plan, lessons: [], files: {} };
  const idOf = (learner: number): string => String(2026001 + learner);
  const stepCounts = lessons.map((id) => readSource(id).lesson.steps.length);
  const zip: Record<string, Uint8Array> = {};
  const totals = new Map<string, number>();
  for (let learner = 0; learner < learners; learner++) {
    const name = nameOf(learner);
    const work = lessons.map((_, task) => resultOf(learner, task, options));
    const submission: Submission = {
      ...{ format: 'kubarium-submission', version: 1, plan: heading, name },
      ...{ learnerId: idOf(learner), at: '2026-04-05T09:00:00.000Z', work },
    };
    const path = `${name}_${7000 + learner}_assignsubmission_file/kubarium-work.json`;
    zip[path] = strToU8(JSON.stringify(submission));
    const shares = work.map(({ result }, task) => result.reached.length / (stepCounts[task] ?? 1));
    totals.set(idOf(learner), pointsPerTask * shares.reduce((sum, share) => sum + share, 0));
    onLearner(learner + 1);
  }
  const list = Array.from({ length: learners + 1 }, (_, learner) => [
    ...[nameOf(learner), idOf(learner), `s${idOf(learner)}@school.example`],
  ]);
  const write = (name: string, content: string | Uint8Array): string => {
    writeFileSync(join(folder, name), content);
    return join(folder, name);
  };
  return {
    plan: write('plan.json', JSON.stringify(pack)),
    list: write('class-list.csv', formatCsv([['Name', 'Student number', 'Email'], ...list])),
    zip: write('submissions.zip', zipSync(zip)),
    totals,
  };
}
