/** The learner's own attempts, for a course plan. */
import type { ExamAttempt, ExamStore } from '../../learning/parts.ts';
import { examEntries } from '../../learning/practice/library.ts';
import { withoutLocalFields } from '../review/exam-result.ts';
import { listResults, watchResults } from './attempts.ts';
import { shareOf } from './result-summary.ts';
import { readAttempt } from './running.ts';
import { importResult } from './transfer.ts';

async function listAttempts(exam: string, seed: number): Promise<ExamAttempt[]> {
  const entry = examEntries.find(({ id }) => id === exam);
  return (await listResults(exam))
    .filter((file) => file.seed === seed && !file.isImported)
    .map((file) => ({ file: withoutLocalFields(file), share: entry && shareOf(file, entry) }))
    .toReversed();
}

export const examStore: ExamStore = {
  listAttempts,
  isRunning: (exam, seed) => readAttempt(exam)?.seed === seed,
  watchResults,
  importResult,
};
