/**
 * Decides whether an input that a parser rejects is a mistake, or valid in the real language, of which
 * the parser has only a part. A mistake gets the real program's error alone. The other input also gets a note.
 */
import { formatNote } from './notes/format.ts';
import { isTypoOf } from './suggestions.ts';

export interface LanguageSubset {
  /** The language's name in the note. */
  readonly language: string;
  /** Matches each string and comment. The other patterns see `§` for their characters. */
  readonly literals?: RegExp;
  /** Matches a word or construct of the real language that the parser lacks, anywhere in the text. */
  readonly lacking: RegExp;
  /** Matches, with the flag y, what the real language may allow at a place where the parser stops. */
  readonly lackingAtStop?: RegExp;
  /** The common keywords. If the parser stops at or after a typo of one, that is the cause. */
  readonly keywords?: readonly string[];
}

/** Splits a list of words. */
export const wordsOf = (text: string): readonly string[] => text.trim().split(/\s+/);

/** Returns the source of a pattern for any whole word of a list. */
export const anyWordOf = (text: string): string => String.raw`\b(?:${wordsOf(text).join('|')})\b`;

/** Whether a word is none of the real words, but a typo of one. Short words are too similar to judge. */
export const isMisspelt = (word: string, realWords: readonly string[]): boolean =>
  word.length < 100 &&
  !realWords.includes(word) &&
  realWords.some((real) => real.length > 3 && isTypoOf(word, real));

const maskLiterals = (text: string, literals: RegExp | undefined): string =>
  literals === undefined ? text : text.replaceAll(literals, (found) => '§'.repeat(found.length));

/** Returns a quote or a bracket that has no partner. Such a text is a mistake in any of the languages. */
export function findUnpaired(text: string, literals: RegExp | undefined): string | undefined {
  const open: string[] = [];
  for (const sign of maskLiterals(text, literals).match(/['"()[\]{}]/g) ?? []) {
    if ('([{'.includes(sign)) open.push(sign);
    else if (!['()', '[]', '{}'].includes(`${open.pop()}${sign}`)) return sign;
  }
  return open.at(-1);
}

/**
 * Returns the word or construct that the parser lacks, or undefined if the text is a mistake.
 * @param stop the offset at which the parser stopped.
 */
export function findGap(subset: LanguageSubset, text: string, stop?: number): string | undefined {
  const { literals, lacking, lackingAtStop, keywords = [] } = subset;
  if (findUnpaired(text, literals) !== undefined) return undefined;
  const code = maskLiterals(text, literals);
  const written = (found: RegExpExecArray | null): string | undefined =>
    found === null
      ? undefined
      : text
          .slice(found.index, found.index + Math.min(found[0].length, 40))
          .replaceAll(/\s+/g, ' ');
  if (stop === undefined) return written(lacking.exec(code));
  if (lackingAtStop !== undefined) lackingAtStop.lastIndex = stop;
  const atStop = written(lackingAtStop?.exec(code) ?? null);
  if (atStop !== undefined) return atStop;
  const near = [
    /(\w+)\s*$/.exec(code.slice(Math.max(0, stop - 40), stop))?.[1],
    /^\w+/.exec(code.slice(stop))?.[0],
  ];
  return near.some((word = '') => isMisspelt(word.toLowerCase(), keywords))
    ? undefined
    : written(lacking.exec(code));
}

/** Returns a further line for the real program's error, or '' if the text is a mistake. */
export function gapNote(subset: LanguageSubset, text: string, stop?: number): string {
  const word = findGap(subset, text, stop);
  return word === undefined ? '' : gapNoteAt(subset.language, word);
}

/** Returns that line for a word that the caller has judged itself. */
export const gapNoteAt = (language: string, word: string): string =>
  `\nkubarium: ${formatNote('languageGap', { language, word })}`;
