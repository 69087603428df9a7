/** Counts, for each step of a class's lessons, the learners who reached it, solved it, needed help or made a mistake. */
import type { Bilingual, LessonModule } from '../course.ts';
import type { Step } from '../lesson.ts';
import { type CoursePlan, lessonsOfTask, tasksOf } from '../plan/plan.ts';
import { allStepsOf, editionOf } from '../results/editions.ts';
import { type HelpKind, kindsIn } from '../results/help-used.ts';
import type { Mark } from '../results/marks.ts';
import type { ResultRow } from '../results/result-row.ts';
import type { ReviewVerdict } from '../review/review.ts';
import { type CommandError, knownCommandOf } from './command-errors.ts';
import type { StepSummary } from './step-summary.ts';
import { wordsOfTask } from './task-summary.ts';
import type { StepWords } from '../words.ts';

export interface MarkedWork {
  readonly row: ResultRow;
  readonly module?: LessonModule | undefined;
  readonly exam?: { readonly title: Bilingual } | undefined;
  /** Tells learners apart. Defaults to the name in the file. */
  readonly learner?: string | undefined;
}

/** One thing that went wrong. It has only ids of the lesson and of Kubarium, and never a learner's text. */
export type StepProblem =
  | { readonly is: 'prediction'; readonly option: string }
  | { readonly is: 'quiz'; readonly quiz: string; readonly answer: readonly string[] }
  | { readonly is: 'missed' | 'answer' | 'setting' | 'lost'; readonly goal: string }
  | { readonly is: 'hint'; readonly hint: string }
  | { readonly is: 'command'; readonly error: CommandError; readonly command: string | undefined }
  | { readonly is: 'review'; readonly verdict: ReviewVerdict }
  | { readonly is: 'help'; readonly kind: HelpKind };

/** A learner's moment with a problem. Without a time, it is the end of their session. */
export interface Example<Work> {
  readonly work: Work;
  readonly at: number | undefined;
  /** The command that failed. */
  readonly line?: string | undefined;
}

export interface CountedProblem<Work> {
  readonly problem: StepProblem;
  /** One for each learner. */
  readonly examples: readonly Example<Work>[];
}

export interface StepStruggle<Work> extends StepCounts<Work> {
  readonly step: Step;
  readonly words: Bilingual<StepWords | undefined>;
  /** Whether it is an exam's task. That has no help, and only its missed goals are known. */
  readonly isTask: boolean;
  /** From 1. Undefined for a task, and for a step that only an earlier edition has. */
  readonly number: number | undefined;
}

/** All numbers count learners. */
interface StepCounts<Work> {
  readonly reached: number;
  readonly solved: number;
  readonly helped: number;
  /** Those who reached it, and whose files do not say whether they used help. */
  readonly unrecorded: number;
  /** Those who made a mistake. A wrong prediction is none: a lesson expects it. */
  readonly mistaken: number;
  /** Those who reached it, and did not solve it or needed help. */
  readonly struggled: number;
  /** The most common first. */
  readonly problems: readonly CountedProblem<Work>[];
}

export interface LessonStruggle<Work> {
  /** The id of the lesson or the exam. */
  readonly id: string;
  readonly title: Bilingual;
  readonly edition: number | undefined;
  readonly learners: number;
  readonly steps: readonly StepStruggle<Work>[];
}

/**
 * Returns the lessons and exams in the order of their first result. Only replayed results count.
 * The versions of a plan's task are one lesson, with the texts of the newest that was handed in.
 */
export function strugglesOf<Work extends MarkedWork>(
  all: readonly Work[],
  plan?: CoursePlan,
): LessonStruggle<Work>[] {
  const tasks = (plan ? [...tasksOf(plan), ...plan.retired] : []).map(lessonsOfTask);
  const versionsOf = (id: string): readonly string[] =>
    tasks.find((versions) => versions.includes(id)) ?? [id];
  const groups = new Map<string, Map<string, Work[]>>();
  for (const work of all) {
    const { row, module, learner = row.name?.trim().toLowerCase() || row.file } = work;
    const own = row.mark?.records ? module?.lesson.id : row.exam?.records?.length && row.lesson;
    if (!own) continue;
    const id = versionsOf(own).at(-1) ?? own;
    const learners = groups.get(id) ?? new Map<string, Work[]>();
    groups.set(id, learners.set(learner, [...(learners.get(learner) ?? []), work]));
  }
  return [...groups].map(([id, byLearner]) => {
    const versions = versionsOf(id);
    const byVersion = (a: Work, b: Work): number =>
      versions.indexOf(b.row.lesson ?? '') - versions.indexOf(a.row.lesson ?? '');
    const files = [...byLearner.values()].map((own) => own.toSorted(byVersion));
    const { module, exam } = files.flat().toSorted(byVersion)[0] ?? {};
    const learners = files.map(inBestVersion);
    return module
      ? {
          ...{ id, learners: learners.length, edition: editionOf(module.lesson) },
          title: { en: module.words.en.title, zh: module.words.zh.title },
          steps: countSteps(module, learners),
        }
      : {
          ...{ id, learners: learners.length, edition: undefined },
          title: exam?.title ?? { en: id, zh: id },
          steps: countTasks(learners),
        };
  });
}

/** Returns a learner's files of the version in which they have their best mark. */
function inBestVersion<Work extends MarkedWork>(files: readonly Work[]): Work[] {
  const shareOf = ({ row: { mark } }: Work): number =>
    mark ? mark.score.points / (mark.score.maxPoints || 1) : 0;
  const [best] = files.toSorted((a, b) => shareOf(b) - shareOf(a));
  return files.filter(({ row }) => row.lesson === best?.row.lesson);
}

function countSteps<Work extends MarkedWork>(
  module: LessonModule,
  learners: readonly (readonly Work[])[],
): StepStruggle<Work>[] {
  const { lesson, words } = module;
  const attemptAt = (step: Step, { row: { mark } }: Work): Attempt | undefined => {
    const summary = mark?.records?.find((each) => each.step === step.id);
    return (
      mark &&
      summary && {
        isSolved: !mark.missing.includes(step.id),
        isHelpUnrecorded: mark.help.unrecorded.includes(step.id),
        occurrences: [...problemsIn(summary, mark, step, module)],
      }
    );
  };
  return allStepsOf(lesson)
    .map((step) => ({
      ...{ step, isTask: false, number: lesson.steps.indexOf(step) + 1 || undefined },
      words: { en: words.en.steps[step.id], zh: words.zh.steps[step.id] },
      ...countLearners(learners, (work) => attemptAt(step, work)),
    }))
    .filter(({ number, reached }) => number !== undefined || reached > 0);
}

function countTasks<Work extends MarkedWork>(
  learners: readonly (readonly Work[])[],
): StepStruggle<Work>[] {
  const all = learners.flat().flatMap(({ row }) => row.exam?.records ?? []);
  return [...new Set(all.map(({ task }) => task))].map((id) => ({
    ...{ step: { id, goals: [], hints: [] }, isTask: true, number: undefined },
    words: wordsOfTask(all.filter(({ task }) => task === id)),
    ...countLearners(learners, ({ row }) => {
      const summary = row.exam?.records?.find(({ task, isOpened }) => task === id && isOpened);
      return (
        summary && {
          isSolved: summary.isSolved,
          isHelpUnrecorded: false,
          occurrences: summary.missed.map(({ goal, at }) => ({
            problem: { is: 'missed', goal },
            at,
          })),
        }
      );
    }),
  }));
}

/** Puts the step first that most learners struggled with, then the higher share, and then most mistakes. */
export const byStruggle = (a: StepStruggle<unknown>, b: StepStruggle<unknown>): number =>
  b.struggled - a.struggled ||
  (a.struggled > 0 ? a.reached - b.reached || a.solved - b.solved : 0) ||
  b.mistaken - a.mistaken;

export const isTrouble = ({ struggled, mistaken }: StepStruggle<unknown>): boolean =>
  struggled + mistaken > 0;

/** One file's work on a step. */
interface Attempt {
  readonly isSolved: boolean;
  readonly isHelpUnrecorded: boolean;
  readonly occurrences: readonly Occurrence[];
}

/** @param learners the files of each learner. What any of them shows counts once. */
function countLearners<Work>(
  learners: readonly (readonly Work[])[],
  attemptIn: (work: Work) => Attempt | undefined,
): StepCounts<Work> {
  const counts = { reached: 0, solved: 0, helped: 0, unrecorded: 0, mistaken: 0, struggled: 0 };
  const counted = new Map<string, { problem: StepProblem; examples: Example<Work>[] }>();
  for (const files of learners) {
    const attempts = files.flatMap((work) => {
      const attempt = attemptIn(work);
      return attempt ? { work, ...attempt } : [];
    });
    if (attempts.length === 0) continue;
    const isSolved = attempts.some((each) => each.isSolved);
    const own = new Map<string, StepProblem>();
    for (const { work, occurrences } of attempts) {
      for (const { problem, at, line } of occurrences) {
        const key = JSON.stringify(problem);
        if (own.has(key) || (isSolved && problem.is === 'missed')) continue;
        own.set(key, problem);
        const entry = counted.get(key) ?? { problem, examples: [] };
        counted.set(key, entry);
        entry.examples.push({ work, at, line });
      }
    }
    const kinds = [...own.values()].map(({ is }) => is);
    const isHelped = kinds.includes('help');
    const isUnrecorded = attempts.every((each) => each.isHelpUnrecorded);
    counts.reached += 1;
    counts.solved += Number(isSolved);
    counts.helped += Number(isHelped);
    counts.unrecorded += Number(isUnrecorded && !isHelped);
    counts.mistaken += Number(kinds.some((is) => !['help', 'prediction', 'missed'].includes(is)));
    counts.struggled += Number(isHelped || !isSolved);
  }
  return {
    ...counts,
    // The order must not tell which file came first.
    problems: [...counted]
      .sort(
        ([a, one], [b, other]) => other.examples.length - one.examples.length || (a < b ? -1 : 1),
      )
      .map(([, entry]) => entry),
  };
}

interface Occurrence {
  readonly problem: StepProblem;
  readonly at: number | undefined;
  readonly line?: string;
}

function* problemsIn(
  { guess, mistakes, solvedAt }: StepSummary,
  { missed, help, review, isGivenUp }: Mark,
  { id, open }: Step,
  { outcomes, words }: LessonModule,
): Generator<Occurrence> {
  // A task may ask for a command that fails. If the learner edits a file, the error is in that.
  const task = open === undefined ? (words.en.steps[id]?.task ?? []) : [];
  const given = task.flatMap((block) => ('command' in block ? block.command : []));
  const right = outcomes?.[id] ?? guess?.outcome;
  if (guess && right !== undefined && guess.option !== right)
    yield { problem: { is: 'prediction', option: guess.option }, at: guess.at };
  for (const { at, ...mistake } of mistakes) {
    if (mistake.is !== 'command') yield { problem: mistake, at };
    else if (!given.includes(mistake.line)) {
      const { error, line } = mistake;
      yield { problem: { is: 'command', error, command: knownCommandOf(line) }, at, line };
    }
  }
  for (const { step, goal } of missed)
    if (step === id && !mistakes.some((each) => each.is === 'quiz' && each.quiz === goal))
      yield { problem: { is: 'missed', goal }, at: undefined };
  if (typeof review === 'object' && review.step === id && review.verdict !== 'clean')
    yield { problem: { is: 'review', verdict: review.verdict }, at: solvedAt };
  const used = help.used.find(({ step }) => step === id)?.help;
  // The session itself shows that the learner gave up, also in a file of an earlier release.
  for (const kind of kindsIn({ ...used, ...(isGivenUp && { 'give-up': 1 }) }))
    yield { problem: { is: 'help', kind }, at: solvedAt };
}
