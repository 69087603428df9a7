/** The one file that a learner hands in for a course plan. */
import type { ExamFile } from '../exam/exam-file.ts';
import type { ResultFile } from '../results/result.ts';

export interface Submission {
  readonly format: 'kubarium-submission';
  readonly version: 1;
  /** The plan that the learner had. Marks use the teacher's own copy. */
  readonly plan: { readonly id: string; readonly revision: number; readonly title: string };
  readonly name: string;
  /** A student number or an email address, as the learner typed it; may be empty. */
  readonly learnerId: string;
  /** When it was saved, by the learner's clock, in ISO 8601. */
  readonly at: string;
  /** Every attempt at the plan's practice sets and exams that the learner's browser had. */
  readonly attempts?: readonly ListedAttempt[];
  /**
   * The best work on each lesson. Of a practice set or an exam, the first attempt and the best one,
   * because the review shows the solutions. Each is a complete file, whose time is that of its mark.
   */
  readonly work: readonly (ResultFile | ExamFile)[];
}

export type ListedAttempt = Pick<ExamFile, 'exam' | 'seed' | 'at'>;

/** The limit for the file, in bytes. It is the limit for any file that the page reads. */
export const maxSubmissionBytes = 32 * 2 ** 20;
/** The limit for the number of results in a submission, and for that of its listed attempts. */
export const maxSubmittedWork = 1_000;
export const maxLearnerIdLength = 100;
