/** Marks handed-in files, for the page and for `lesson results`. No limit in real time decides a mark. */
import type { Descriptions } from '../../api/open-api.ts';
import { EventLimitError, withinEventLimit } from '../../kernel/event-limit.ts';
import { compareWithSolution } from '../../lesson/comparison/compare-with-solution.ts';
import type { Comparison } from '../../lesson/comparison/comparison.ts';
import type { SolvedLesson } from '../../lesson/comparison/solved-step.ts';
import type { ExamFile } from '../../lesson/exam/exam-file.ts';
import { examMarkOf } from '../../lesson/exam/exam-mark.ts';
import type { Exam, Task } from '../../lesson/exam/exam.ts';
import { parseExamFile } from '../../lesson/exam/read-exam-file.ts';
import type { TaskScore } from '../../lesson/exam/score.ts';
import type { WorkMark } from '../../lesson/gradebook/work-entries.ts';
import { problemOf, problemOfError } from '../../lesson/gradebook/work-problem.ts';
import type { HandedInFile } from '../../lesson/gradebook/hand-in.ts';
import type { Lesson } from '../../lesson/lesson.ts';
import { type Mark, markOf } from '../../lesson/results/marks.ts';
import {
  isSessionProblem,
  parseSession,
  readSession,
  type SessionFile,
  type SessionProblem,
  type TrialMove,
} from '../../session/session-file.ts';
import { judgeSession } from './judge-session.ts';
import { readHandedIn } from './read-handed-in.ts';
import { replayResult, verifySolvedSteps } from './verify-result.ts';
import type { RepairReview } from '../../lesson/review/review.ts';
import type { Reviewed } from '../../lesson/review/reviewed-task.ts';
import { Learner } from '../../lesson/check/learner.ts';
import { runTrials, type TriedStep } from '../../lesson/trial/run-trials.ts';
import type { MarkReview } from '../../lesson/results/mark-review.ts';
import { reviewResult } from './review-result.ts';
import { reviewSession } from './review-session.ts';

/** The lesson or the exam that marks a piece of work. An exam is the one that `readExam`'s seed and paper give. */
export type MarkedBy = { readonly lesson: Lesson } | { readonly exam: Exam };

export interface Marker {
  /** Returns the records of a file's results, or of the reasons why they cannot be read. */
  read(path: string, bytes: Uint8Array): HandedInFile;
  /** Returns the mark that a text from `read` claims. */
  readClaim(path: string, text: string, by: MarkedBy): WorkMark;
  /** Replays a text from `read`. Returns its mark, or else only the problem. */
  verify(path: string, text: string, by: MarkedBy): WorkMark;
  /** Reviews work whose mark is from `verify`. A failure leaves that mark as it is. */
  reviewResult(text: string, mark: Mark, solved: SolvedLesson): MarkReview | undefined;
  /** Replays a stored session, and returns the ids of the steps that it solves. */
  solvedSteps(session: SessionFile, lesson: Lesson): readonly string[];
  /** Validates the file of an exam. Returns undefined if it is another kind of file. */
  readExam(text: string): ExamFile | SessionProblem | undefined;
  /** Scores the session of an exam task or a drill. */
  judge(session: SessionFile, task: Task): TaskScore;
  review(session: SessionFile, reviewed: Reviewed): RepairReview;
  /** Finds the cause of an unmet goal in the open session. */
  compare(session: SessionFile, solved: SolvedLesson): Comparison;
  /** Tests the goals of the open session's step on a copy. */
  runTrials(session: SessionFile, lesson: Lesson, tried: TriedStep): TrialMove;
}

/** An idle cluster of three nodes has this many events in 17 days. */
const maxReplayEvents = 50_000_000;

/** @param maxEvents the limit for the replays of one session. */
export function createMarker(
  descriptions: () => Descriptions,
  maxEvents: number = maxReplayEvents,
): Marker {
  const limited = <Result>(replay: () => Result): Result => withinEventLimit(maxEvents, replay);

  function markWork(text: string, by: MarkedBy, isReplay: boolean): WorkMark {
    if ('lesson' in by) {
      const session = accepted(parseSession(text));
      const replay = () => replayResult(session, by.lesson, descriptions);
      return { mark: markOf(session, by.lesson, isReplay ? limited(replay) : undefined) };
    }
    const file = parseExamFile(text);
    if (file === undefined || 'error' in file) throw new Error('it is not the file of an exam');
    if (!isReplay) return { exam: examMarkOf(file, by.exam) };
    const scores = by.exam.tasks.flatMap((task) => {
      const session = file.sessions[task.id];
      return session ? [[task.id, limited(() => judgeSession(session, task, descriptions))]] : [];
    });
    return { exam: examMarkOf(file, by.exam, Object.fromEntries(scores)) };
  }

  return {
    read: readHandedIn,
    readExam: parseExamFile,
    readClaim: (path, text, by) => orProblem(path, () => markWork(text, by, false)),
    verify: (path, text, by) => orProblem(path, () => markWork(text, by, true)),
    reviewResult(text, mark, solved) {
      try {
        const session = accepted(parseSession(text));
        return limited(() => reviewResult(session, mark, solved, descriptions));
      } catch {
        return 'failed';
      }
    },
    solvedSteps: (stored, lesson) =>
      limited(() => verifySolvedSteps(reopen(stored), lesson, descriptions)),
    judge: (stored, task) => limited(() => judgeSession(reopen(stored), task, descriptions)),
    review: (stored, reviewed) => reviewSession(reopen(stored), reviewed, descriptions),
    compare: compareWithSolution,
    runTrials: (session, lesson, tried) =>
      limited(() => runTrials(lesson, tried, (trials) => new Learner(trials, session))),
  };
}

/** Whatever goes wrong with a file only affects its own mark. */
function orProblem(path: string, mark: () => WorkMark): WorkMark {
  try {
    return mark();
  } catch (error) {
    const isTooLong = error instanceof EventLimitError;
    return { problem: isTooLong ? problemOf('tooLong', path) : problemOfError(path, error) };
  }
}

/** A stored session may be from an earlier release, whose world opened at another time. */
const reopen = (stored: SessionFile): SessionFile => accepted(readSession(stored));

function accepted(session: SessionFile | SessionProblem): SessionFile {
  if (isSessionProblem(session)) throw new Error(session.detail);
  return session;
}
