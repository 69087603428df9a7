/** A learner's mark for an exam, computed from the file that they handed in. */
import { firstRelease } from '../../lib/release.ts';
import { compareEditions, type MarkComparison, markStatusOf } from '../results/comparison.ts';
import { type TypedLines, typedLinesOf } from '../results/copied-sessions.ts';
import { isFromEarlierRelease } from '../results/earlier-release.ts';
import { type TaskSummary, taskSummaryOf } from '../struggle/task-summary.ts';
import type { ExamName } from '../exams-data.ts';
import { setCodeOf } from './draw.ts';
import type { ExamFile } from './exam-file.ts';
import type { Exam, Task } from './exam.ts';
import { begunEdition } from './paper.ts';
import { type ExamScore, notStarted, scoreExam, type TaskScore } from './score.ts';

export interface ExamMark extends ExamScore, Pick<ExamFile, 'isPractice' | 'seed' | 'seconds'> {
  readonly certification: ExamName;
  readonly comparison: MarkComparison;
  /** The code of a practice set, for which `isPassed` means nothing. */
  readonly setCode: string | undefined;
  /** Set after a replay. */
  readonly records?: readonly TaskSummary[] | undefined;
}

/** Returns the code of a practice set, or undefined for a mock exam. */
export const setCodeOfExam = ({ draw, seed, tasks }: Exam): string | undefined =>
  draw === undefined
    ? undefined
    : setCodeOf(
        seed,
        tasks.map(({ id }) => id),
      );

type Scores = ExamFile['scores'];

/**
 * @param replays the scores of the replays, by task. Without them, and for a mark that is not
 * verified, the file's own claims count.
 */
export function examMarkOf(file: ExamFile, exam: Exam, replays?: Scores): ExamMark {
  const { isPractice, seed, seconds } = file;
  const scores = replays ?? cappedClaims(file, exam);
  const score = scoreExam(exam, scores, file.answers);
  const unjudged = unjudgedTasks(file, exam);
  const differences = exam.tasks.flatMap((task) => {
    const { id } = task;
    const [stored = notStarted, counted = notStarted] = [file.scores[id], scores[id]];
    if (stored.points === counted.points || unjudged.includes(task)) return [];
    return {
      id,
      stored: stored.points,
      counted: counted.points,
      goals: differingGoals(stored, counted),
    };
  });
  const histories = differences.flatMap(({ id }) => replays?.[id]?.isHistorySame ?? []);
  const hasMark = unjudged.length === 0 || differences.length > 0;
  const lost = differences.flatMap(({ id, stored, counted }) => (stored > counted ? id : []));
  // An attempt may have gone on after an update, so the tasks in doubt decide.
  const doubted = lost.length > 0 ? lost : Object.keys(file.sessions);
  const release = releaseOfScore(file, lost[0] ?? differences[0]?.id);
  const comparison: MarkComparison = {
    ...compareEditions(
      exam.tasks.map(({ id, edition }) => ({
        id,
        begun: begunEdition(file.sessions[id]),
        named: file.paper?.tasks.find((task) => task.id === id)?.edition,
        newest: edition,
      })),
    ),
    release,
    isEarlierRelease: [release, ...doubted.map((id) => releaseOfScore(file, id))].every((each) =>
      isFromEarlierRelease(
        each,
        doubted.flatMap((id) => file.sessions[id] ?? []),
      ),
    ),
    stored:
      file.total?.points ??
      (hasMark ? scoreExam(exam, file.scores, file.answers).points : undefined),
    counted: score.points,
    isReplayed: replays !== undefined && exam.tasks.length > 0,
    differences,
    isHistorySame: histories.length === 0 ? undefined : !histories.includes(false),
    firstDifference: lost.flatMap((id) => replays?.[id]?.firstDifference ?? [])[0],
    paperVerdict: exam.paperVerdict,
    ...(exam.hasConditions && {
      conditions: {
        kept: exam.conditions,
        contradictedBy: exam.tasks.flatMap(({ id }) => (scores[id]?.missingConditions ? id : [])),
      },
    }),
  };
  const setCode = setCodeOfExam(exam);
  const late = Object.fromEntries(unjudged.map(({ id }) => [id, scores[id] ?? notStarted]));
  const shown =
    markStatusOf(comparison) === 'unverified'
      ? scoreExam(exam, { ...cappedClaims(file, exam), ...late }, file.answers)
      : score;
  const records = replays && exam.tasks.map((task) => taskSummaryOf(task, replays[task.id]));
  const attempt = { certification: exam.exam, isPractice, seed, seconds };
  return { ...shown, ...attempt, comparison, setCode, records };
}

const cappedClaims = ({ scores }: ExamFile, { tasks }: Exam): Scores =>
  Object.fromEntries(
    tasks.map(({ id, points }) => [
      id,
      { points: Math.min(scores[id]?.points ?? 0, points), goals: [] },
    ]),
  );

const differingGoals = (stored: TaskScore, counted: TaskScore): string[] =>
  counted.goals
    .filter(({ id, points, isMet }) =>
      stored.goals.some(
        (goal) => goal.id === id && (goal.points !== points || goal.isMet !== isMet),
      ),
    )
    .map(({ id }) => id);

/** Returns the release that gave a task its stored score, or else that of the file. */
export const releaseOfScore = ({ scores, release }: ExamFile, task = ''): string =>
  scores[task]?.release ?? release ?? firstRelease;

/** Adds the total to a file once all its tasks have been judged. A stored total stays. */
export function withTotal(file: ExamFile, exam: Exam): ExamFile {
  if (file.total !== undefined || unjudgedTasks(file, exam).length > 0) return file;
  const { points, maxPoints } = scoreExam(exam, file.scores, file.answers);
  return { ...file, total: { points, maxPoints } };
}

/** Returns the tasks that were opened, but have no score yet. */
export const unjudgedTasks = ({ sessions, scores }: ExamFile, { tasks }: Exam): Task[] =>
  tasks.filter(({ id }) => sessions[id] !== undefined && scores[id] === undefined);

/** Returns the lines that were typed in all tasks, to find copied files. */
export const typedLinesOfExam = ({ sessions }: ExamFile): TypedLines =>
  new Map(
    Object.entries(sessions).flatMap(([task, session]) =>
      [...typedLinesOf(session)].map(([text, times]) => [`${task} ${text}`, times] as const),
    ),
  );
