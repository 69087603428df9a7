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
  /** The best work on each task. Each is a complete file, whose time is that of the work's last change. */
  readonly work: readonly (ResultFile | ExamFile)[];
}
