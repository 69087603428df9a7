/** The messages between `kubarium classroom` and its pages, and their limits. */
import { isObject } from './json.ts';

export const classLimits = {
  learners: 200,
  nameLength: 60,
  reportBytes: 128 * 1024,
  answers: 500,
  sessionBytes: 2 * 2 ** 20,
  examBytes: 8 * 2 ** 20,
  /** The number and the total size of one learner's sessions and exams. */
  files: 500,
  learnerBytes: 40 * 2 ** 20,
} as const;

/** Real ms. */
export const classTimes = {
  /** Between two checks of a learner's page for something to report. */
  sample: 400,
  /** Between two reports if nothing changes. */
  heartbeat: 5_000,
  /** Without a report, until a learner is shown as offline. */
  offline: 15_000,
  /** Between two requests of the board. */
  poll: 600,
} as const;

/** The key of a session without a lesson. No lesson's id has an underscore. */
export const sandboxKey = '_sandbox';
/** The key of the session of a running exam's open task. */
export const taskKey = '_task';

/** The kinds of a learner's files: live sessions, furthest sessions, and handed-in exams. */
export const workKinds = ['sessions', 'best', 'exams'] as const;
export type WorkKind = (typeof workKinds)[number];

export const maxBytesOf = (kind: WorkKind): number =>
  kind === 'exams' ? classLimits.examBytes : classLimits.sessionBytes;

/** A learner's place in a lesson. It contains only ids; the board loads the texts. */
export interface Position {
  readonly lesson: string;
  readonly step: string;
  /** The number of solved steps, and of all steps. */
  readonly solved: number;
  readonly steps: number;
  /** In a graded assignment: the points of the open session, and all points. */
  readonly points?: readonly [number, number];
  /** The first open goal or question. Absent if the step is solved or has none. */
  readonly goal?: string | undefined;
  /** Set if the learner gave up this incident. It then has no open goal. */
  readonly isGivenUp?: true;
  /** The values of the lesson's `{name}` placeholders. */
  readonly names: readonly (readonly [string, string])[];
}

/** A learner's answer to a prediction, and the option that came true in their cluster. */
export interface Answer {
  readonly lesson: string;
  readonly prediction: string;
  readonly option: string;
  readonly outcome?: string | undefined;
}

export interface RunningExam {
  readonly exam: string;
  readonly isPractice: boolean;
  /** Whether the learner relaxed an exam condition. */
  readonly isRelaxed?: true;
  /** The code and the number of tasks of a practice set. */
  readonly set?: { readonly code: string; readonly taskCount: number };
  /** The number of opened tasks or answered questions. */
  readonly started: number;
  readonly minutesLeft: number;
  /** Whether the page shows the cluster of one of its tasks. */
  readonly isInTask: boolean;
}

export interface HandedInExam {
  readonly exam: string;
  readonly isPractice: boolean;
  /** Whether the learner relaxed an exam condition. */
  readonly isRelaxed?: true;
  /** The code of its seed and tasks. The server cannot tell practice sets from mock exams. */
  readonly setCode?: string;
  /** When it was handed in, by the learner's clock. */
  readonly at: string;
  /** Absent until the learner's page has judged every task. */
  readonly percent?: number | undefined;
}

/** The work that the server has of a learner. */
export interface Inventory {
  /** The number of steps that the furthest session solves, by lesson. */
  readonly lessons: Readonly<Record<string, number>>;
  /** The attempts at exams, by key. */
  readonly exams: Readonly<Record<string, HandedInExam>>;
}

/** A learner's whole state. Each report replaces the previous one, so a lost one does no harm. */
export interface Report {
  /** Absent outside a lesson. */
  readonly position?: Position | undefined;
  /** Real ms with the page open since the learner last started a step or reached a goal. */
  readonly waitedMs: number;
  readonly answers: readonly Answer[];
  readonly exam?: RunningExam | undefined;
  /** Whether the page shows a session from a link or a file, which is not sent. */
  readonly isForeign?: boolean | undefined;
  /** The keys of the sessions and exams that were too large to send. */
  readonly tooLarge?: readonly string[] | undefined;
}

export interface BoardRow extends Omit<Report, 'answers'> {
  readonly id: string;
  readonly name: string;
  /** Real ms since the last report. */
  readonly silentMs: number;
  /** The number of steps that the furthest session of the learner's current lesson solves. */
  readonly bestSolved: number;
  /** The number of steps in that session's edition. Defaults to that of the position. */
  readonly bestSteps?: number | undefined;
  /** Oldest first. */
  readonly handedIn: readonly HandedInExam[];
}

export interface OptionCount {
  readonly prediction: string;
  readonly option: string;
  /** The number of learners who chose the option, and of those for whom it came true. */
  readonly chosen: number;
  readonly cameTrue: number;
}

export interface BoardState {
  readonly joinAddresses: readonly string[];
  /** In the order of joining. */
  readonly learners: readonly BoardRow[];
  /** The lessons that learners are in or have answered, the one with most learners first. */
  readonly lessons: readonly string[];
  /** The requested lesson, or else the first one, and the answers to its predictions. */
  readonly lesson?: string | undefined;
  readonly counts: readonly OptionCount[];
}

export type LearnerDetails = BoardRow & Inventory;

/** The `code` of a refusal. The page has a text for those that a learner can meet. */
export type RefusalCode =
  | 'invalid'
  | 'name'
  | 'forbidden'
  | 'unknown'
  | 'removed'
  | 'not-found'
  | 'full'
  | 'too-large'
  | 'too-fast'
  | 'storage';

export const isLessonKey = (key: string): boolean => /^[a-z0-9-]{1,140}$/.test(key);

/** Whether a text can be the key of a file, and so its name. An exam's is `EXAM.SEED.TIME`. */
export function isWorkKey(kind: WorkKind, key: string): boolean {
  if (kind === 'exams') return /^[a-z0-9-]{1,60}(\.\d{1,16}){2}$/.test(key);
  return isLessonKey(key) || (kind === 'sessions' && [sandboxKey, taskKey].includes(key));
}

export const isToken = (value: unknown): value is string =>
  typeof value === 'string' && /^[0-9a-f]{32}$/.test(value);

/** Returns a name without control characters, or undefined if it is empty or too long. */
export function readName(value: unknown): string | undefined {
  if (typeof value !== 'string') return undefined;
  const name = value.replace(/[\p{Cc}\s\u200b\u202a-\u202e\u2066-\u2069]+/gu, ' ').trim();
  return name === '' || name.length > classLimits.nameLength ? undefined : name;
}

/** Returns the known fields of an untrusted report, or undefined if one is invalid. */
export function readReport(value: unknown): Report | undefined {
  if (!isObject(value)) return undefined;
  const { waitedMs, answers: given, tooLarge } = value;
  if (!isCount(waitedMs) || !Array.isArray(given) || given.length > classLimits.answers)
    return undefined;
  const position = readPosition(value['position']);
  if (position === undefined && value['position'] !== undefined) return undefined;
  const exam = readRunningExam(value['exam']);
  if (exam === undefined && value['exam'] !== undefined) return undefined;
  const answers = given.map(readAnswer).filter((answer) => answer !== undefined);
  if (answers.length < given.length) return undefined;
  // A learner has one vote for each prediction.
  const unique = new Map(answers.map((one) => [`${one.lesson} ${one.prediction}`, one]));
  return {
    position,
    waitedMs,
    answers: [...unique.values()],
    exam,
    isForeign: value['isForeign'] === true || undefined,
    tooLarge: Array.isArray(tooLarge) ? tooLarge.filter(isId).slice(0, 20) : undefined,
  };
}

/** Returns as many of a lesson's names as a report may have. */
export const limitNames = (names: readonly unknown[]): Position['names'] =>
  names
    .flatMap((pair) =>
      Array.isArray(pair) && isId(pair[0]) && isId(pair[1]) ? [[pair[0], pair[1]] as const] : [],
    )
    .slice(0, 12);

const isId = (value: unknown): value is string => typeof value === 'string' && value.length <= 140;

const isCount = (value: unknown): value is number =>
  Number.isSafeInteger(value) && (value as number) >= 0;

function readPosition(value: unknown): Position | undefined {
  if (!isObject(value)) return undefined;
  const { lesson, step, solved, steps, goal, names, isGivenUp, points } = value;
  const [earned, all] = Array.isArray(points) ? (points as unknown[]) : [];
  if (!isId(lesson) || !isId(step) || !(goal === undefined || isId(goal))) return undefined;
  if (!isCount(solved) || !isCount(steps) || !Array.isArray(names)) return undefined;
  return {
    lesson,
    step,
    solved,
    steps,
    goal,
    names: limitNames(names),
    ...(isGivenUp === true && { isGivenUp }),
    ...(isCount(earned) && isCount(all) && { points: [earned, all] }),
  };
}

function readRunningExam(value: unknown): RunningExam | undefined {
  if (!isObject(value)) return undefined;
  const { exam, started, minutesLeft, isPractice, isRelaxed, isInTask, set } = value;
  const { code, taskCount } = isObject(set) ? set : {};
  const isSet = isId(code) && isCount(taskCount);
  if (set !== undefined && !isSet) return undefined;
  if (!isId(exam) || !isCount(started) || !isCount(minutesLeft)) return undefined;
  return {
    exam,
    started,
    minutesLeft,
    isPractice: isPractice === true,
    ...(isRelaxed === true && { isRelaxed }),
    ...(isSet && { set: { code, taskCount } }),
    isInTask: isInTask === true,
  };
}

function readAnswer(value: unknown): Answer | undefined {
  if (!isObject(value)) return undefined;
  const { lesson, prediction, option, outcome } = value;
  if (!isId(lesson) || !isId(prediction) || !isId(option)) return undefined;
  return outcome === undefined || isId(outcome)
    ? { lesson, prediction, option, outcome }
    : undefined;
}
