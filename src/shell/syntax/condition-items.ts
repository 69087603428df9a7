/** Scans `[[ … ]]`, which may span lines and may have parentheses inside a regular expression. */
import type { Scanner } from './scanner.ts';
import { type Part, ShellSyntaxError, type Word } from './syntax.ts';

/** Returns the words and operators up to `]]`, and consumes the `]]`. */
export function scanConditionItems(
  scanner: Scanner,
  skipLines: () => void,
): readonly (Word | string)[] {
  const items: (Word | string)[] = [];
  let isExpression = false;
  for (;;) {
    skipLines();
    if (scanner.isAtEnd)
      throw new ShellSyntaxError("unexpected end of file while looking for `]]'", true);
    const ahead = scanner.text.slice(scanner.at, scanner.at + 3);
    if (/^\]\](?=[\s;&|)]|$)/.test(ahead)) break;
    const operator = /^(&&|\|\||[()<>]|!(?=\s))/.exec(ahead)?.[0];
    if (operator !== undefined && !isExpression) {
      scanner.at += operator.length;
      items.push(operator);
      continue;
    }
    const word: Word | undefined = isExpression ? expressionWord(scanner) : scanner.word();
    if (word === undefined)
      throw new ShellSyntaxError(`syntax error in conditional expression near \`${ahead[0]}'`);
    items.push(word);
    const only: Part | undefined = word[0];
    isExpression = word.length === 1 && only?.type === 'text' && only.text === '=~';
  }
  scanner.at += 2;
  return items;
}

/** Scans a regular expression up to the next blank outside parentheses. */
function expressionWord(scanner: Scanner): Word {
  const parts: Part[] = [];
  for (let depth = 0; ;) {
    parts.push(...(scanner.word() ?? []));
    const next = scanner.peek();
    if (next === '' || (depth === 0 && /\s/.test(next))) return parts;
    depth += next === '(' ? 1 : next === ')' ? -1 : 0;
    parts.push({ type: 'text', text: next, isQuoted: false });
    scanner.at += 1;
  }
}
