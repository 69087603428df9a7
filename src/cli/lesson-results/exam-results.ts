/** Reads and replays the file of a handed-in exam, for `kubarium lesson results`. */
import type { ExamFile } from '../../lesson/exam/exam-file.ts';
import type { Exam } from '../../lesson/exam/exam.ts';
import { parseExamFile } from '../../lesson/exam/read-exam-file.ts';
import { examFile, readExam } from '../../lesson/exam/read/read-exam.ts';
import type { TaskScore } from '../../lesson/exam/score.ts';
import { formatProblem } from '../../lesson/read/problems.ts';
import { oneLine } from '../../lesson/results/result-row.ts';
import { describeSessionProblem } from '../../session/session-file.ts';
import { judgeSession } from '../../worker/sessions/judge-session.ts';
import { UsageError } from '../command.ts';
import { descriptions } from '../descriptions.ts';
import { readerOf } from '../lesson/folder.ts';
import { announceLongReplay } from '../open-world.ts';
import { withinTimeLimit } from './time-limit.ts';

/** Returns undefined for another kind of file. Throws a UsageError if it is damaged. */
export function examFileIn(file: string, text: string): ExamFile | undefined {
  const found = parseExamFile(text);
  if (found && 'error' in found) throw new UsageError(describeSessionProblem(file, found), 1);
  return found;
}

/** Returns the exam of a file, with its seed and paper, from the first folder that has it. */
export function examOf(
  file: string,
  { exam, seed, paper }: ExamFile,
  folders: readonly string[],
): Exam {
  let reason: string | undefined;
  for (const read of folders.map((folder) => readerOf(folder))) {
    const {
      value,
      problems: [first],
    } = readExam(read, exam, seed, { paper });
    if (value !== undefined) return value;
    if (first && read(examFile(exam))) reason ??= formatProblem(first);
  }
  throw new UsageError(`${file}: ${reason ?? `unknown exam "${exam}"`}`);
}

/** Replays each task that was opened. Throws at the first that fails or exceeds the time limit. */
export function judgeExam(
  file: string,
  { sessions }: ExamFile,
  { tasks }: Exam,
  hasTimeLimit: boolean,
): Record<string, TaskScore> {
  const scores: Record<string, TaskScore> = {};
  for (const task of tasks) {
    const session = sessions[task.id];
    if (session === undefined) continue;
    announceLongReplay(oneLine(file), session);
    const replay = (): TaskScore => judgeSession(session, task, descriptions);
    scores[task.id] = hasTimeLimit ? withinTimeLimit(file, replay) : replay();
  }
  return scores;
}
