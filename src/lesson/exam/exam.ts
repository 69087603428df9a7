/** Mock exams, their tasks and questions, and the drills of the daily review, as data. */
import type { NamedValues } from './named-values.ts';
import type { Bilingual, LessonModule, Solutions } from '../course.ts';
import type { ExamName } from '../exams-data.ts';
import type { Goal, RequestTest } from '../lesson.ts';
import type { Span } from '../words.ts';
import { type Condition, isConditionList } from './conditions.ts';

/** The id of a task's only step. */
export const taskStep = 'task';
/** Stands in the place of an exam's id for the tasks of the daily review. */
export const drillSet = 'drill';

export interface ExamEntry {
  readonly id: string;
  /** The certification that it imitates. */
  readonly exam: ExamName;
  readonly title: Bilingual;
  /** A remark for its start page. */
  readonly note?: Bilingual;
  readonly minutes: number;
  /** The lowest percentage that passes. */
  readonly pass: number;
  /** The ids of its tasks, or of those that a practice set draws from; empty if it has questions. */
  readonly taskIds: readonly string[];
  /** Only in a practice set: how many tasks it draws by the domains' weights, or one of each domain. */
  readonly draw?: number | 'each-domain';
  /** How many questions are drawn from the bank; 0 if it has tasks. */
  readonly questionCount: number;
  /** Whether a new attempt is under exam conditions. */
  readonly hasConditions: boolean;
  /** The release of Kubernetes of its tasks. Undefined for the base release. */
  readonly kubernetes?: string | undefined;
  /** Its rules in release 0.1.0, whose attempts and results do not store them. */
  readonly firstRules?: ExamRules;
}

export type ExamRules = Pick<ExamEntry, 'minutes' | 'pass' | 'questionCount'>;

/**
 * Whether a stored paper is one that the exam draws for its seed. An `unconfirmed` one may come from
 * a release that this one has no record of. A `rejected` one has been replaced by today's.
 */
export type PaperVerdict = 'confirmed' | 'unconfirmed' | 'rejected';

export interface DrillEntry {
  readonly id: string;
  /** The lesson that must be finished first. */
  readonly lessonId: string;
  readonly minutes: number;
  readonly title: Bilingual;
}

/** The facts of a task that a draw needs. Its lesson and title are those of the seed 1. */
export interface TaskEntry extends DrillEntry, Pick<Task, 'bullets' | 'points' | 'edition'> {
  readonly hasCauses: boolean;
}

/** An exam with the names, numbers and questions of one seed. */
export interface Exam extends ExamEntry {
  readonly seed: number;
  readonly tasks: readonly Task[];
  readonly questions: readonly Question[];
  readonly paperVerdict: PaperVerdict;
  /** The conditions of its tasks. Undefined in an edition without any. */
  readonly conditions: readonly Condition[] | undefined;
}

/** A task with the names and numbers of one seed. */
export interface Task {
  readonly id: string;
  /** The exam bullets that it tests. The first of a certification decides its domain there. */
  readonly bullets: readonly string[];
  /** The id of the lesson that teaches it. */
  readonly lessonId: string;
  /** The machine to work on, through ssh. Undefined for the laptop. */
  readonly host: string | undefined;
  readonly conditions: readonly Condition[];
  readonly docs: readonly DocLink[];
  /** Whether it asks for a repair, whose goals must also be met after the Pods are replaced. */
  readonly isRepair: boolean;
  /** Whether the seed also chooses what is broken. */
  readonly hasCauses?: boolean;
  readonly points: number;
  readonly goals: readonly TaskGoal[];
  /** The edition of those goals. */
  readonly edition: number;
  /** The goals of its earlier editions, the first edition first, and the modules with their texts. */
  readonly earlierEditions: readonly Pick<Task, 'goals' | 'module' | 'settleMs' | 'isRepair'>[];
  /** The simulated ms for which the cluster runs on before it is judged. */
  readonly settleMs: number;
  /**
   * The task as a lesson with one step. That step has no goals, so nothing is evaluated while the
   * learner works. Its texts are the task, its goals, and the explanation (`done`).
   */
  readonly module: LessonModule;
  /** Their commands are typed on the host, after `ssh`. A command may have several lines. */
  readonly solutions: Solutions;
}

/** A page of the official documentation that helps with a task. */
export interface DocLink {
  readonly title: Bilingual;
  readonly url: Bilingual;
}

/** Returns a task with the goals of an edition. An edition that it lacks gives the newest. */
export function taskInEdition(task: Task, edition = 1): Task {
  const earlier = task.earlierEditions[edition - 1];
  return earlier === undefined ? task : { ...task, ...earlier, edition };
}

export interface TaskGoal {
  readonly id: string;
  /** As in a lesson's goal. `evidence` is no part of the repair, and is not tested again with new Pods. */
  readonly about?: NonNullable<Goal['about']> | 'evidence';
  /** 0 for a goal that only guards others. */
  readonly points: number;
  /** Goals that must also be met, or this one earns nothing. */
  readonly needs: readonly string[];
  /** A script that runs after all other tests. The goal's state must then be met again. */
  readonly trial?: string;
  /** The id of the lesson that teaches it. */
  readonly lessonId: string;
  readonly test:
    | { readonly state: Goal }
    | { readonly command: CommandTest }
    | { readonly request: RequestTest };
}

/** A command that runs on the laptop after the hand-in. */
export interface CommandTest {
  readonly run: string;
  /** A regular expression that its output must match. Without it, the exit code decides. */
  readonly prints: string | undefined;
  /** In place of `prints`: the values of the lines `NAME: VALUE` in its output. */
  readonly values?: NamedValues;
  readonly mustFail: boolean;
}

export interface Question {
  readonly id: string;
  readonly bullet: string;
  readonly lessonId: string;
  readonly text: Bilingual<readonly Span[]>;
  /** In display order. An id is the option's place in the file, where 0 is the right one. */
  readonly options: readonly { readonly id: number; readonly text: Bilingual<readonly Span[]> }[];
  readonly explanation: Bilingual<readonly Span[]>;
  /** The official page that confirms the answer. */
  readonly link: string;
  /** Whether it is only kept for stored attempts, and no longer drawn. */
  readonly isRetired: boolean;
}

export const rightOption = 0;

/** Names a task with its seed and its conditions. `set` is an exam's id, or `drillSet`. */
export interface TaskName {
  readonly set: string;
  readonly id: string;
  readonly seed: number;
  readonly conditions?: readonly Condition[] | undefined;
}

/**
 * Returns the id under which a task runs as a lesson: `cka-1.drain-a-node.4711`, or under conditions
 * `cka-1.drain-a-node.vim-ssh-sudo.4711`. So a session names the conditions of its own setup.
 */
export const lessonIdOfTask = ({ set, id, seed, conditions = [] }: TaskName): string =>
  [set, id, conditions.join('-'), seed].filter((part) => part !== '').join('.');

/** Returns the task that a lesson id names; undefined for any other lesson. */
export function parseTaskName(lessonId: string): TaskName | undefined {
  const [, set, id = '', listed, seed] =
    /^([a-z0-9-]+)\.([a-z0-9-]+)\.(?:([a-z-]+)\.)?(\d{1,9})$/.exec(lessonId) ?? [];
  if (set === undefined) return undefined;
  const name = { set, id, seed: Number(seed) };
  if (listed === undefined) return name;
  const conditions = listed.split('-');
  return set !== drillSet && isConditionList(conditions) ? { ...name, conditions } : undefined;
}

/** Returns a solution's line as it is typed. An editor's prompt already has the colon of an ex command. */
export const lineToType = (line: string, isEditing: boolean): string =>
  isEditing ? line.replace(/^:/, '') : line;

/** Whether a console's text ends with a shell that waits for a command, or for the next line of one. */
export const endsInPrompt = (text: string): boolean =>
  /(\w+@[\w.-]+:[^\n]*[$#]|\n>) $/.test(text.slice(-200));
