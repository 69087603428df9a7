/** An exam that has been handed in. Its scores are only a claim, which a replay verifies. */
import type { SessionFile } from '../../session/session-file.ts';
import type { Paper } from './paper.ts';
import type { Points, TaskScore } from './score.ts';

export interface ExamFile {
  readonly format: 'kubarium-exam';
  readonly version: 1;
  /** The release in which it was handed in. Release 0.1.0 stored no `release`, `paper` or `total`. */
  readonly release?: string;
  readonly paper?: Paper;
  /** The mark that was given. Absent until every task has been judged. */
  readonly total?: Points;
  readonly exam: string;
  readonly seed: number;
  /** The name that the learner entered; may be empty. */
  readonly name: string;
  /** When it was handed in, by the learner's clock: `2026-03-01T09:30:00.000Z`. */
  readonly at: string;
  /** Whether the clock could be paused. */
  readonly isPractice: boolean;
  /** The real seconds on the exam's clock. */
  readonly seconds: number;
  /** The history of each task that was opened, by task. */
  readonly sessions: Readonly<Record<string, SessionFile>>;
  /** The id of the chosen option, by question. */
  readonly answers: Readonly<Record<string, number>>;
  /** The score of each task that has been judged. */
  readonly scores: Readonly<Record<string, TaskScore>>;
  /** Only in the browser's database: whether the scores came from a file, and so are only a claim. */
  readonly isImported?: true;
  /** Only in the browser's database: later replays of tasks that already had a score. */
  readonly replays?: Readonly<Record<string, TaskScore>>;
}
