/**
 * Decides in which order the options of predictions and quizzes are shown. The shuffle depends only
 * on ids, so every learner sees the same order, in both languages.
 */
import { shuffle } from '../exam/shuffle.ts';
import type { Lesson, Prediction, Quiz, Step } from '../lesson.ts';
import { plainText } from '../plain-text.ts';
import type { LessonWords, QuestionWords, StepWords } from '../words.ts';
import { isPlainNumber } from './numbers.ts';

/** Sets the `displayOrder` of each question. Ordered values keep the order that they have in `words`. */
export function orderOptions(lesson: Lesson, words: LessonWords): Lesson {
  const steps = lesson.steps.map((step): Step => {
    const texts = words.steps[step.id];
    const ordered = <Asked extends Prediction | Quiz>(asked: Asked, text?: QuestionWords): Asked =>
      text === undefined
        ? asked
        : { ...asked, displayOrder: orderOf(`${lesson.id}/${step.id}/${asked.id}`, asked, text) };
    return {
      ...step,
      ...(step.predict && { predict: ordered(step.predict, texts?.predict) }),
      ...(step.quiz && { quiz: ordered(step.quiz, texts?.quiz) }),
      ...(step.questions && {
        questions: step.questions.map((each) => ordered(each, texts?.questions?.[each.id])),
      }),
    };
  });
  return { ...lesson, steps };
}

/** Copies the `displayOrder` of each question to its texts. */
export function orderTexts(lesson: Lesson, words: LessonWords): LessonWords {
  const steps = Object.entries(words.steps).map(([id, texts]): [string, StepWords] => {
    const { predict, quiz, questions } = lesson.steps.find((step) => step.id === id) ?? {};
    const questionTexts = Object.entries(texts.questions ?? {}).map(([key, text]) => {
      const question = questions?.find((each) => each.id === key);
      return [key, withOrderOf(question, text)] as const;
    });
    const ordered = {
      ...(texts.predict && { predict: withOrderOf(predict, texts.predict) }),
      ...(texts.quiz && { quiz: withOrderOf(quiz, texts.quiz) }),
      ...(texts.questions && { questions: Object.fromEntries(questionTexts) }),
    };
    return [id, { ...texts, ...ordered }];
  });
  return { ...words, steps: Object.fromEntries(steps) };
}

const withOrderOf = <Text extends QuestionWords>(
  asked: Prediction | Quiz | undefined,
  text: Text,
): Text => ({ ...text, displayOrder: asked?.displayOrder ?? text.displayOrder });

function orderOf(key: string, asked: Prediction | Quiz, text: QuestionWords): readonly string[] {
  if ('type' in asked && asked.type === 'order') return scramble(key, asked.answer);
  if ('type' in asked && asked.type === 'match') {
    const partners = [...new Set(asked.answer)];
    // If two partners were always swapped, their order would give the answer away.
    return [...asked.options, ...(partners.length > 2 ? scramble : shuffleIds)(key, partners)];
  }
  const isOrdered =
    asked.isOrdered ?? Object.values(text.options).map(plainText).every(isPlainNumber);
  return isOrdered ? text.displayOrder : shuffleIds(key, text.displayOrder);
}

const shuffleIds = (key: string, ids: readonly string[], seed = 0): string[] =>
  shuffle(ids, seed, (id) => `${key}/${id}`);

/** Shuffles a solution until it is right neither from the top nor from the bottom. Two items are swapped. */
function scramble(key: string, solution: readonly string[]): string[] {
  if (new Set(solution).size < 3) return solution.toReversed();
  const obvious = new Set([solution.join(), solution.toReversed().join()]);
  for (let seed = 0; ; seed += 1) {
    const order = shuffleIds(key, solution, seed);
    if (!obvious.has(order.join())) return order;
  }
}
