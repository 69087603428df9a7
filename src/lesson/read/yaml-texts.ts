/** Parses the texts that challenges and incidents have inside their YAML. */
import type { LessonLanguage } from '../../lib/languages.ts';
import type { Bilingual } from '../course.ts';
import type { Block, Span } from '../words.ts';
import { readBlocks, readParagraph } from './blocks.ts';
import { bilingualFields } from './languages.ts';
import type { Problems } from './problems.ts';
import type { YamlPart } from './yaml-part.ts';

/** Parses a hint: its text, and an optional command that shows where to look. */
export function readHint(
  part: YamlPart,
  problems: Problems,
  onlyLanguage?: LessonLanguage,
): Bilingual<readonly Block[]> {
  const { en, zh, look } = bilingualFields(part, onlyLanguage, ['look']);
  const command = look === undefined ? [] : [{ command: look.text() }];
  return {
    en: [...readLines(en, problems), ...command],
    zh: [...readLines(zh, problems), ...command],
  };
}

export function readBilingual(
  part: YamlPart,
  problems: Problems,
  onlyLanguage?: LessonLanguage,
): Bilingual<readonly Block[]> {
  const { en, zh } = bilingualFields(part, onlyLanguage);
  return { en: readLines(en, problems), zh: readLines(zh, problems) };
}

/** Parses each line as a paragraph. */
export function readLines(part: YamlPart, problems: Problems): readonly Block[] {
  const { place } = part;
  const lines = part.text().split('\n');
  return lines.flatMap((text) => readBlocks([{ text, place }], problems));
}

export const readSentence = (part: YamlPart, problems: Problems): readonly Span[] =>
  readParagraph([{ text: part.text(), place: part.place }], problems);
