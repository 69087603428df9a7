/** Searches the catalogue in both languages at once, and ranks the results. */
import type { Bilingual, CatalogueEntry } from '../../../worker/protocol.ts';
import { type QueryWord, SearchText } from './match.ts';
import {
  type LessonLanguage,
  lessonLanguages,
  otherLessonLanguage,
} from '../../../lib/languages.ts';

/** How much a match counts in each part of an entry. */
const WEIGHTS = { title: 10, term: 7, command: 5, about: 4, topic: 2 } as const;

/** A part of an entry that matched. */
export interface Match {
  readonly in: keyof typeof WEIGHTS;
  readonly language: LessonLanguage;
  readonly text: string;
  /** A command's comment, or a term's name in the other language. */
  readonly note?: string;
}

export interface Result {
  readonly entry: CatalogueEntry;
  /** The best matches, other than those in the title, summary and topic that the entry shows anyway. */
  readonly matches: readonly Match[];
}

interface Field extends Match {
  /** The same for the two languages of one term or command. */
  readonly key: string;
  readonly texts: readonly SearchText[];
}

export type SearchIndex = ReadonlyMap<CatalogueEntry, readonly Field[]>;

const MATCHES_SHOWN = 3;

/** Indexes what entries say about themselves. Ids and prerequisites could give a challenge's cause away. */
export function indexEntries(
  entries: readonly CatalogueEntry[],
  messages: Bilingual<{ readonly topics: Readonly<Record<string, string>> }>,
): SearchIndex {
  const fieldsOf = (entry: CatalogueEntry, language: LessonLanguage): Field[] => {
    const field = (part: Match['in'], text: string, at = 0): Field => {
      const texts = [new SearchText(text, part === 'command')];
      return { in: part, language, text, key: `${part} ${at}`, texts };
    };
    return [
      field('title', entry.title[language]),
      field('about', entry.about[language]),
      field('topic', messages[language].topics[entry.topic ?? ''] ?? ''),
      ...entry.terms.map((term, at): Field => {
        const other = term[otherLessonLanguage(language)];
        return {
          ...field('term', term[language], at),
          ...(other !== term[language] && { note: other }),
        };
      }),
      ...entry.commands.map(({ command, comment }, at): Field => {
        const found = field('command', command, at);
        const note = comment[language];
        return { ...found, note, texts: [...found.texts, new SearchText(note)] };
      }),
    ];
  };
  return new Map(
    entries.map((entry) => [entry, lessonLanguages.flatMap((one) => fieldsOf(entry, one))]),
  );
}

/** Returns the entries that have every word of the query, best first; equal ones stay in the index's order. */
export function search(
  index: SearchIndex,
  query: readonly QueryWord[],
  language: LessonLanguage,
): Result[] {
  if (query.length === 0) return [...index.keys()].map((entry) => ({ entry, matches: [] }));
  return [...index]
    .flatMap(([entry, fields]) => {
      const rows = fields.map((field) => ({ field, scores: query.map((w) => scoreOf(field, w)) }));
      const best = query.map((_, at) => Math.max(...rows.map(({ scores }) => scores[at] ?? 0)));
      if (best.includes(0)) return [];
      // Words that match in the same field, as in one command, count twice.
      const together = rows.map(({ scores }) => (scores.includes(0) ? 0 : sum(scores)));
      const score = sum(best) + Math.max(...together);
      return [{ entry, score, matches: matchesToShow(rows, language) }];
    })
    .toSorted((a, b) => b.score - a.score)
    .map(({ entry, matches }) => ({ entry, matches }));
}

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

function scoreOf(field: Field, word: QueryWord): number {
  const scores = field.texts.map((text, at) => {
    const hit = text.find(word);
    // The second text is a command's comment.
    return hit === undefined ? 0 : (WEIGHTS[field.in] * (hit.isExact ? 1 : 0.5)) / (at + 1);
  });
  return Math.max(...scores);
}

interface Row {
  readonly field: Field;
  /** One for each word of the query. */
  readonly scores: readonly number[];
}

/** Chooses the terms and commands with the whole query, and whatever else explains one of its words. */
function matchesToShow(rows: readonly Row[], language: LessonLanguage): Match[] {
  const isDetail = ({ field }: Row): boolean => field.in === 'term' || field.in === 'command';
  const isOwn = ({ field }: Row): number => Number(field.language === language);
  const wordsOf = ({ scores }: Row): number[] => scores.flatMap((one, at) => (one > 0 ? at : []));
  const explained = new Set(rows.filter((row) => isOwn(row) && !isDetail(row)).flatMap(wordsOf));
  const shown = new Map<string, Match>();
  const ranked = rows.toSorted(
    (a, b) =>
      wordsOf(b).length - wordsOf(a).length || isOwn(b) - isOwn(a) || sum(b.scores) - sum(a.scores),
  );
  for (const row of ranked) {
    const { key, texts: _, ...match } = row.field;
    const isWhole = isDetail(row) && !row.scores.includes(0) && shown.size < MATCHES_SHOWN;
    if (shown.has(key) || (!isWhole && wordsOf(row).every((at) => explained.has(at)))) continue;
    shown.set(key, match);
    for (const at of wordsOf(row)) explained.add(at);
  }
  return [...shown.values()];
}
