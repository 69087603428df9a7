/** Marks handed-in files for the page, in a worker that the page ends if a file takes too long. */
import type { Descriptions } from '../../api/open-api.ts';
import { compareWithSolution } from '../../lesson/comparison/compare-with-solution.ts';
import type { Comparison } from '../../lesson/comparison/comparison.ts';
import type { SolvedLesson } from '../../lesson/comparison/solved-step.ts';
import type { ExamFile } from '../../lesson/exam/exam-file.ts';
import type { Task } from '../../lesson/exam/exam.ts';
import type { TaskScore } from '../../lesson/exam/score.ts';
import type { Lesson } from '../../lesson/lesson.ts';
import { type Mark, markOf } from '../../lesson/results/marks.ts';
import {
  isSessionProblem,
  readSession,
  type SessionFile,
  type SessionProblem,
  type TrialMove,
} from '../../session/session-file.ts';
import { judgeSession } from './judge-session.ts';
import { examIn, type HandedInFile, readHandedIn, sessionIn } from './read-handed-in.ts';
import { replayResult, verifySolvedSteps } from './verify-result.ts';
import type { RepairReview } from '../../lesson/review/review.ts';
import type { Reviewed } from '../../lesson/review/reviewed-task.ts';
import { Learner } from '../../lesson/check/learner.ts';
import { runTrials, type TriedStep } from '../../lesson/trial/run-trials.ts';
import type { MarkReview } from '../../lesson/results/mark-review.ts';
import { reviewResult } from './review-result.ts';
import { reviewSession } from './review-session.ts';

export interface Marker {
  /** Returns whose file it is, and its work or why that cannot be read. */
  read(file: string, bytes: Uint8Array): HandedInFile;
  /** Returns the stored mark of a file that `read` has accepted. */
  readMark(bytes: Uint8Array, lesson: Lesson): Mark;
  /** Replays a file that `read` has accepted. */
  verify(bytes: Uint8Array, lesson: Lesson): Mark;
  /** Reviews the work in a file, whose mark is from `verify`. */
  reviewResult(bytes: Uint8Array, mark: Mark, solved: SolvedLesson): MarkReview | undefined;
  /** Replays a stored session, and returns the ids of the steps that it solves. */
  solvedSteps(session: SessionFile, lesson: Lesson): readonly string[];
  /** Validates the file of an exam. Returns undefined if it is another kind of file. */
  readExam(bytes: Uint8Array): ExamFile | SessionProblem | undefined;
  /** Scores the session of an exam task or a drill. */
  judge(session: SessionFile, task: Task): TaskScore;
  review(session: SessionFile, reviewed: Reviewed): RepairReview;
  /** Finds the cause of an unmet goal in the open session. */
  compare(session: SessionFile, solved: SolvedLesson): Comparison;
  /** Tests the goals of the open session's step on a copy. */
  runTrials(session: SessionFile, lesson: Lesson, tried: TriedStep): TrialMove;
}

export function createMarker(descriptions: () => Descriptions): Marker {
  return {
    read: readHandedIn,
    readExam: examIn,
    readMark: (bytes, lesson) => markOf(accepted(sessionIn(bytes)), lesson),
    verify(bytes, lesson) {
      const session = accepted(sessionIn(bytes));
      return markOf(session, lesson, replayResult(session, lesson, descriptions));
    },
    reviewResult: (bytes, mark, solved) =>
      reviewResult(accepted(sessionIn(bytes)), mark, solved, descriptions),
    solvedSteps: (stored, lesson) => verifySolvedSteps(reopen(stored), lesson, descriptions),
    judge: (stored, task) => judgeSession(reopen(stored), task, descriptions),
    review: (stored, reviewed) => reviewSession(reopen(stored), reviewed, descriptions),
    compare: compareWithSolution,
    runTrials: (session, lesson, tried) =>
      runTrials(lesson, tried, (trials) => new Learner(trials, session)),
  };
}

/** A stored session may be from an earlier release, whose world opened at another time. */
const reopen = (stored: SessionFile): SessionFile => accepted(readSession(stored));

function accepted(session: SessionFile | SessionProblem): SessionFile {
  if (isSessionProblem(session)) throw new Error(session.detail);
  return session;
}
