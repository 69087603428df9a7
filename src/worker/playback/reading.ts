/** Detects that a learner is reading. Idle time is then not sped up, so that nothing is missed. */
import { type Ms, minute } from '../../kernel/index.ts';
import type { LessonView } from '../../lesson/lesson.ts';

/** How long an unanswered question counts as being read, in simulated time. */
const longestQuestion: Ms = minute;

/** Whether the learner is reading a solved step's outcome or an unanswered question. */
export function isReading(lesson: LessonView | undefined, now: Ms): boolean {
  const step = lesson?.steps.find(({ id }) => id === lesson.step);
  if (step?.begunAt === undefined) return false;
  if (step.solvedAt !== undefined) return true;
  const question = lesson?.prediction;
  // A demonstration asks no questions.
  const isAsked =
    lesson?.isShown !== true && question?.isOpen === true && question.answer === undefined;
  return isAsked && now - step.begunAt < longestQuestion;
}
