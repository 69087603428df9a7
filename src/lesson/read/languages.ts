/** A text in both languages. A lesson that has only one shows it to everyone. */
import type { Bilingual } from '../course.ts';
import type { YamlPart } from './yaml-part.ts';
import { languages, type LessonLanguage, lessonLanguages } from '../../lib/languages.ts';

/** The name of each language's file in a lesson's folder. */
export const wordsFiles: Bilingual = { en: `${languages.en.tag}.md`, zh: `${languages.zh.tag}.md` };

/** Returns the languages that a lesson is written in. */
export const languagesOf = (onlyLanguage: LessonLanguage | undefined): readonly LessonLanguage[] =>
  onlyLanguage === undefined ? lessonLanguages : [onlyLanguage];

/** Returns the language of a mapping that has either `en` or `zh`. */
export function onlyLanguageOf(part: YamlPart): LessonLanguage | undefined {
  const keys = new Set(part.entries().map(([key]) => key));
  const found = lessonLanguages.filter((language) => keys.has(language));
  return found.length === 1 ? found[0] : undefined;
}

/**
 * Parses a mapping with a text in each language. With `onlyLanguage`, that text stands for both.
 * @param optional its other keys.
 */
export function bilingualFields<Key extends string>(
  part: YamlPart,
  onlyLanguage: LessonLanguage | undefined,
  optional: readonly Key[] = [],
): Bilingual<YamlPart> & Partial<Record<Key, YamlPart>> {
  const required = languagesOf(onlyLanguage);
  const others = languagesOf(undefined).filter((language) => !required.includes(language));
  const fields = part.fields(required, [...others, ...optional]);
  return { ...fields, en: fields[onlyLanguage ?? 'en'], zh: fields[onlyLanguage ?? 'zh'] };
}
