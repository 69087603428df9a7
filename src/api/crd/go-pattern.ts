/**
 * Translates Go's regular expressions (RE2 syntax) to JavaScript's.
 *
 * Simplified (Custom resources): A `pattern` may use the regular expression syntax that Go and
 * JavaScript share, plus leading flags, `(?i)` anywhere, `\A`, `\z`, `\Q…\E` and POSIX classes.
 */
import { linearRegExp } from '../../kernel/regexp/linear.ts';

const posix: Readonly<Record<string, string>> = {
  alnum: '0-9A-Za-z',
  alpha: 'A-Za-z',
  ascii: '\\x00-\\x7F',
  blank: '\\t ',
  cntrl: '\\x00-\\x1F\\x7F',
  digit: '0-9',
  graph: '!-~',
  lower: 'a-z',
  print: ' -~',
  punct: '!-\\/:-@\\[-`{-~',
  space: '\\t\\n\\v\\f\\r ',
  upper: 'A-Z',
  word: '0-9A-Za-z_',
  xdigit: '0-9A-Fa-f',
};

const cache = new Map<string, RegExp | undefined>();
const cacheMax = 500;

/** Compiles a Go pattern, with a cache. Returns undefined if it is invalid. */
export function goPattern(text: string): RegExp | undefined {
  if (cache.has(text)) return cache.get(text);
  if (cache.size >= cacheMax) cache.clear();
  const pattern = read(text);
  cache.set(text, pattern);
  return pattern;
}

function read(text: string): RegExp | undefined {
  const head = /^\^?\(\?([imsU]+)\)/.exec(text);
  const flags = [...(head?.[1] ?? '')].filter((flag) => flag !== 'U').join('');
  const body = text
    .replace(/^(\^?)\(\?[imsU]+\)/, '$1')
    .replace(/\\Q(.*?)\\E/gs, (_, literal: string) => literal.replace(/[^\w\s]/g, '\\$&'))
    .replace(/\[:(\w+):\]/g, (whole, name: string) => posix[name] ?? whole)
    .replace(/\(\?P</g, '(?<')
    .replace(/\\A/g, '(?<![\\s\\S])')
    .replace(/\\z/g, '(?![\\s\\S])');
  // Go has no lookaround and no backreferences.
  if (/\(\?<?[=!]/.test(text) || /(?:^|[^\\])(?:\\\\)*\\[1-9]/.test(text)) return undefined;
  try {
    return linearRegExp(expandCaseFlags(body), /\\[pP]/.test(body) ? `${flags}u` : flags);
  } catch {
    return undefined;
  }
}

/** Replaces `(?i)` and `(?i:…)` inside a pattern by classes that match both cases. */
function expandCaseFlags(pattern: string): string {
  if (!/\(\?-?i[:)]/.test(pattern)) return pattern;
  /** Whether case is ignored, for each open group. */
  const groups = [false];
  const token = /\(\?-?i[:)]|\(\?<\w+>|\\[pPx]\{\w+\}|\\x..|\\[pP].|\\.|\[(?:\\.|[^\]])*\]|./gs;
  return pattern.replaceAll(token, (text) => {
    const [, minus, end] = /^\(\?(-?)i([:)])$/.exec(text) ?? [];
    if (end === ')' || text === ')') groups.pop();
    if (text.startsWith('('))
      groups.push(end === undefined ? groups.at(-1) === true : minus === '');
    if (end !== undefined) return end === ':' ? '(?:' : '';
    if (groups.at(-1) !== true) return text;
    if (/^[a-z]$/i.test(text)) return `[${withOtherCase(text)}]`;
    return text.startsWith('[')
      ? text.replaceAll(/\\x..|\\.|[a-z](?:-[a-z])?/gi, withOtherCase)
      : text;
  });
}

const withOtherCase = (letters: string): string =>
  letters.startsWith('\\') ? letters : letters.toLowerCase() + letters.toUpperCase();
