/** Writes the questions of an assignment as the last steps of its lesson. */
import type { LessonLanguage } from '../../lib/languages.ts';
import { wordsDigest } from '../goals/answer-words.ts';
import { oneLine, sentenceOf } from './markdown.ts';

export interface Question {
  readonly text: string;
  readonly points: number;
  /** Set if the learner types the answer. The options are then ignored. */
  readonly answer?: string | undefined;
  readonly options: readonly { readonly text: string; readonly isRight: boolean }[];
}

/** A step with its part of `lesson.yaml`, of the texts and of the solution. */
export interface WrittenStep {
  readonly step: { readonly id: string } & Readonly<Record<string, unknown>>;
  readonly texts: readonly string[];
  readonly solution?: readonly unknown[];
}

const intros = {
  en: { typed: 'Type your answers below.', choice: 'Choose the right answers.' },
  zh: { typed: '请在下方输入答案。', choice: '请选出正确答案。' },
};

export function questionSteps(
  all: readonly Question[],
  language: LessonLanguage,
  isGraded: boolean,
): WrittenStep[] {
  const numbered = all.map(({ points, ...question }, i) => ({
    ...question,
    keys: { id: `question-${i + 1}`, ...(isGraded && { points }) },
  }));
  const typed = numbered.filter(({ answer }) => answer !== undefined);
  const choices = numbered
    .filter(({ answer }) => answer === undefined)
    .map((question) => ({ ...question, options: optionsOf(question) }));
  const typedStep = {
    step: {
      id: 'answers',
      goals: typed.map(({ keys, answer = '' }) => ({
        ...keys,
        answer: { type: 'text', cel: `wordsDigest(answer) == "${wordsDigest(answer)}"` },
      })),
    },
    texts: [
      ...['## step answers', intros[language].typed],
      ...typed.flatMap(({ keys, text }) => [`### goal ${keys.id}`, sentenceOf(text)]),
    ],
    solution: typed.map(({ keys, answer = '' }) => ({
      answer: keys.id,
      // In a solution, `{word}` would be one of the lesson's names. An answer's full-width brace counts as `{`.
      type: oneLine(answer).replaceAll('{', '\uff5b'),
    })),
  };
  const choiceStep = {
    step: {
      id: 'questions',
      questions: choices.map(({ keys, options }) => {
        const right = options.flatMap(({ id, isRight }) => (isRight ? id : []));
        const answer = right.length === 1 ? { answer: right[0] } : { type: 'multi', answer: right };
        return { ...keys, options: options.map(({ id }) => id), ...answer };
      }),
    },
    texts: [
      ...['## step questions', intros[language].choice],
      ...choices.flatMap(({ keys, text, options }) => [
        ...[`### question ${keys.id}`, sentenceOf(text)],
        options.map(({ id, text: option }) => `- ${id}: ${sentenceOf(option)}`).join('\n'),
      ]),
    ],
  };
  return [...(typed.length > 0 ? [typedStep] : []), ...(choices.length > 0 ? [choiceStep] : [])];
}

/** Sorts the options, because teachers tend to write the right one first. */
const optionsOf = ({ options }: Pick<Question, 'options'>) =>
  options
    .toSorted((a, b) => parseFloat(a.text) - parseFloat(b.text) || (a.text < b.text ? -1 : 1))
    .map((option, i) => ({ ...option, id: `option-${i + 1}` }));
