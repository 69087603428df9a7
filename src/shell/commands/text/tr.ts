/** tr. Follows POSIX.1-2017, tr. */
import { take } from '../../../host/index.ts';
import { command, failWith } from '../../command.ts';
import { countSteps, throttle } from '../../limits/step-limits.ts';
import { UsageError } from '../../numbers.ts';
import { quoteForError } from '../gnu.ts';

const range = (from: number, to: number): string =>
  Array.from({ length: Math.max(0, to - from + 1) }, (_, i) => String.fromCharCode(from + i)).join(
    '',
  );

const upper = range(65, 90);
const lower = range(97, 122);
const digit = range(48, 57);
const punctuation = range(33, 47) + range(58, 64) + range(91, 96) + range(123, 126);

const classes: Readonly<Record<string, string>> = {
  upper,
  lower,
  digit,
  alpha: upper + lower,
  alnum: digit + upper + lower,
  blank: '\t ',
  space: '\t\n\v\f\r ',
  punct: punctuation,
  cntrl: range(0, 31) + '\x7f',
  print: range(32, 126),
  graph: range(33, 126),
  xdigit: `${digit}ABCDEFabcdef`,
};

const escapes: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
};

/**
 * Expands a set into its characters, in order.
 * @param size the length that `[x*]` pads the set to.
 */
function expandSet(set: string, size = 0): readonly string[] {
  const letters: string[] = [];
  const piece =
    /\[:(\w+):\]|\[=(.)=\]|\[(\\[0-7]{1,3}|\\?[\s\S])\*(\d*)\]|(\\[0-7]{1,3}|\\?[\s\S])(?:-(\\[0-7]{1,3}|\\?[\s\S]))?/gu;
  for (const [all, named, same, repeated, times, from = '', to] of set.matchAll(piece)) {
    if (named !== undefined) {
      const known = classes[named];
      if (known === undefined) throw new UsageError(`invalid character class '${named}'`);
      letters.push(...known);
    } else if (same !== undefined) letters.push(same);
    else if (repeated !== undefined) {
      const count = times === '' ? size - letters.length : Number(times);
      for (let i = 0; i < Math.min(count, 70_000); i++) letters.push(plain(repeated));
    } else if (to === undefined) letters.push(plain(from));
    else {
      const [first, last] = [plain(from), plain(to)].map((one) => one.codePointAt(0) ?? 0);
      if ((last ?? 0) < (first ?? 0))
        throw new UsageError(`range-endpoints of '${all}' are in reverse collating sequence order`);
      letters.push(...range(first ?? 0, last ?? 0));
    }
  }
  return letters;
}

function plain(letter: string): string {
  if (!letter.startsWith('\\') || letter.length === 1) return letter;
  const rest = letter.slice(1);
  return /^[0-7]/.test(rest)
    ? String.fromCharCode(Number.parseInt(rest, 8))
    : (escapes[rest] ?? rest);
}

const partLength = 1_000_000;

export const tr = command(
  'tr',
  { simulated: 'c,C,complement d,delete s,squeeze-repeats', stopsAtOperand: true },
  function* (process, { operands, has }) {
    const [first, second] = operands;
    if (first === undefined) return failWith(process, 'missing operand');
    const deletes = has('d');
    const squeezes = has('s');
    if (second === undefined && !deletes && !squeezes)
      return failWith(process, `missing operand after ${quoteForError(process, first)}`);
    const from = expandSet(first);
    const to = second === undefined ? [] : expandSet(second, from.length);
    if (second === '' && !deletes)
      return failWith(process, 'when not truncating set1, string2 must be non-empty');
    const isOther = has('c');
    const place = new Map(from.map((letter, at) => [letter, at] as const).toReversed());
    const squeezed = new Set(second === undefined ? from : to);
    const translates = !deletes && second !== undefined;
    let last = '';
    let pending = '';
    for (;;) {
      pending ||= (yield* take(process.stdin)) ?? '';
      if (pending === '') return 0;
      // A large file arrives at once. Take it in parts, and keep surrogate pairs whole.
      const length = /[\ud800-\udbff]/.test(pending[partLength - 1] ?? '')
        ? partLength + 1
        : partLength;
      const chunk = pending.slice(0, length);
      pending = pending.slice(length);
      if (countSteps(process, chunk.length / 1000)) yield* throttle(process);
      let text = '';
      for (const letter of chunk) {
        const at = place.get(letter);
        const isNamed = (at !== undefined) !== isOther;
        if (deletes && isNamed) continue;
        const next =
          translates && isNamed
            ? // With a complement, all characters not in the first set map to the last of the second.
              ((isOther ? to.at(-1) : to[Math.min(at ?? 0, to.length - 1)]) ?? letter)
            : letter;
        if (squeezes && next === last) {
          const isSqueezed = second === undefined ? isNamed : squeezed.has(next);
          if (isSqueezed) continue;
        }
        text += next;
        last = next;
      }
      process.print(text);
    }
  },
);
