/**
 * Translates Go's regular expressions (RE2 syntax) to JavaScript's.
 *
 * Simplified (Custom resources): A `pattern` may use the regular expression syntax that Go and
 * JavaScript share, plus leading flags, `\A`, `\z`, `\Q…\E` and POSIX classes.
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
  const head = /^\(\?([imsU]+)\)/.exec(text);
  const flags = [...(head?.[1] ?? '')].filter((flag) => flag !== 'U').join('');
  const body = text
    .slice(head?.[0].length ?? 0)
    .replace(/\\Q(.*?)\\E/gs, (_, literal: string) => literal.replace(/[^\w\s]/g, '\\$&'))
    .replace(/\[:(\w+):\]/g, (whole, name: string) => posix[name] ?? whole)
    .replace(/\(\?P</g, '(?<')
    .replace(/\\A/g, '(?<![\\s\\S])')
    .replace(/\\z/g, '(?![\\s\\S])');
  // Go has no lookaround and no backreferences.
  if (/\(\?<?[=!]/.test(text) || /(?:^|[^\\])(?:\\\\)*\\[1-9]/.test(text)) return undefined;
  try {
    return linearRegExp(body, /\\[pP]/.test(body) ? `${flags}u` : flags);
  } catch {
    return undefined;
  }
}
