/** A learner's mark for a lesson, computed from the file that they handed in. */
import type { SessionFile } from '../../session/session-file.ts';
import { compareResult, type LessonReplay } from './compare-result.ts';
import { type MarkComparison, markStatusOf } from './comparison.ts';
import {
  allStepsOf,
  editionOf,
  editionOfSession,
  goalEditionsOf,
  stepsOfEdition,
} from './editions.ts';
import type { Lesson } from '../lesson.ts';
import { QuizProgress } from '../progress/quiz-progress.ts';
import { gradeKey } from '../../lib/grade.ts';
import { type GradedItem, gradedItemsOfSession, gradeOf } from './points.ts';
import { resultOf } from './result.ts';
import { hasGivenUp, ownMoves } from '../../session/own-work.ts';
import type { StepSummary } from '../struggle/step-summary.ts';
import { type HelpReport, helpReportOf } from './help-used.ts';
import type { MarkReview } from './mark-review.ts';

export interface Mark {
  /** The number of solved steps. */
  readonly solved: number;
  /** The number of steps. Undefined if the lesson is unknown. */
  readonly steps: number | undefined;
  /** The steps that are not solved. */
  readonly missing: readonly string[];
  /** An assignment's points. Any other lesson has one for each step. `maxPoints` is 0 if the lesson is unknown. */
  readonly score: { readonly points: number; readonly maxPoints: number };
  /**
   * The goals and questions of an assignment that earned nothing. For any other lesson, after a
   * replay: the unmet goals of the step where the learner stopped, each with 0 points.
   */
  readonly missed: readonly GradedItem[];
  /** Whether the learner gave up an incident before solving it. */
  readonly isGivenUp: boolean;
  /** Set if the replay shows that the file's time is that of a later command, and not that of the mark. */
  readonly isOlderThanFile?: true;
  readonly comparison: MarkComparison;
  /** Set if the lesson has other steps now than in the edition that was taken. */
  readonly earlierEdition: number | undefined;
  /** The number of quiz questions that were answered, and how many first answers were right. */
  readonly questions: { readonly answered: number; readonly right: number } | undefined;
  /** The option that the learner guessed, by prediction. */
  readonly guesses: ReadonlyMap<string, string>;
  readonly help: HelpReport;
  /** The guesses and mistakes in each step that the learner reached. Undefined without a replay. */
  readonly records: readonly StepSummary[] | undefined;
  /** Absent until the work has been reviewed, and if it has nothing to review. */
  readonly review?: MarkReview | undefined;
}

/** Without a replay, and for a mark that is not verified, the file's own claim counts. */
export function markOf(
  session: SessionFile,
  lesson: Lesson | undefined,
  replay?: LessonReplay,
): Mark {
  const result = resultOf(session);
  const comparison = compareResult(session, lesson, replay);
  const replayed = markStatusOf(comparison) === 'unverified' ? undefined : replay?.solved;
  const reached = replayed ?? [...new Set(result?.reached)];
  const newest = lesson && editionOf(lesson);
  const edition = result?.edition ?? (lesson ? editionOfSession(session, lesson) : 1);
  const steps = lesson && stepsOfEdition(lesson, edition);
  const solved = (steps ?? reached).filter((step) => reached.includes(step)).length;
  const items = gradedItemsOfSession(session, lesson);
  const { earned = [] } = (replayed ? replay?.grade : result?.grade) ?? {};
  // Only the lesson can tell that a file's grade is that of an assignment.
  const grade = items ? gradeOf(items, earned) : lesson ? undefined : result?.grade;
  const { step = '', goals = [] } = (replayed && replay?.stoppedAt) ?? {};
  const known = lesson ? allStepsOf(lesson).map(({ id }) => id) : Object.keys(result?.help ?? {});
  const begun = Object.keys(goalEditionsOf(session)).filter((id) =>
    lesson ? known.includes(id) : /^[\w-]{1,100}$/.test(id),
  );
  return {
    solved,
    score: { points: grade?.points ?? solved, maxPoints: grade?.maxPoints ?? steps?.length ?? 0 },
    missed:
      items?.filter((item) => !earned.includes(gradeKey(item.step, item.goal))) ??
      (reached.includes(step) ? [] : goals.map((goal) => ({ step, goal, points: 0 }))),
    steps: steps?.length,
    missing: steps?.filter((step) => !reached.includes(step)) ?? [],
    isGivenUp: reached.length === 0 && hasGivenUp(session),
    ...(replay?.hasLaterCommands && !result?.isTimeExact && { isOlderThanFile: true }),
    comparison,
    earlierEdition: edition < (newest ?? 0) ? edition : undefined,
    questions: lesson && gradeFirstAnswers(session, lesson),
    guesses: firstGuesses(session),
    help: helpReportOf(result?.help, known, begun),
    records: replay?.records,
  };
}

function gradeFirstAnswers(session: SessionFile, lesson: Lesson): Mark['questions'] {
  const quizzes = allStepsOf(lesson).flatMap(({ quiz, questions = [] }) =>
    quiz ? [quiz] : questions,
  );
  const grades = quizzes.flatMap((quiz) => {
    const progress = new QuizProgress(quiz);
    for (const move of ownMoves(session)) {
      if (move.do === 'quiz' && move.quiz === quiz.id) progress.submit(move.answer);
      if (progress.view.tries > 0) return [progress.isRight];
    }
    return [];
  });
  return { answered: grades.length, right: grades.filter((isRight) => isRight).length };
}

function firstGuesses(session: SessionFile): ReadonlyMap<string, string> {
  const guesses = new Map<string, string>();
  for (const move of ownMoves(session)) {
    if (move.do === 'answer' && !guesses.has(move.prediction))
      guesses.set(move.prediction, move.option);
  }
  return guesses;
}
