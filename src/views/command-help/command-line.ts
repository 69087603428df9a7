/**
 * Splits a typed line into commands and words. Unlike the shell's parser, it keeps each word's
 * position, accepts broken syntax, and reads `<pod-name>` as one word.
 */

export interface Span {
  readonly from: number;
  readonly to: number;
}

export interface Word extends Span {
  /** The word without its quotes. */
  readonly text: string;
  /** False if the shell expands it, so that the program gets another text. */
  readonly isLiteral: boolean;
}

const placeholder = /<\p{L}(?:[\p{L}\d_.:-]*|[\p{L} ]*\p{L})>/u.source;
const quoted = /'[^']*'|"(?:\\.|[^"\\])*"/.source;
const substitution = /\$\((?:[^()]|\([^()]*\))*\)|`[^`]*`/.source;
const wordPattern = `(?:${placeholder}|${quoted}|${substitution}|\\\\.|[^ \\t|;&<>()])+`;
const tokens = new RegExp(
  `(?<comment>#.*)|(?<redirect>(?!${placeholder})[\\d&]?[<>]+&?)|(?<word>${wordPattern})|[|;&()]`,
  'gu',
);

/** Returns the words of each simple command in a part of a line, without redirections. */
export function splitCommands(line: string, part: Span = { from: 0, to: line.length }): Word[][] {
  const commands: Word[][] = [[]];
  let isRedirected = false;
  for (const { groups = {}, index } of line.slice(part.from, part.to).matchAll(tokens)) {
    const { word, redirect } = groups;
    if (word === undefined && redirect === undefined) commands.push([]);
    if (word !== undefined && !isRedirected) {
      const from = part.from + index;
      const text = word.replaceAll(new RegExp(quoted, 'g'), (each) => each.slice(1, -1));
      const isLiteral = !/[$`*?\\]|\{.*(,|\.\.).*\}/.test(word.replaceAll(/'[^']*'/g, ''));
      commands.at(-1)?.push({ text, from, to: from + word.length, isLiteral });
    }
    isRedirected = redirect !== undefined;
  }
  return commands.filter((words) => words.length > 0);
}

/** Removes what precedes a command's program: keywords, variables, and wrappers such as `sudo`. */
export function withoutPrefixes(words: readonly Word[]): readonly Word[] {
  let at = 0;
  for (; at < words.length; at += 1) {
    const text = words[at]?.text ?? '';
    if (at > 0 && /^-[un]$/.test(text)) at += 1;
    else if (!prefixes.test(text) && !(at > 0 && /^[-\d]/.test(text))) break;
  }
  return words.slice(at);
}

const prefixes = /^(sudo|time|timeout|watch|env|if|then|else|while|until|do|!|\{|\w+=.*)$/;

/** Returns a part of a word, such as the name in `pod/web`. */
export function partOf(line: string, word: Word, start: number, end = word.text.length): Word {
  const text = word.text.slice(start, end);
  const from = line.slice(0, word.to).indexOf(text, word.from + start);
  // Quotes in the middle of the part make it impossible to replace.
  return from < 0
    ? { ...word, text, isLiteral: false }
    : { ...word, text, from, to: from + text.length };
}

/** Splits a word at a separator of one character. */
export function splitWord(line: string, word: Word, separator: string): Word[] {
  let start = 0;
  return word.text.split(separator).map(({ length }) => {
    start += length + 1;
    return partOf(line, word, start - length - 1, start - 1);
  });
}

export const replaceSpan = (line: string, { from, to }: Span, text: string): string =>
  line.slice(0, from) + text + line.slice(to);

export const insertBefore = (line: string, { from }: Span, text: string): string =>
  replaceSpan(line, { from, to: from }, text);

export const removeWord = (line: string, { from, to }: Span): string =>
  (line.slice(0, from).trimEnd() + line.slice(to)).trimStart();

/** Returns the position of the quote that a line does not close, or -1. */
export const unclosedQuoteIn = (line: string): number =>
  line
    .replaceAll(new RegExp(`\\\\.|${quoted}|\\s#.*`, 'g'), (each) => ' '.repeat(each.length))
    .search(/['"]/);
