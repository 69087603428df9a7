/** Validates a submission, which may come from anyone, and splits it into its results. */
import { parseLenientJson } from '../../api/lenient-json.ts';
import { isObject } from '../../lib/json.ts';
import { readSession, type SessionProblem } from '../../session/session-file.ts';
import type { ExamFile } from '../exam/exam-file.ts';
import { readExamFile } from '../exam/read-exam-file.ts';
import type { WorkName } from './plan.ts';
import {
  type ListedAttempt,
  maxLearnerIdLength,
  maxSubmissionBytes,
  maxSubmittedWork,
  type Submission,
} from './submission.ts';

export interface ReadSubmission extends Pick<Submission, 'plan' | 'name' | 'learnerId' | 'at'> {
  readonly work: readonly SubmittedWork[];
}

/** One result of a submission. Its `lesson` is empty if it is too damaged to name one. */
export interface SubmittedWork extends WorkName {
  readonly kind: 'result' | 'exam';
  /** The text of a result file or of an exam's file, as if it had been handed in alone. Empty with a `problem`. */
  readonly text: string;
  /** Which of the learner's attempts at a practice set or an exam it is, counted from 1. */
  readonly attempt?: { readonly number: number; readonly count: number };
  /** Why it cannot be marked. The other results are not affected. */
  readonly problem?: SessionProblem;
}

const maxTextLength = 200;

/** Returns undefined if the text is no submission. One that was cut off is a problem. */
export function parseSubmission(text: string): ReadSubmission | SessionProblem | undefined {
  if (!/"format"\s*:\s*"kubarium-submission"/.test(text)) return undefined;
  if (text.length > maxSubmissionBytes) {
    const detail = `the limit for a submission is ${maxSubmissionBytes / 2 ** 20} MB`;
    return { error: 'too-large', detail };
  }
  const found = parseLenientJson(text.replace(/^\ufeff/, ''));
  if (!('value' in found))
    return damaged(`invalid JSON at line ${found.line}, column ${found.column}: ${found.problem}`);
  const { value } = found;
  return isObject(value) && value['format'] === 'kubarium-submission'
    ? readSubmission(value)
    : undefined;
}

function readSubmission(value: Record<string, unknown>): ReadSubmission | SessionProblem {
  const { version, plan, name, learnerId = '', at, attempts = [], work } = value;
  if (version !== 1)
    return { error: 'other-version', detail: 'it is from a newer version of Kubarium' };
  const { id, revision, title } = isObject(plan) ? plan : ({} as Record<string, unknown>);
  if (!isId(id) || !Number.isSafeInteger(revision) || typeof title !== 'string')
    return damaged('"plan" must have an id, a revision and a title');
  if (typeof name !== 'string') return damaged('"name" must be a string');
  if (typeof learnerId !== 'string') return damaged('"learnerId" must be a string');
  if (!isTime(at)) return damaged('"at" must be a date and time');
  if (!Array.isArray(work)) return damaged('"work" must be a list');
  if (!Array.isArray(attempts) || !attempts.every(isListedAttempt))
    return damaged('each of the "attempts" must have an exam, a seed and a time');
  if (Math.max(work.length, attempts.length) > maxSubmittedWork) {
    const detail = `the limit for a submission is ${maxSubmittedWork} results`;
    return { error: 'too-large', detail };
  }
  return {
    plan: { id, revision: revision as number, title: title.slice(0, maxTextLength) },
    name: name.slice(0, maxTextLength),
    learnerId: learnerId.slice(0, maxLearnerIdLength),
    at,
    work: work.map((each) =>
      isObject(each) && each['format'] === 'kubarium-exam'
        ? readAttempt(each, attempts)
        : readResult(each),
    ),
  };
}

function readResult(value: unknown): SubmittedWork {
  const { lesson: part, result } = isObject(value) ? value : ({} as Record<string, unknown>);
  const lesson = isObject(part) && isId(part['id']) ? part['id'] : '';
  const session = readSession(value);
  const refused = (problem: SessionProblem): SubmittedWork => ({
    kind: 'result',
    lesson,
    text: '',
    problem,
  });
  if ('error' in session) return refused(session);
  if (lesson === '' || !isObject(result)) return refused(damaged('not the result of a lesson'));
  return textOf(value, { kind: 'result', lesson });
}

function readAttempt(
  value: Record<string, unknown>,
  attempts: readonly ListedAttempt[],
): SubmittedWork {
  const file = readExamFile(value);
  if (!('error' in file)) {
    const { exam: lesson, seed } = file;
    return textOf(value, { kind: 'exam', lesson, seed, attempt: placeOf(file, attempts) });
  }
  const { exam, seed } = value;
  return {
    kind: 'exam',
    lesson: isId(exam) ? exam : '',
    seed: typeof seed === 'number' ? seed : undefined,
    text: '',
    problem: file,
  };
}

function textOf(value: unknown, work: Omit<SubmittedWork, 'text'>): SubmittedWork {
  try {
    return { ...work, text: JSON.stringify(value) };
  } catch {
    return { ...work, text: '', problem: damaged('it is nested too deeply') };
  }
}

function placeOf(
  { exam, seed, at }: ExamFile,
  attempts: readonly ListedAttempt[],
): NonNullable<SubmittedWork['attempt']> {
  const same = attempts.filter((each) => each.exam === exam && each.seed === seed);
  const times = [...new Set([at, ...same.map((each) => each.at)])].toSorted();
  return { number: times.indexOf(at) + 1, count: times.length };
}

const damaged = (detail: string): SessionProblem => ({ error: 'damaged', detail });

const isId = (value: unknown): value is string =>
  typeof value === 'string' && /^[\w./-]{1,100}$/.test(value);

const isTime = (value: unknown): value is string =>
  typeof value === 'string' && /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,3})?Z$/.test(value);

const isListedAttempt = (value: unknown): value is ListedAttempt =>
  isObject(value) && isId(value['exam']) && Number.isInteger(value['seed']) && isTime(value['at']);
