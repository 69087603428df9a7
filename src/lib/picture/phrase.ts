/** A picture is built without a language. Its words are keys, which the page translates. */

/** Declares a group of words, each with the values that it takes. */
type WordValues<Words> = { readonly [Word in keyof Words]: readonly (string | number)[] };

/** A string is the same in every language, such as a name or an address. */
export type Phrase =
  | string
  | {
      readonly group: string;
      readonly word: string;
      readonly values: readonly (string | number)[];
    };

/** One language's texts for a group of words. */
export type Wording<Words extends WordValues<Words>> = {
  readonly [Word in keyof Words]: Words[Word] extends readonly []
    ? string
    : (...values: Words[Word]) => string;
};

/** One language's texts, by group. */
export type Dictionary = Readonly<
  Record<string, Readonly<Record<string, string | ((...values: never[]) => string)>>>
>;

/** Returns the function that creates a group's phrases. */
export const phrasesOf =
  <Words extends WordValues<Words>>(group: string) =>
  <Word extends keyof Words & string>(word: Word, ...values: Words[Word]): Phrase => ({
    group,
    word,
    values,
  });

export function translatePhrase(phrase: Phrase, dictionary: Dictionary): string {
  if (typeof phrase === 'string') return phrase;
  const text = dictionary[phrase.group]?.[phrase.word] ?? phrase.word;
  return typeof text === 'string' ? text : text(...(phrase.values as never[]));
}
