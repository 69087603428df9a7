/** Brace expansion as in bash: `a{1..3}b`, `{x,"$y"}`. Only unquoted braces expand. */
import { checkNesting, StepBudget } from '../../kernel/limits.ts';
import type { Part, Word } from '../syntax/syntax.ts';

/** The maximum number of words in a command line. */
export const maxWords = 200_000;

const maxSteps = 10_000_000;

const plain = (text: string): Part => ({ type: 'text', text, isQuoted: false });
const textOf = (part: Part | undefined): string =>
  part?.type === 'text' && !part.isQuoted ? part.text : '';

/** Returns the words that a word expands to, or undefined if there are too many. */
export function expandBraces(word: Word): Word[] | undefined {
  if (!word.some((part) => textOf(part).includes('{'))) return [word];
  // Each brace and comma becomes a part of its own.
  const parts = word.flatMap((part) =>
    textOf(part) === ''
      ? [part]
      : textOf(part)
          .split(/([{,}])/)
          .filter(Boolean)
          .map(plain),
  );
  const words: Word[] = [];
  expand(parts, words, new StepBudget(maxSteps));
  return words.length > maxWords ? undefined : words;
}

function expand(word: Word, words: Word[], budget: StepBudget, depth = 0): void {
  checkNesting(depth);
  budget.spend(word.length);
  for (const [from, part] of word.entries()) {
    const group = textOf(part) === '{' ? groupAt(word, from) : undefined;
    if (textOf(part) === '{') budget.spend((group?.to ?? word.length) - from);
    if (group === undefined) continue;
    for (const middle of group.alternatives) {
      if (words.length <= maxWords)
        expand(
          [...word.slice(0, from), ...middle, ...word.slice(group.to + 1)],
          words,
          budget,
          depth + 1,
        );
    }
    return;
  }
  words.push(word);
}

/**
 * Parses the brace group that opens at `from`. Returns undefined unless it is a list or a sequence.
 */
function groupAt(word: Word, from: number): { alternatives: Word[]; to: number } | undefined {
  const alternatives: Part[][] = [[]];
  for (let to = from + 1, depth = 0; to < word.length; to++) {
    const text = textOf(word[to]);
    if (text === '}' && depth === 0) {
      if (alternatives.length > 1) return { alternatives, to };
      const range = to === from + 2 ? expandSequence(textOf(word[from + 1])) : undefined;
      return range && { alternatives: range.map((one) => [plain(one)]), to };
    }
    depth += Number(text === '{') - Number(text === '}');
    if (text === ',' && depth === 0) alternatives.push([]);
    else alternatives.at(-1)?.push(word[to] as Part);
  }
  return undefined;
}

/** Expands a sequence expression: `1..10..3`, `01..10`, `a..e`. */
function expandSequence(text: string): string[] | undefined {
  if (!/^(-?\d+\.\.-?\d+|[A-Za-z]\.\.[A-Za-z])(\.\.-?\d+)?$/.test(text)) return undefined;
  const [first = '', last = '', by] = text.split('..');
  const isLetter = /^[A-Za-z]$/.test(first);
  const [from, to] = isLetter
    ? [first.charCodeAt(0), last.charCodeAt(0)]
    : [Number(first), Number(last)];
  const step = Math.abs(Number(by ?? 1)) || 1;
  const count = Math.min(Math.floor(Math.abs(to - from) / step) + 1, maxWords + 1);
  const width = [first, last].some((text) => /^-?0\d/.test(text))
    ? Math.max(first.length, last.length)
    : 0;
  return Array.from({ length: count }, (_, i) => {
    const value = from + (to < from ? -i : i) * step;
    if (isLetter) return String.fromCharCode(value);
    const sign = value < 0 ? '-' : '';
    return sign + String(Math.abs(value)).padStart(width - sign.length, '0');
  });
}
