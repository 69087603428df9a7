import { checkNesting } from '../../kernel/limits.ts';
import { linearRegExp } from '../../kernel/regexp/linear.ts';
import { posixToRegExpSource } from '../../lib/posix-regexp.ts';
import { ExpansionError } from './expansion-error.ts';

interface PatternOptions {
  /** Whether wildcards stop at a slash. */
  readonly isPath?: boolean;
  /** Whether extglob pattern lists such as `@(a|b)` and `!(a)` are enabled. */
  readonly hasLists?: boolean;
  readonly isCaseless?: boolean;
}

/** Compiles a shell pattern (`*`, `?`, `[…]`). Quoted characters are escaped with a backslash. */
export function patternToRegExp(pattern: string, patternOptions: PatternOptions = {}): RegExp {
  // Each `!(…)` repeats the rest of the pattern in a lookahead, which is slow with many wildcards.
  const open =
    patternOptions.hasLists === true && pattern.includes('!(')
      ? pattern.match(/\\.|[!+*]\(|\*/g)
      : [];
  const cost =
    open?.reduce((sum, one) => sum + ({ '*': 1, '!(': 2, '+(': 9, '*(': 9 }[one] ?? 0), 0) ?? 0;
  if (cost > 5)
    throw new ExpansionError(`${pattern}: so much beside !(…) is not simulated in Kubarium`);
  return linearRegExp(
    `^${sourceOf(pattern, patternOptions)}$`,
    patternOptions.isCaseless === true ? 'i' : '',
  );
}

/** Compiles a pattern for `case` or `[[`, using the `shopt` options. */
export const compilePattern = (
  pattern: string,
  options: ReadonlySet<string>,
  hasLists = options.has('extglob'),
): RegExp => patternToRegExp(pattern, { hasLists, isCaseless: options.has('nocasematch') });

function sourceOf(pattern: string, patternOptions: PatternOptions, depth = 0): string {
  checkNesting(depth);
  const any = patternOptions.isPath === true ? '[^/]' : '[\\s\\S]';
  let source = '';
  for (let i = 0; i < pattern.length; i++) {
    const c = pattern[i] as string;
    const list = patternOptions.hasLists === true ? listAt(pattern, i) : undefined;
    if (list !== undefined) {
      const group = `(?:${list.choices.map((one) => sourceOf(one, patternOptions, depth + 1)).join('|')})`;
      const rest = sourceOf(pattern.slice(list.end), patternOptions, depth + 1);
      return (
        source + (c === '!' ? `(?!${group}${rest}$)${any}*` : group + c.replace('@', '')) + rest
      );
    }
    if (c === '\\' && i + 1 < pattern.length) {
      i += 1;
      source += escape(pattern[i] as string);
    } else if (c === '*') source += `${any}*`;
    else if (c === '?') source += any;
    else {
      const set =
        c === '['
          ? /^\[[!^]?\]?(?:\[:\w+:\]|\\.|[^\]\\])*\]/.exec(pattern.slice(i))?.[0]
          : undefined;
      const isSet = set !== undefined && set !== '[]';
      source += isSet ? setSource(set) : escape(c);
      if (isSet) i += set.length - 1;
    }
  }
  return source;
}

/** Parses the extglob pattern list at `from`. Returns its alternatives and its end. */
function listAt(pattern: string, from: number): { choices: string[]; end: number } | undefined {
  if (!/^[?*+@!]\($/.test(pattern.slice(from, from + 2))) return undefined;
  const choices: string[] = [];
  for (let [at, start, depth] = [from + 2, from + 2, 0]; at < pattern.length; at += 1) {
    const c = pattern[at];
    if (c === '\\') at += 1;
    if (depth === 0 && (c === '|' || c === ')')) {
      choices.push(pattern.slice(start, at));
      start = at + 1;
      if (c === ')') return { choices, end: start };
    } else depth += Number(c === '(') - Number(c === ')');
  }
  return undefined;
}

/**
 * Converts a bracket expression like `[!a-z[:digit:]]`. An invalid one (`[z-a]`) matches nothing.
 */
function setSource(set: string): string {
  try {
    return new RegExp(posixToRegExpSource(set.replace(/^\[!/, '[^'), true)).source;
  } catch (problem) {
    if (problem instanceof SyntaxError) return '[]';
    throw problem;
  }
}

/** Whether a word would be expanded as a path. */
export const isPattern = (text: string): boolean => /(^|[^\\])([*?[]|[+@!]\()/.test(text);

/** Escapes pattern characters, so that quoted text matches literally. */
export const quotePattern = (text: string): string => text.replaceAll(/[\\*?[\]()|/]/g, '\\$&');

/** Removes the backslashes that `quotePattern` added. */
export const unquotePattern = (text: string): string => text.replaceAll(/\\([\s\S])/g, '$1');

const escape = (text: string) => text.replaceAll(/[.*+?^${}()|[\]\\/]/g, '\\$&');
