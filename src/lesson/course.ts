/** Types for courses, the catalogue and the cheat sheet. */
import type { ClickedObject } from '../session/session-file.ts';
import type { Difficulty, Lesson, LessonKind, Topic, Visitors } from './lesson.ts';
import type { LessonWords, Recap, Span, Term } from './words.ts';
import type { LessonLanguage } from '../lib/languages.ts';

export interface Course {
  readonly id: string;
  /** Its place in the recommended path. Courses without one come last. */
  readonly order?: number;
  readonly title: Bilingual;
  readonly lessons: readonly CourseEntry[];
  /** Demos that a teacher presents to a class. */
  readonly demos: readonly CourseEntry[];
  /** Clusters for free experiments. */
  readonly sandboxes: readonly CourseEntry[];
}

/** Compares courses by their place in the path. */
export const byCourseOrder = (a: Course, b: Course): number =>
  (a.order ?? Number.MAX_SAFE_INTEGER) - (b.order ?? Number.MAX_SAFE_INTEGER);

export interface CourseEntry {
  readonly id: string;
  readonly minutes: number;
  readonly title: Bilingual;
  readonly about: Bilingual;
}

/** A command that opens vim, and the groups of keys that are pressed there, such as `:wq<Enter>`. */
export interface VimEdit {
  readonly command: string;
  readonly keys: readonly string[];
}

/** An action of a learner. Object names appear in braces. */
export type LearnerAction =
  /** With `inVim`, "Show me" makes the command's change in vim instead. */
  | { readonly command: string; readonly inVim?: VimEdit }
  /** A fault, in the syntax of `parseFault`. */
  | { readonly fault: string }
  | { readonly visitors: Visitors }
  | { readonly waitMs: number }
  | { readonly write: string; readonly text: string }
  /** Opens an address in the laptop's browser. */
  | {
      readonly visit: string;
      /** Accepts a certificate warning. */
      readonly isTrusted?: true;
      /** The label of a button that is then pressed on the page. */
      readonly submit?: string;
      /** The texts for that button's form. `from` pastes a file from the learner's home. */
      readonly fields?: Readonly<Record<string, string | { readonly from: string }>>;
    }
  /** Answers a question of a question-only step. */
  | { readonly quiz: string; readonly choice: readonly string[] }
  /** Answers a goal, by typing or by clicking an object in the cluster view. */
  | { readonly tell: string; readonly answer: string | ClickedObject };

/** Returns the text of an action, which may contain object names. */
export function actionText(action: LearnerAction): string {
  if ('command' in action) return action.command;
  if ('fault' in action) return action.fault;
  if ('write' in action) return action.text;
  if ('visit' in action) return action.visit;
  if ('waitMs' in action || 'quiz' in action || 'visitors' in action) return '';
  return typeof action.answer === 'string' ? action.answer : action.answer.name;
}

/** A lesson's solutions, each with its actions by step. Fetched for "Show me". */
export type Solutions = readonly Readonly<Record<string, readonly LearnerAction[]>>[];

/** Returns the command lines of a step in all solutions. */
export const commandsInStep = (solutions: Solutions, step = ''): string[][] =>
  solutions.map((solution) =>
    (solution[step] ?? []).flatMap((action) => ('command' in action ? action.command : [])),
  );

/** Returns the solutions that differ in a step. */
export function distinctSolutions(solutions: Solutions, step: string): Solutions {
  const texts = solutions.map((solution) => JSON.stringify(solution[step] ?? []));
  return solutions.filter((_, index) => texts.indexOf(texts[index] ?? '') === index);
}

/** A lesson with its texts. The page fetches this when the lesson is opened. */
export interface LessonModule {
  readonly lesson: Lesson;
  readonly words: Bilingual<LessonWords>;
  /** The fewest actions that solve each step. */
  readonly par: Readonly<Record<string, number>>;
  /** The simulated ms that each step's goals may take after a solution's last action. */
  readonly waits?: Readonly<Record<string, number>> | undefined;
  /** The option of each step's prediction that comes true if the learner follows the task. */
  readonly outcomes?: Readonly<Record<string, string | undefined>> | undefined;
}

export type Bilingual<Text = string> = Readonly<Record<LessonLanguage, Text>>;

/** The catalogue's data on a lesson, a challenge, a demo or a sandbox. */
export interface CatalogueEntry extends CourseEntry {
  readonly kind: LessonKind;
  readonly topic?: Topic;
  readonly difficulty?: Difficulty;
  readonly requires: readonly string[];
  /** The ids of the exam bullets that it teaches. */
  readonly bullets: readonly string[];
  /** The ids of all its steps. */
  readonly steps: readonly string[];
  /** Set for an assignment. */
  readonly maxPoints?: number;
  /** The steps of each edition, if one has inserted or retired a step. */
  readonly editions?: readonly (readonly string[])[];
  /** The ids of the steps that were added after its first edition. */
  readonly addedSteps: readonly string[];
  /** The names of the glossary terms that it introduces. */
  readonly terms: readonly Bilingual[];
  /** The commands of its recap. */
  readonly commands: readonly { readonly command: string; readonly comment: Bilingual }[];
}

/** A lesson's part of the cheat sheet, in one language. */
export interface CheatSheetPart {
  readonly terms: readonly Term[];
  readonly facts: readonly (readonly Span[])[];
  readonly commands: Recap['commands'];
  readonly links: readonly { readonly link: string; readonly href: string }[];
}

export interface CheatSheetEntry extends Bilingual<CheatSheetPart> {
  readonly id: string;
}
