/** Collects the single-choice questions that blind strategies are tried on. */
import type { LessonLanguage } from '../../../lib/languages.ts';
import type { Question } from '../../exam/exam.ts';
import { questionsFile } from '../../exam/read/questions.ts';
import type { LessonSource } from '../../read/index.ts';
import type { QuestionWords } from '../../words.ts';
import type { AnsweredQuestion } from './score.ts';
import { positionStrategies, type Strategy, textStrategies } from './strategies.ts';

export interface QuestionSet {
  readonly name: string;
  readonly questions: readonly AnsweredQuestion[];
  readonly strategies: Readonly<Record<string, Strategy>>;
}

const languages = [
  ['en', 'English'],
  ['zh', 'Chinese'],
] as const;

/** Returns the predictions that name their `answer`, alone and with the quizzes, in each language. */
export function lessonSets(lessons: readonly LessonSource[]): QuestionSet[] {
  const strategies = { ...positionStrategies, ...textStrategies };
  return languages.flatMap(([language, name]) => {
    const all = lessons
      .filter(({ onlyLanguage = language }) => onlyLanguage === language)
      .flatMap((source) => questionsOf(source, language));
    const predictions = all.filter(({ kind }) => kind === 'predict');
    return [
      { name: `${name} predictions`, questions: predictions, strategies },
      ...(all.length > predictions.length
        ? [{ name: `${name} predictions and quizzes`, questions: all, strategies }]
        : []),
    ];
  });
}

/** Returns an exam's bank in each language. Each sitting shuffles it anew, so positions are not tried. */
export const bankSets = (bank: readonly Question[]): QuestionSet[] =>
  languages.map(([language, name]) => ({
    name: `${name} exam questions`,
    strategies: textStrategies,
    questions: bank.map(({ id, bullet, text, options }) => ({
      id,
      place: { file: questionsFile(bullet), line: 1 },
      text: text[language],
      options: options.map((option) => option.text[language]),
      right: 0,
    })),
  }));

interface LessonQuestion extends AnsweredQuestion {
  readonly kind: 'predict' | 'quiz' | 'question';
}

function questionsOf(source: LessonSource, language: LessonLanguage): LessonQuestion[] {
  const { lesson, proofs, words, files } = source;
  const found: LessonQuestion[] = [];
  for (const { id: step, predict, quiz, questions = [] } of lesson.steps) {
    const add = (
      kind: LessonQuestion['kind'],
      id: string,
      text?: QuestionWords,
      answer?: string,
    ): void => {
      const place = files[language].places.get(`${step}/${kind}/${id}`);
      if (text === undefined || answer === undefined || place === undefined) return;
      const options = text.displayOrder.map((option) => text.options[option] ?? []);
      const right = text.displayOrder.indexOf(answer);
      found.push({ kind, id: `${lesson.id}/${id}`, place, text: text.question, options, right });
    };
    const texts = words[language].steps[step];
    if (predict) add('predict', predict.id, texts?.predict, proofs.outcomes?.[step]);
    if (quiz?.type === 'single') add('quiz', quiz.id, texts?.quiz, quiz.answer[0]);
    for (const { id, type, answer } of questions) {
      if (type === 'single') add('question', id, texts?.questions?.[id], answer[0]);
    }
  }
  return found;
}
