/** Blind strategies: ways to choose an option without knowing the subject. */
import { isCode, plainText } from '../../plain-text.ts';
import { firstNumberIn } from '../../read/numbers.ts';
import type { Span } from '../../words.ts';

/** A question as a learner sees it. */
export interface ShownQuestion {
  readonly text: readonly Span[];
  /** The options, in display order. */
  readonly options: readonly (readonly Span[])[];
}

/** Rates each option. The guesser chooses at random among those with the highest rating. */
export type Strategy = (question: ShownQuestion) => number[];

/** Splits a text into words. Each Chinese character counts as one. */
const wordsIn = (text: string): string[] =>
  text.toLowerCase().match(/[a-z\d']+|\p{sc=Han}/gu) ?? [];

const sharedWords = (a: string, b: string): number =>
  new Set(wordsIn(a).filter((word) => wordsIn(b).includes(word))).size;

/** Returns the Jaccard index of the words of two texts. */
const similarity = (a: string, b: string): number =>
  sharedWords(a, b) / Math.max(1, new Set(wordsIn(`${a} ${b}`)).size);

const byText =
  (rate: (option: string, others: string[], question: string) => number): Strategy =>
  ({ text, options }) =>
    options
      .map(plainText)
      .map((each, at, all) => rate(each, all.toSpliced(at, 1), plainText(text)));

const byPosition =
  (rate: (position: number, last: number) => number): Strategy =>
  ({ options }) =>
    options.map((_, at) => rate(at, options.length - 1));

const opposite =
  (strategy: Strategy): Strategy =>
  (question) =>
    strategy(question).map((rating) => -rating);

/** Prefers the option that has as many others rated above it as below it. */
const median =
  (strategy: Strategy): Strategy =>
  (question) =>
    strategy(question).map(
      (own, _, all) => -Math.abs(all.reduce((sum, other) => sum + Math.sign(other - own), 0)),
    );

const matching = (pattern: RegExp): Strategy => byText((text) => Number(pattern.test(text)));
const characters = byText((text) => text.length);
const words = byText((text) => wordsIn(text).length);
const likeness = byText((text, others) =>
  others.reduce((sum, other) => sum + similarity(text, other), 0),
);
const overlap = byText((text, _, question) => sharedWords(text, question));

/** The forms that a guesser may look for, or avoid. */
const forms: Readonly<Record<string, Strategy>> = {
  'an absolute word': matching(
    /\b(all|always|never|only|every\w*|none|nothing|any|must)\b|所有|全部|总是|永远|从不|只|任何|必须|每个/i,
  ),
  'a negation': matching(
    /\b(no|not|none|nothing|nobody|nowhere|neither|never|cannot)\b|n't|[不没无未]/i,
  ),
  '"no" or "nothing" at its start': matching(
    /^(no|none|nothing|nobody|nowhere|neither)\b|^(不|没|都不|什么[也都]|一.[也都])/i,
  ),
  'a reason': matching(/\b(because|since|so|until)\b|, to |因为|所以|由于|直到/i),
  'a second clause': matching(/[,:;] |[，：；]/),
  '"only"': matching(/\bonly\b|[只仅]/i),
  '"but"': matching(/\bbut\b|[但却]/i),
  '"still" or "stays"': matching(
    /\b(still|stays?|keeps?|kept|same|as before)\b|仍|继续|一直|保[留持]|照常|不变/i,
  ),
  code: ({ options }) => options.map((spans) => Number(spans.some(isCode))),
};

/** The strategies that use only the display order, by the option that they choose. */
export const positionStrategies: Readonly<Record<string, Strategy>> = {
  'the first option': byPosition((at) => -at),
  'the second option': byPosition((at) => Number(at === 1)),
  'the third option': byPosition((at) => Number(at === 2)),
  'the fourth option': byPosition((at) => Number(at === 3)),
  'the last option': byPosition((at) => at),
  'the last option but one': byPosition((at, last) => Number(at === last - 1)),
  'the middle option': median(byPosition((at) => at)),
};

/** The strategies that use only the wording, by the option that they choose. */
export const textStrategies: Readonly<Record<string, Strategy>> = {
  'the longest option': characters,
  'the shortest option': opposite(characters),
  'the option of median length': median(characters),
  'the option with the most words': words,
  'the option with the fewest words': opposite(words),
  'the option with the median number of words': median(words),
  'the option most like the others': likeness,
  'the option least like the others': opposite(likeness),
  'the option most like the question': overlap,
  'the option least like the question': opposite(overlap),
  'the largest number': byText((text) => firstNumberIn(text) ?? -Infinity),
  'the smallest number': byText((text) => -(firstNumberIn(text) ?? Infinity)),
  ...Object.fromEntries(
    Object.entries(forms).flatMap(([form, strategy]) => [
      [`an option with ${form}`, strategy],
      [`an option without ${form}`, opposite(strategy)],
    ]),
  ),
};
