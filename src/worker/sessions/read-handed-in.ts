/** Reads a file that a learner handed in: a result, an exam, an exported session or a submission. */
import { decodeTextFile } from '../../api/text-file.ts';
import type { ExamFile } from '../../lesson/exam/exam-file.ts';
import { typedLinesOfExam } from '../../lesson/exam/exam-mark.ts';
import { parseExamFile } from '../../lesson/exam/read-exam-file.ts';
import { parseSubmission } from '../../lesson/plan/read-submission.ts';
import type { Submission } from '../../lesson/plan/submission.ts';
import { type TypedLines, typedLinesOf } from '../../lesson/results/copied-sessions.ts';
import { resultOf } from '../../lesson/results/result.ts';
import { base32Digest } from '../../lib/hashes/sha256.ts';
import {
  describeSessionProblem,
  isSessionProblem,
  parseSession,
  type SessionFile,
  type SessionProblem,
  unknownWorld,
} from '../../session/session-file.ts';
import { worldByName } from '../../world/index.ts';

export interface HandedInFile {
  readonly name?: string | undefined;
  /** These two are set for a submission. */
  readonly learnerId?: string;
  readonly plan?: Submission['plan'];
  readonly work: readonly (HandedInWork | Refusal)[];
}

export interface HandedInWork {
  /** The id of the lesson or the exam. Undefined for a session without a lesson. */
  readonly lesson: string | undefined;
  /** Set for an exam. */
  readonly seed?: number | undefined;
  readonly attempt?: number | undefined;
  readonly at: string | undefined;
  readonly lines: TypedLines;
  /** The same work has the same digest, under any name and at any time. */
  readonly digest: string;
  /** The work as a file of its own. */
  readonly text: string;
}

export interface Refusal {
  readonly refusal: SessionProblem;
  /** In English. */
  readonly message: string;
  readonly lesson?: string | undefined;
  readonly seed?: number | undefined;
}

const notText: SessionProblem = { error: 'damaged', detail: 'it is not Unicode text' };

export function readHandedIn(file: string, bytes: Uint8Array): HandedInFile {
  const text = decodeTextFile(bytes);
  if (typeof text !== 'string') return { work: [refuse(file, notText)] };
  const submission = parseSubmission(text);
  if (submission === undefined) {
    const work = readWork(file, text);
    return { name: work.name, work: [work] };
  }
  if ('error' in submission) return { work: [refuse(file, submission)] };
  const { name, learnerId, plan } = submission;
  const work = submission.work.map(({ lesson, seed, attempt, problem, text: own }) => ({
    ...(problem ? refuse(file, problem) : readWork(file, own)),
    ...{ lesson, seed, attempt: attempt?.number },
  }));
  return { name, learnerId, plan, work };
}

const refuse = (file: string, refusal: SessionProblem): Refusal => ({
  refusal,
  message: describeSessionProblem(file, refusal),
});

function readWork(
  file: string,
  text: string,
): (HandedInWork | Refusal) & { readonly name?: string | undefined } {
  const found = parseExamFile(text) ?? sessionOfText(text);
  if ('error' in found) return refuse(file, found);
  if (found.format === 'kubarium-exam') {
    const { name, at, ...work } = found;
    const digest = base32Digest(JSON.stringify(work));
    const lines = typedLinesOfExam(found);
    return { lesson: found.exam, seed: found.seed, name, at, lines, digest, text };
  }
  const { name, at } = resultOf(found) ?? {};
  const { result } = found as { readonly result?: object };
  const work = { ...found, result: result && { ...result, name: '', at: '' } };
  const digest = base32Digest(JSON.stringify(work));
  return { lesson: found.lesson?.id, name, at, lines: typedLinesOf(found), digest, text };
}

export function examIn(bytes: Uint8Array): ExamFile | SessionProblem | undefined {
  const text = decodeTextFile(bytes);
  return typeof text === 'string' ? parseExamFile(text) : undefined;
}

export function sessionIn(bytes: Uint8Array): SessionFile | SessionProblem {
  const text = decodeTextFile(bytes);
  return typeof text === 'string' ? sessionOfText(text) : notText;
}

function sessionOfText(text: string): SessionFile | SessionProblem {
  const session = parseSession(text);
  if (isSessionProblem(session) || worldByName(session.world) !== undefined) return session;
  return unknownWorld(session.world);
}
