/** Parses the values of directives: src/core/ngx_parse.c. */
import { linearRegExp } from '../../kernel/regexp/linear.ts';
import { memoize } from '../../lib/memoize.ts';

/** Parses a size such as `10m` into bytes. Returns undefined if it is invalid. */
export const parseSize = memoize((text): number | undefined => {
  const [, count, unit = ''] = /^(\d+)([kmg]?)$/.exec(text.toLowerCase()) ?? [];
  return count === undefined
    ? undefined
    : Number(count) * 1024 ** ['', 'k', 'm', 'g'].indexOf(unit);
}, 100);

const unitSeconds = {
  ms: 0.001,
  s: 1,
  m: 60,
  h: 3600,
  d: 86_400,
  w: 604_800,
  M: 2_592_000,
  y: 31_536_000,
};

/** Parses a time such as `30` or `1h30m` into milliseconds. Returns undefined if it is invalid. */
export const parseTime = memoize((text): number | undefined => {
  const parts = [...text.matchAll(/(\d+)(ms|[smhdwMy])? ?/gy)];
  if (text === '' || parts.map(([whole]) => whole).join('') !== text) return undefined;
  return parts.reduce(
    (sum, [, count, unit = 's']) => sum + Number(count) * 1000 * unitSeconds[unit as 's'],
    0,
  );
}, 100);

/** Compiles a PCRE pattern. Throws a SyntaxError if it is invalid. */
export const compilePattern = (text: string, ignoresCase = false): RegExp =>
  linearRegExp(
    text.replaceAll('(?i)', '').replaceAll('(?P<', '(?<'),
    ignoresCase || text.includes('(?i)') ? 'i' : '',
  );

/** Returns the value of a parameter such as `burst=5`. */
export const parameterOf = (args: readonly string[], name: string): string | undefined =>
  args.find((word) => word.startsWith(`${name}=`))?.slice(name.length + 1);
