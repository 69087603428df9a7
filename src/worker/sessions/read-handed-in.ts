/** Reads a file that a learner handed in: a result, an exam, an exported session or a submission. */
import { decodeTextFile } from '../../api/text-file.ts';
import { hexIdFrom } from '../../kernel/fnv.ts';
import type { ExamFile } from '../../lesson/exam/exam-file.ts';
import { typedLinesOfExam } from '../../lesson/exam/exam-mark.ts';
import { parseExamFile } from '../../lesson/exam/read-exam-file.ts';
import type { Sender } from '../../lesson/gradebook/learner.ts';
import { keyOfSender } from '../../lesson/gradebook/table-learners.ts';
import { problemOf } from '../../lesson/gradebook/work-problem.ts';
import type { HandedInFile, HandIn } from '../../lesson/gradebook/hand-in.ts';
import { parseSubmission, type SubmittedWork } from '../../lesson/plan/read-submission.ts';
import { typedLinesOf } from '../../lesson/results/copied-sessions.ts';
import { resultOf } from '../../lesson/results/result.ts';
import { workIdOf } from '../../lesson/results/work-id.ts';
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

type ParsedWork = ExamFile | SessionFile | SessionProblem;

/** One piece of work, with what its submission says about it. */
interface Part extends Partial<Pick<SubmittedWork, 'lesson' | 'seed' | 'attempt' | 'text'>> {
  readonly work: ParsedWork;
}

const notText: SessionProblem = { error: 'damaged', detail: 'it is not Unicode text' };

export function readHandedIn(path: string, bytes: Uint8Array): HandedInFile {
  const text = decodeTextFile(bytes);
  if (typeof text !== 'string') return recordsOf({ path }, [{ work: notText }]);
  const submission = parseSubmission(text);
  if (submission === undefined) {
    const work = parseWork(text);
    const name = 'error' in work ? undefined : signatureOf(work)?.name;
    return recordsOf({ name, path }, [{ work, text }]);
  }
  if ('error' in submission) return recordsOf({ path }, [{ work: submission }]);
  const { name, learnerId: id, plan, work } = submission;
  const parts = work.map((each) => ({ ...each, work: each.problem ?? parseWork(each.text) }));
  return recordsOf({ name, id, path }, parts, plan);
}

function parseWork(text: string): ParsedWork {
  const exam = parseExamFile(text);
  if (exam !== undefined) return exam;
  const session = parseSession(text);
  if (isSessionProblem(session) || worldByName(session.world) !== undefined) return session;
  return unknownWorld(session.world);
}

function recordsOf(
  sender: Sender,
  parts: readonly Part[],
  plan?: HandedInFile['plan'],
): HandedInFile {
  const { path } = sender;
  // Each week's submission repeats the earlier work, under another path.
  const idOf = (content: string): string =>
    hexIdFrom(`${keyOfSender(sender)} ${plan ? '' : path} ${content}`);
  const texts = new Map<string, string>();
  const records = parts.map(({ work, text = '', ...part }): HandIn => {
    if ('error' in work) {
      const { lesson, seed } = part;
      const message = describeSessionProblem(lesson ? `${path}#${lesson}` : path, work);
      const problem = { is: 'refused', refusal: work, message } as const;
      return { id: idOf(`${lesson} ${work.detail}`), sender, lesson, seed, problem };
    }
    const digest = digestOf(work);
    const id = idOf(digest);
    const about =
      work.format === 'kubarium-exam'
        ? { lesson: work.exam, seed: work.seed, lines: typedLinesOfExam(work) }
        : { lesson: work.lesson?.id, lines: typedLinesOf(work) };
    if (about.lesson === undefined) return { id, sender, problem: problemOf('noLesson', path) };
    texts.set(digest, text);
    const [attempt, at] = [part.attempt?.number, signatureOf(work)?.at];
    return { id, sender, ...about, attempt, at, digest, workId: workIdOf(work) };
  });
  if (parts.length === 0)
    records.push({ id: idOf(''), sender, problem: problemOf('noWork', path) });
  return { plan, records, texts };
}

const signatureOf = (work: ExamFile | SessionFile): Pick<ExamFile, 'name' | 'at'> | undefined =>
  work.format === 'kubarium-exam' ? work : resultOf(work);

/** Returns a digest of all but the name and the time. Gradebooks store it, so it must not change. */
function digestOf(work: ExamFile | SessionFile): string {
  if (work.format === 'kubarium-exam') {
    const { name: _name, at: _at, ...rest } = work;
    return base32Digest(JSON.stringify(rest));
  }
  const { result } = work as { readonly result?: object };
  return base32Digest(
    JSON.stringify({ ...work, result: result && { ...result, name: '', at: '' } }),
  );
}
