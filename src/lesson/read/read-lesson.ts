/** Reads a lesson from its folder: `lesson.yaml`, its texts in one or both languages, and other files. */
import type { LessonModule } from '../course.ts';
import type { Unfrozen } from '../frozen/frozen-file.ts';
import { readLessonEditions } from '../frozen/lesson-editions.ts';
import { readIncident } from '../incident/read-incident.ts';
import { isIncident } from '../incident/selection.ts';
import type { LessonWords } from '../words.ts';
import { challengeFile, readChallenge } from './challenge.ts';
import { readGlossary } from './glossary.ts';
import { wordsFiles } from './languages.ts';
import { type LessonFile, readLessonFile } from './lesson-file.ts';
import { linkTerms } from './link-terms.ts';
import { checkTextsComplete } from './check-texts.ts';
import { orderOptions, orderTexts } from './option-order.ts';
import { parOf } from './par.ts';
import { type SourceLocation, type Problem, Problems } from './problems.ts';
import { ReadCache } from './read-cache.ts';
import { checkNames, checkReferences } from './references.ts';
import { openText, type ReadFile } from './text.ts';
import { readWordsFile, type WordsFile } from './words-file.ts';
import type { LessonLanguage } from '../../lib/languages.ts';
import { withoutGiveaways } from '../subject/giveaways.ts';
import { newestEdition } from './step-editions.ts';

/** The result of parsing. `value` is set only if there are no problems. */
export interface ParseResult<Value> {
  readonly value?: Value;
  readonly problems: readonly Problem[];
}

/** A lesson with its tests and source locations. */
export interface LessonSource extends LessonModule, LessonFile {
  readonly files: { readonly en: WordsFile; readonly zh: WordsFile };
  /** Set if it is written in one language. `words` and `files` then have that text twice. */
  readonly onlyLanguage?: LessonLanguage | undefined;
  /** Set if it differs from its frozen releases. */
  readonly unfrozen?: Unfrozen | undefined;
  /** The breaches of house rules that the parser found. */
  readonly breaches?: readonly Problem[];
}

/** The build, the courses and the checker all read the same lessons. */
const lessons = new ReadCache<ParseResult<LessonSource>>();

export function readLesson(read: ReadFile, id: string): ParseResult<LessonSource> {
  return lessons.get(id, read, (reader) => parseLesson(reader, id));
}

function parseLesson(read: ReadFile, id: string): ParseResult<LessonSource> {
  const isGuided = read(`${id}/lesson.yaml`) !== undefined;
  if (!isGuided && isIncident(id)) return readIncident(read, id);
  const isChallenge = !isGuided && read(challengeFile(id)) !== undefined;
  const reading = isChallenge ? readChallenge(read, id) : readGuided(read, id);
  const { value: source } = reading;
  if (source === undefined) return reading;
  const problems = new Problems();
  for (const required of source.lesson.requires ?? []) {
    if (required !== id && read(`${required}/lesson.yaml`) !== undefined) continue;
    problems.add(
      source.places.get('requires') as SourceLocation,
      `"${required}" is not the id of another lesson`,
    );
  }
  const entry = `${isChallenge ? 'challenges' : 'lessons'}/${id}`;
  const editions = readLessonEditions(read, entry, source, problems);
  const glossaries = readGlossary(read, problems);
  if (problems.found.length > 0) return { problems: problems.found };
  const linked = (language: LessonLanguage): LessonWords =>
    linkTerms(editions.words[language], glossaries[source.onlyLanguage ?? language]);
  const words = { en: linked('en'), zh: linked('zh') };
  const lesson = newestEdition(editions.lesson);
  return { value: { ...source, ...editions, lesson, words, goalParts: undefined }, problems: [] };
}

function readGuided(read: ReadFile, id: string): ParseResult<LessonSource> {
  const problems = new Problems();
  const text = openText(read, `${id}/lesson.yaml`, problems);
  if (text === undefined) return { problems: problems.found };
  const file = `${id}/lesson.yaml`;
  const source = readLessonFile(
    file,
    text,
    (path, from) => openText(read, `${id}/${path}`, problems, from) ?? '',
    problems,
  );
  // In a pack, the folder's name is the id.
  if (source.lesson.id !== '' && source.lesson.id !== id) {
    const cause = `the lesson's id is "${source.lesson.id}", but its folder is "${id}"`;
    problems.add(source.places.get('id') ?? { file, line: 1 }, cause);
  }
  if (problems.found.length === 0) checkReferences(source, problems);
  // Check each file only if the earlier ones are valid: the lesson, then English, then Chinese.
  const whole = (): LessonFile | undefined => (problems.found.length === 0 ? source : undefined);
  const has = (language: LessonLanguage): boolean =>
    read(`${id}/${wordsFiles[language]}`) !== undefined;
  const onlyLanguage = has('zh') ? (has('en') ? undefined : 'zh') : 'en';
  const en = readWords(read, `${id}/${wordsFiles[onlyLanguage ?? 'en']}`, whole(), problems);
  const zh = onlyLanguage ? en : readWords(read, `${id}/${wordsFiles.zh}`, whole(), problems);
  if (problems.found.length > 0 || en === undefined || zh === undefined) {
    return { problems: problems.found };
  }
  const lesson = orderOptions(withoutGiveaways(source.lesson, en.words), en.words);
  const words = { en: orderTexts(lesson, en.words), zh: orderTexts(lesson, zh.words) };
  const value = { ...source, lesson, words, par: parOf(source.proofs), files: { en, zh } };
  return {
    value: { ...value, breaches: problems.breaches, ...(onlyLanguage && { onlyLanguage }) },
    problems: [],
  };
}

/** The names that exist only in one kind of section. */
const sectionNames: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  fail: { actual: '', want: '' },
  hint: { exception: '' },
};

function readWords(
  read: ReadFile,
  file: string,
  source: LessonFile | undefined,
  problems: Problems,
): WordsFile | undefined {
  const text = openText(read, file, problems);
  if (text === undefined) return undefined;
  const words = readWordsFile(file, text, problems);
  if (source === undefined) return words;
  checkTextsComplete(source, file, words, problems);
  const { names } = source.lesson;
  let known: Readonly<Record<string, string>> = names;
  for (const [i, line] of text.split('\n').entries()) {
    if (/^#/.test(line))
      known = { ...names, ...sectionNames[/^###\s+(fail|hint)\s/.exec(line)?.[1] ?? ''] };
    checkNames(line, { file, line: i + 1 }, known, problems);
  }
  return words;
}
