/** Follows a learner through lessons: their position, their answers, and the time without progress. */
import { classLimits, limitNames, type Report } from '../../../lib/classroom.ts';
import { solvedStepsOf } from '../../../worker/for-lessons.ts';
import type { LessonView } from '../../../worker/protocol.ts';

export interface Tracking extends Report {
  /** The largest number of the step's goals and questions that were done at once. */
  readonly best: number;
}

export const noTracking: Tracking = { waitedMs: 0, answers: [], best: 0 };

/** Returns the tracking after `passedMs` of real time. A goal that comes and goes counts once. */
export function track(before: Tracking, view: LessonView | undefined, passedMs: number): Tracking {
  if (view?.step === undefined) return { ...noTracking, answers: before.answers };
  const { id: lesson, step } = view;
  const solved = solvedStepsOf(view);
  const questions = [...(view.quiz ? [view.quiz] : []), ...(view.questions ?? [])];
  const open = [
    ...view.goals.filter(({ isMet, why }) => !isMet && why !== undefined),
    ...view.goals.filter(({ isMet, why }) => !isMet && why === undefined),
    ...questions.filter(({ isRight, tries }) => (view.grade ? tries === 0 : isRight !== true)),
  ];
  const isSolved = solved.includes(step);
  const done = view.goals.length + questions.length - open.length;
  const isSameStep = before.position?.lesson === lesson && before.position.step === step;
  // "Show me" reaches the goals for the learner, which is no progress.
  const best = Math.max(isSameStep ? before.best : 0, view.isShown ? 0 : done);
  const hasAdvanced = !isSameStep || best > before.best || isSolved;
  const shownGoal = view.isShown && isSameStep ? before.position.goal : undefined;
  // After "Start again", the new session gets its give-up move only once it plays.
  const isGivenUp = !isSolved && (view.isGivenUp ?? (isSameStep && before.position.isGivenUp));
  return {
    position: {
      lesson,
      step,
      solved: solved.length,
      steps: view.steps.length,
      ...(isGivenUp && { isGivenUp }),
      ...(view.grade && { points: [view.grade.points, view.grade.maxPoints] }),
      goal: isSolved || isGivenUp ? undefined : (shownGoal ?? open[0]?.id),
      names: limitNames(Object.entries(view.names)),
    },
    waitedMs: hasAdvanced ? 0 : before.waitedMs + passedMs,
    answers: withAnswer(before.answers, view),
    best,
  };
}

/** An answer is final once the learner has seen the outcome, also if the step is restarted. */
function withAnswer(answers: Report['answers'], view: LessonView): Report['answers'] {
  const { id: lesson, prediction: asked } = view;
  if (asked?.answer === undefined) return answers;
  const known = answers.find((one) => one.lesson === lesson && one.prediction === asked.id);
  if (known?.outcome !== undefined) return answers;
  const answer = { lesson, prediction: asked.id, option: asked.answer, outcome: asked.outcome };
  return [...answers.filter((one) => one !== known), answer].slice(-classLimits.answers);
}
