/** Reads an exam's bank of questions. */
import type { Bilingual } from '../../course.ts';
import { type ExamName, exams } from '../../exams-data.ts';
import { readParagraph } from '../../read/blocks.ts';
import type { Problems } from '../../read/problems.ts';
import { openText, type ReadFile } from '../../read/text.ts';
import { parseYamlFile, type YamlPart } from '../../read/yaml-part.ts';
import type { Span } from '../../words.ts';
import type { Question } from '../exam.ts';
import { shuffle } from '../shuffle.ts';

export const questionsFile = (bullet: string): string => `practice/questions/${bullet}.yaml`;

/** Returns all questions of an exam, each with the right option first. */
export function readQuestions(read: ReadFile, exam: ExamName, problems: Problems): Question[] {
  const ids = new Set<string>();
  const all = exams[exam].flatMap(({ bullets }) => Object.keys(bullets));
  return all.flatMap((bullet) => {
    const file = questionsFile(bullet);
    const parts = parseYamlFile(file, openText(read, file, problems) ?? '[]', problems).items();
    return parts.map((part) => {
      const question = readQuestion(part, bullet, problems);
      if (ids.has(question.id)) part.report(`duplicate question "${question.id}"`);
      ids.add(question.id);
      return question;
    });
  });
}

function readQuestion(part: YamlPart, bullet: string, problems: Problems): Question {
  const fields = part.fields(
    ['id', 'lesson', 'text', 'right', 'wrong', 'explanation', 'link'],
    ['retired'],
  );
  const spans = (each: YamlPart): Span[] =>
    readParagraph([{ text: each.text(), place: each.place }], problems);
  const both = (each: YamlPart): Bilingual<readonly Span[]> => {
    const { en, zh } = each.fields(['en', 'zh']);
    return { en: spans(en), zh: spans(zh) };
  };
  const wrong = fields.wrong.items();
  if (wrong.length !== 3) fields.wrong.report('a question needs three wrong options');
  const link = fields.link.text();
  if (!link.startsWith('https://')) fields.link.report('a link must start with https://');
  return {
    ...{ id: fields.id.id(), bullet, lessonId: fields.lesson.id(), link },
    isRetired: fields.retired?.oneOf(['true', 'false']) === 'true',
    text: both(fields.text),
    options: [fields.right, ...wrong].map((each, id) => ({ id, text: both(each) })),
    explanation: both(fields.explanation),
  };
}

export const withShuffledOptions = (question: Question, seed: number): Question => ({
  ...question,
  options: shuffle(question.options, seed, ({ id }) => `${id}/${question.id}`),
});
