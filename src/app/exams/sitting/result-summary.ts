/** The score of a stored result, for lists. It needs neither the exam's tasks nor its questions. */
import {
  type ExamEntry,
  type ExamFile,
  type FollowUp,
  rightOption,
  rulesOf,
} from '../../../worker/for-lessons.ts';

/** Returns the scores that the page shows. Those in an imported file count only after a replay. */
export const shownScores = ({ isImported, scores, replays = {} }: ExamFile): ExamFile['scores'] =>
  isImported ? replays : scores;

export const followUpOf = ({ followUp }: ExamFile): FollowUp | undefined =>
  followUp === 'due' ? undefined : followUp;

/** Returns undefined until every task has been judged. */
export function percentOf(file: ExamFile, entry: ExamEntry): number | undefined {
  const score = scoreOf(file, entry);
  return score && Math.floor((100 * score.points) / score.maxPoints);
}

/** Returns the earned part of the points, from 0 to 1. */
export function shareOf(file: ExamFile, entry: ExamEntry): number | undefined {
  const score = scoreOf(file, entry);
  return score && score.points / score.maxPoints;
}

function scoreOf(
  file: ExamFile,
  entry: ExamEntry,
): { points: number; maxPoints: number } | undefined {
  const { sessions, answers, paper } = file;
  const { questionCount } = rulesOf(file, entry);
  if (questionCount > 0) {
    const right = (paper?.questions ?? Object.keys(answers)).filter(
      (id) => answers[id] === rightOption,
    );
    return { points: right.length, maxPoints: questionCount };
  }
  const scores = shownScores(file);
  if (Object.keys(sessions).some((task) => scores[task] === undefined)) return undefined;
  // The exams of release 0.1.0, which stored no paper, had 100 points.
  const maxPoints = sumOf(paper?.tasks ?? []) || 100;
  return { points: sumOf(Object.values(scores)), maxPoints };
}

const sumOf = (items: readonly { readonly points: number }[]): number =>
  items.reduce((sum, { points }) => sum + points, 0);
