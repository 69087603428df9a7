/**
 * QuickJS records a position only at calls, operators and some statements. An error in a declaration or
 * a condition gets the last such position, so the code from there on is searched for its cause.
 */
import { sourceLines, type SourcePosition } from '../loader/sources.ts';

const maxLines = 60;
/** A longer line is minified code, and too slow to search. */
export const maxLineLength = 500;

/** A message, and the pattern of the code that causes it. `%` stands for what the message names. */
const causes: readonly (readonly [RegExp, string])[] = [
  [/^value is not iterable|^cannot read property 'Symbol\./, String.raw`(?<=\bof |\.\.\.|\] = )\S`],
  [/^cannot read property '(\d+)'/, String.raw`(?<=[\w$)\]])\[`],
  [/^cannot read property '(.+)'/, String.raw`(?<=(?<!\?)\.)%(?![\w$])|(?<=[\w$)\]])\[(?!\d)`],
  [/^(\S+) is not (?:defined|initialized)$/, String.raw`(?<![\w$]|[^.]\.)%(?![\w$:])`],
  [/^Cannot convert undefined or null to object$/, String.raw`\} *(=|of) |\}\) *(=>|\{)`],
  [/^unexpected character$/, String.raw`[^\t -~]`],
  [/^unexpected \w+[^']* '(.+)'/i, '%'],
];

const blankTexts = (line: string): string =>
  line.replace(/(['"])(?:\\.|(?!\1)[^\\])*\1|(?<!:)\/\/.*|^\s*\/?\*.*/g, (text) =>
    ' '.repeat(text.length),
  );

/** Moves a position forward to the first code that can cause an error with QuickJS's message. */
export function moveToCulprit({ message, name }: Error, position: SourcePosition): void {
  const cause = causes.find(([wording]) => wording.test(message));
  if (cause === undefined) return;
  const word = (cause[0].exec(message)?.[1] ?? '').replace(/\W/g, '\\$&');
  const pattern = new RegExp(
    cause[1].replace('%', () => word),
    'g',
  );
  pattern.lastIndex = position.column - 1;
  for (const [i, line] of sourceLines(position, name === 'SyntaxError' ? 1 : maxLines).entries()) {
    const found = pattern.exec(blankTexts(line.slice(0, maxLineLength)));
    if (found === null) continue;
    position.line += i;
    position.column = found.index + 1;
    return;
  }
}

/** Returns the lists that are iterated from a position on, up to the next call. Any of them may have failed. */
export function iteratedLists(
  position: SourcePosition,
): { name: string; line: number; column: number }[] {
  const lists = [];
  for (const [i, line] of sourceLines(position, maxLines).entries()) {
    const code = blankTexts(line.slice(0, maxLineLength));
    for (const { 0: name, index } of code.matchAll(/(?<=\bof |\.\.\.)[\w$.]+(?=[)\],])/g))
      lists.push({ name, line: position.line + i, column: index + 1 });
    if (lists.length === 0 || /\b(?!(for|if|while)\()[\w$]+\(|^\s*\}/.test(code)) break;
  }
  return lists;
}
