/** A learner's mark for an exam, computed from the file that they handed in. */
import { type TypedLines, typedLinesOf } from '../results/copied-sessions.ts';
import type { ExamName } from '../exams-data.ts';
import type { ExamFile } from './exam-file.ts';
import type { Exam, Task } from './exam.ts';
import { type ExamScore, scoreExam, type TaskScore } from './score.ts';

export interface ExamMark extends ExamScore, Pick<ExamFile, 'isPractice' | 'seed' | 'seconds'> {
  readonly certification: ExamName;
  /** The tasks for which the file claims more points than their replay earns. */
  readonly unproven: readonly WrongClaim[];
}

export interface WrongClaim {
  readonly task: string;
  readonly claimed: number;
  readonly earned: number;
}

/** @param verified the scores of the replays, by task. Without them, the file's own claims count. */
export function examMarkOf(
  file: ExamFile,
  exam: Exam,
  verified?: Readonly<Record<string, TaskScore>>,
): ExamMark {
  const { isPractice, seed, seconds } = file;
  const tasks = exam.tasks.map(({ id, points }) => {
    const claimed = file.scores[id]?.points ?? 0;
    const earned = verified ? (verified[id]?.points ?? 0) : Math.min(claimed, points);
    return { task: id, claimed, earned };
  });
  const scores = tasks.map(({ task, earned }) => [task, { points: earned, goals: [] }] as const);
  return {
    ...scoreExam(exam, Object.fromEntries(scores), file.answers),
    ...{ certification: exam.exam, isPractice, seed, seconds },
    unproven: tasks.filter(({ claimed, earned }) => claimed > earned),
  };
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
