/** The score of a stored result, for lists. It needs neither the exam's tasks nor its questions. */
import { type ExamEntry, type ExamFile, rightOption } from '../../../worker/for-lessons.ts';

/** Returns undefined until every task has been judged. An exam's tasks have 100 points. */
export function percentOf(
  { sessions, scores, answers }: Pick<ExamFile, 'sessions' | 'scores' | 'answers'>,
  { questionCount }: Pick<ExamEntry, 'questionCount'>,
): number | undefined {
  if (questionCount > 0) {
    const right = Object.values(answers).filter((option) => option === rightOption);
    return Math.floor((100 * right.length) / questionCount);
  }
  if (Object.keys(sessions).some((task) => scores[task] === undefined)) return undefined;
  return Object.values(scores).reduce((sum, { points }) => sum + points, 0);
}
