/** An exam paper: the questions, tasks and rules of one attempt. Attempts and results store it. */
import { isObject } from '../../lib/json.ts';
import type { SessionFile } from '../../session/session-file.ts';
import { goalEditionsOf } from '../results/editions.ts';
import { type Condition, isConditionList } from './conditions.ts';
import { type Exam, type ExamEntry, type ExamRules, type Task, taskStep } from './exam.ts';

export interface Paper extends Pick<ExamEntry, 'minutes' | 'pass' | 'kubernetes'> {
  /** The ids of the drawn questions, in display order. */
  readonly questions: readonly string[];
  readonly tasks: readonly Pick<Task, 'id' | 'edition' | 'points'>[];
  /** The conditions that were not relaxed. Absent in an edition without any. */
  readonly conditions?: readonly Condition[];
}

/** An attempt or a result whose exam is to be opened again. */
export interface StoredPaper {
  /** Release 0.1.0 stored none. */
  readonly paper?: Paper | undefined;
  /** A running attempt keeps even a paper that cannot be confirmed. Its result is checked. */
  readonly isRunning?: boolean;
}

/** Far more tasks or questions than any exam has. */
export const maxItems = 500;

/** Returns an exam's paper. A task that has a session keeps the edition with which it was begun. */
export function paperOf(
  { minutes, pass, questions, tasks, conditions, kubernetes }: Exam,
  sessions: Readonly<Record<string, SessionFile>> = {},
): Paper {
  return {
    minutes,
    pass,
    questions: questions.map(({ id }) => id),
    tasks: tasks.map(({ id, edition, points }) => ({
      id,
      edition: begunEdition(sessions[id]) ?? edition,
      points,
    })),
    ...(conditions && { conditions }),
    ...(kubernetes && { kubernetes }),
  };
}

/** Returns the edition with which a task's session was begun. */
export const begunEdition = (session: SessionFile | undefined): number | undefined =>
  session && goalEditionsOf(session)[taskStep];

/** Returns the rules under which an attempt was started. */
export function rulesOf({ paper }: StoredPaper, entry: ExamEntry): ExamRules {
  if (paper === undefined) return entry.firstRules ?? entry;
  return { minutes: paper.minutes, pass: paper.pass, questionCount: paper.questions.length };
}

export function isPaper(value: unknown): value is Paper {
  if (!isObject(value)) return false;
  const { minutes, pass, questions, tasks, conditions = [], kubernetes } = value;
  return (
    isCount(minutes) &&
    isCount(pass) &&
    isListOf(questions, isId) &&
    isListOf(tasks, isTask) &&
    isConditionList(conditions) &&
    (kubernetes === undefined || isRelease(kubernetes))
  );
}

const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && Number(value) >= 0;

const isRelease = (value: unknown): boolean =>
  typeof value === 'string' && /^v\d(\.\d{1,3}){2}$/.test(value);

/** A task's id becomes part of a path. */
const isId = (value: unknown): boolean => typeof value === 'string' && /^[\w-]{1,100}$/.test(value);

const isTask = (value: unknown): boolean =>
  isObject(value) && isId(value['id']) && isCount(value['edition']) && isCount(value['points']);

const isListOf = (value: unknown, isItem: (item: unknown) => boolean): boolean =>
  Array.isArray(value) && value.length <= maxItems && value.every(isItem);
