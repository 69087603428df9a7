/** Made-up views of a lesson's steps, with the longest text that each screen can have. */
import { plainText } from '../../../src/worker/for-lessons.ts';
import type {
  Lesson,
  LessonView,
  LessonWords,
  Quiz,
  QuizView,
  QuizWords,
  Step,
} from '../../../src/worker/protocol.ts';

/** As long as the name of a Deployment's Pod. */
const NAME = 'web-676b59656-lhkw4';

export interface Screen {
  readonly name: string;
  readonly view: LessonView;
  /** Buttons to press first: all hints, or Next. */
  readonly press?: 'hints' | 'next';
  /** How many options of a question, and how many goals, it must show. */
  readonly options: number;
  readonly goals: number;
}

const unanswered = { answer: undefined, isRight: undefined, tries: 0 };

/** Returns the screens of a step in the order in which a learner meets them. */
export function screensOf(lesson: Lesson, words: LessonWords, step: Step): Screen[] {
  const at = lesson.steps.indexOf(step);
  const text = words.steps[step.id];
  const viewOf = (isSolved: boolean, more: Partial<LessonView>): LessonView => ({
    id: lesson.id,
    step: step.id,
    steps: lesson.steps.map(({ id }, index) => ({
      id,
      ...(index <= at && { begunAt: 0 }),
      ...((index < at || (index === at && isSolved)) && { solvedAt: 0 }),
    })),
    goals: step.goals.map(({ id, answer }) => ({
      id,
      isMet: isSolved,
      ...(answer && { asks: answer.type }),
      ...(!isSolved && {
        why: { is: 'untrue', actual: '1', want: '3' },
      }),
    })),
    hints: step.hints.filter(({ when }) => when === undefined).map(({ id }) => id),
    advice: [],
    names: Object.fromEntries(Object.keys(lesson.names).map((name) => [name, NAME])),
    ...more,
  });
  const options = step.predict?.displayOrder ?? [];
  const prediction = step.predict && { id: step.predict.id, options, isOpen: true };
  const [answer = '', outcome = ''] = longestFirst(options, text?.predict?.options);
  const guessed = prediction && { prediction: { ...prediction, answer } };
  const known = prediction && { prediction: { ...prediction, answer, outcome, isOpen: false } };
  const goals = step.goals.length;
  const all = step.questions ?? [];

  const screens: Screen[] = [];
  if (prediction) {
    const view = viewOf(false, { prediction });
    screens.push({ name: 'prediction', view, options: options.length, goals: 0 });
  }
  for (const [index, question] of all.entries()) {
    const questions = all.map((each, number) => ({
      ...quizView(each, text?.questions?.[each.id], number < index),
      // In an assignment, even a wrong answer closes a question.
      ...(lesson.kind === 'assignment' && number >= index && unanswered),
    }));
    screens.push({
      name: `question ${question.id}`,
      view: viewOf(false, { questions }),
      ...(index > 0 && { press: 'next' }),
      options: question.options.length,
      goals,
    });
  }
  if (all.length === 0) {
    screens.push({
      name: 'task',
      view: viewOf(false, { ...guessed }),
      press: 'hints',
      options: 0,
      goals,
    });
  }
  if (lesson.kind === 'sandbox') return screens;
  const solved = viewOf(true, {
    ...known,
    ...(all.length > 0 && { questions: all.map((each) => quizView(each, undefined, true)) }),
    ...(step.quiz && { quiz: quizView(step.quiz, text?.quiz, false) }),
  });
  if (all.length === 0 || text?.done.length) {
    const press = all.length > 0 ? { press: 'next' as const } : {};
    screens.push({ name: 'outcome', view: solved, ...press, options: 0, goals });
  }
  if (step.quiz) {
    const { length } = step.quiz.options;
    screens.push({ name: 'quiz', view: solved, press: 'next', options: length, goals: 0 });
  }
  return screens;
}

/** Returns a step as it opens, before any answer. */
export function openingView(lesson: Lesson, words: LessonWords, step: Step): LessonView {
  const [{ view }] = screensOf(lesson, words, step);
  return { ...view, questions: view.questions?.map((each) => ({ ...each, ...unanswered })) };
}

/** A quiz that has been answered, with its longest feedback showing. */
function quizView(quiz: Quiz, words: QuizWords | undefined, isRight: boolean): QuizView {
  const { id, type, options } = quiz;
  const chosen = longestFirst(options, words?.feedback).slice(0, type === 'single' ? 1 : undefined);
  const partners = type === 'match' ? { partners: [...new Set(quiz.answer)] } : {};
  const answer = type === 'match' ? quiz.answer : chosen;
  return { id, type, options, ...partners, answer, isRight, tries: 1 };
}

function longestFirst(ids: readonly string[], texts: QuizWords['options'] = {}): string[] {
  const lengthOf = (id: string): number => plainText(texts[id] ?? []).length;
  return ids.toSorted((a, b) => lengthOf(b) - lengthOf(a));
}
