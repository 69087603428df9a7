/** Assembles the cheat sheet from the recaps of finished lessons, and filters it. */
import { plainText } from '../../../worker/for-lessons.ts';
import type { CheatSheetEntry, CheatSheetPart } from '../../../worker/protocol.ts';
import { type QueryWord, SearchText } from './match.ts';
import { type LessonLanguage, otherLessonLanguage } from '../../../lib/languages.ts';

export interface SheetSection extends CheatSheetPart {
  /** The id of its lesson. */
  readonly id: string;
}

/**
 * Returns a section for each recap that has something to show. A term or a command appears once, under the
 * first lesson that has it. A line matches if it has every word of the query, in either language.
 */
export function assembleSheet(
  recaps: readonly CheatSheetEntry[],
  query: readonly QueryWord[],
  language: LessonLanguage,
): SheetSection[] {
  const seen = new Set<string>();
  const isFirst = (key: string): boolean => !seen.has(key) && Boolean(seen.add(key));
  const matches = (prose: readonly (string | undefined)[], command = ''): boolean => {
    if (query.length === 0) return true;
    const texts = [new SearchText(prose.join(' ')), new SearchText(command, true)];
    return query.every((word) => texts.some((text) => text.find(word) !== undefined));
  };
  return recaps.flatMap((recap) => {
    const own = recap[language];
    const other = recap[otherLessonLanguage(language)];
    const terms = own.terms.filter(
      ({ name, definition }, at) =>
        isFirst(`term ${name}`) && matches([name, definition, other.terms[at]?.name]),
    );
    const facts = own.facts.filter((fact, at) =>
      matches([plainText(fact), plainText(other.facts[at] ?? [])]),
    );
    const commands = own.commands.filter(
      ({ command, comment }, at) =>
        isFirst(`command ${command}`) && matches([comment, other.commands[at]?.comment], command),
    );
    const isEmpty = terms.length + facts.length + commands.length === 0;
    return isEmpty ? [] : [{ id: recap.id, terms, facts, commands, links: own.links }];
  });
}
