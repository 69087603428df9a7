/** Derives the view of a lesson's first step from the lesson alone, for the time until its cluster is ready. */
import { parseIncidentId } from '../../lib/incident-name.ts';
import type { Goal, GoalView, Lesson, LessonView } from '../lesson.ts';
import { gradedItemsOf, gradeOf } from '../results/points.ts';
import { subjectView } from '../subject/subject-view.ts';
import { QuizProgress } from './quiz-progress.ts';

/** Returns undefined for tasks and incidents, which are timed, and for demos, which a presenter starts. */
export function firstStepView(lesson: Lesson): LessonView | undefined {
  const { id, kind, steps } = lesson;
  const [step] = steps;
  if (!step || kind === 'task' || kind === 'demo' || parseIncidentId(id)) return undefined;
  const { predict, questions } = step;
  return {
    id,
    steps: steps.map((each) => ({ id: each.id })),
    step: step.id,
    subject: subjectView(step.subject),
    ...(kind === 'assignment' && { grade: gradeOf(gradedItemsOf(lesson), []) }),
    goals: step.goals.map(unmetGoal),
    ...(predict && { prediction: { id: predict.id, options: predict.displayOrder, isOpen: true } }),
    ...(questions && { questions: questions.map((each) => new QuizProgress(each).view) }),
    hints: step.hints.filter(({ when }) => when === undefined).map((hint) => hint.id),
    advice: [],
    names: {},
  };
}

function unmetGoal({ id, answer, request, needs: [goal] = [] }: Goal): GoalView {
  return goal === undefined || request
    ? { id, isMet: false, ...(answer && { asks: answer.type }) }
    : { id, isMet: false, why: { is: 'waiting', goal, actual: '', want: goal } };
}
