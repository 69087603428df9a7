/** Parses a course's file, with the title and summary of each lesson. */
import type { Course } from '../course.ts';
import { bilingualFields, onlyLanguageOf } from './languages.ts';
import { Problems } from './problems.ts';
import { type ParseResult, readLesson } from './read-lesson.ts';
import { openText, type ReadFile } from './text.ts';
import { parseYamlFile, type YamlPart } from './yaml-part.ts';

export function readCourse(read: ReadFile, id: string): ParseResult<Course> {
  const problems = new Problems();
  const file = `courses/${id}.yaml`;
  const text = openText(read, file, problems);
  if (text === undefined) return { problems: problems.found };
  const fields = parseYamlFile(file, text, problems).fields(
    ['id', 'title', 'lessons'],
    ['format', 'order', 'builtIn', 'demos', 'sandboxes'],
  );
  const { en, zh } = bilingualFields(fields.title, onlyLanguageOf(fields.title));
  if (fields.id.id() !== id)
    fields.id.report(`the course's id must be "${id}", to match its file name`);
  const entries = (part: YamlPart | undefined): Entry[] =>
    (part?.items() ?? []).flatMap((each, at, all) => {
      const later = all.slice(at + 1).map((one) => one.id());
      return readEntry(read, each, later, problems) ?? [];
    });
  const value = {
    id,
    ...(fields.order && { order: fields.order.count() }),
    title: { en: en.text(), zh: zh.text() },
    lessons: entries(fields.lessons),
    demos: entries(fields.demos),
    sandboxes: entries(fields.sandboxes),
  };
  return problems.found.length > 0 ? { problems: problems.found } : { value, problems: [] };
}

type Entry = Course['lessons'][number];

/** Returns the course's entry for a lesson, or undefined if the lesson cannot be read. */
function readEntry(
  read: ReadFile,
  part: YamlPart,
  later: readonly string[],
  problems: Problems,
): Entry | undefined {
  const id = part.id();
  if (read(`${id}/lesson.yaml`) === undefined) {
    part.report(`unknown lesson "${id}": no lesson.yaml has this id`);
    return undefined;
  }
  const { value, problems: inside } = readLesson(read, id);
  for (const { cause, ...place } of inside) problems.add(place, cause);
  if (value === undefined) return undefined;
  const { lesson, words } = value;
  const early = lesson.requires?.find((required) => later.includes(required));
  if (early !== undefined) part.report(`"${id}" requires "${early}", which comes after it`);
  return {
    id,
    minutes: lesson.minutes,
    title: { en: words.en.title, zh: words.zh.title },
    about: { en: words.en.about, zh: words.zh.about },
  };
}
