/** Searches the manual's sections with MiniSearch. */
/* oxlint-disable unicorn/no-array-sort -- Chrome 109 has no toSorted, and the manual no polyfills. */
import MiniSearch, { type SearchOptions } from 'minisearch';

export interface SearchEntry {
  readonly address: string;
  readonly page: string;
  readonly title: string;
  readonly text: string;
  /** The language tag of the title and the text. */
  readonly tag: string;
  /** `authors` read the formats' references and the notes on the source. */
  readonly readers: 'learners' | 'users' | 'authors';
}

export interface SearchResult extends SearchEntry {
  readonly terms: readonly string[];
}

export type Search = (query: string) => { results: SearchResult[]; hasAllWords: boolean };

const MAX_RESULTS = 20;
const WEIGHTS: Readonly<Record<SearchEntry['readers'], number>> = {
  learners: 6,
  users: 2,
  authors: 1,
};
const WORD = /(?<![\w-])--?[a-z][a-z\d-]*|[a-z\d]+|\p{Script=Han}+/gu;
const HAN = /\p{Script=Han}/u;

const normalize = (text: string): string => text.normalize('NFKC').toLowerCase().trim();
const wordsOf = (text: string): string[] => normalize(text).match(WORD) ?? [];

/** Chinese has no spaces, so every two adjacent characters are a term. */
const pairsOf = (word: string): string[] =>
  Array.from({ length: word.length - 1 }, (_, index) => word.slice(index, index + 2));

const queryTerms = (text: string): string[] =>
  wordsOf(text).flatMap((word) => (HAN.test(word) && word.length > 1 ? pairsOf(word) : word));

/** A text is also found by one Chinese character, and by a flag without its dashes. */
const textTerms = (text: string): string[] =>
  wordsOf(text).flatMap((word) => {
    if (HAN.test(word)) return [...pairsOf(word), ...word.split('')];
    return word.startsWith('-') ? [word, ...word.split('-').filter(Boolean)] : word;
  });

/** @param entries of several matches with one address, the earliest is shown. */
export async function createSearch(entries: readonly SearchEntry[]): Promise<Search> {
  const index = new MiniSearch({
    fields: ['page', 'title', 'text'],
    tokenize: textTerms,
    searchOptions: { tokenize: queryTerms, boost: { title: 4, page: 2 } },
  });
  await index.addAllAsync(
    entries.map((entry, id) => ({ ...entry, id })),
    { chunkSize: 50 },
  );

  function find(query: string, options: SearchOptions): SearchResult[] {
    const phrase = normalize(query);
    const best = new Map<string, SearchResult & { score: number }>();
    for (const { id, score, terms } of index.search(query, options).sort((a, b) => a.id - b.id)) {
      const entry = entries[id];
      if (!entry || best.has(entry.address)) continue;
      const hasPhrase = `${entry.title} ${entry.text}`.toLowerCase().includes(phrase);
      const weight = (hasPhrase ? 3 : 1) * WEIGHTS[entry.readers];
      best.set(entry.address, { ...entry, terms, score: score * weight });
    }
    return [...best.values()].sort((a, b) => b.score - a.score).slice(0, MAX_RESULTS);
  }

  return (query) => {
    const results = find(query, { combineWith: 'AND', prefix: true });
    if (results.length > 0) return { results, hasAllWords: true };
    return {
      results: find(query, { fuzzy: (term) => term.length > 4 && 0.2 }),
      hasAllWords: false,
    };
  };
}
