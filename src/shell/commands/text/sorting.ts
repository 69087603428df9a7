/** sort, uniq, comm, join and shuf. */
import { type Process, normalizePath } from '../../../host/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { command, failWith, splitLines, readInput, readOperand } from '../../command.ts';
import { UsageError, invalidNumberError, parseCount, parseSize } from '../../numbers.ts';
import { errnoMessage } from '../../streams/streams.ts';
import { isGnu, quoteForError } from '../gnu.ts';

/**
 * Reads all lines of the operands or of standard input. Returns undefined if a file is unreadable.
 */
function* allLines(process: Process, paths: readonly string[]): Coroutine<string[] | undefined> {
  if (paths.length === 0) return splitLines(yield* readInput(process));
  const lines: string[] = [];
  for (const path of paths) {
    const text = yield* readOperand(process, path);
    if (text === undefined) return undefined;
    for (const line of splitLines(text)) lines.push(line);
  }
  return lines;
}

const print = (process: Process, lines: readonly string[]) =>
  process.print(lines.map((line) => `${line}\n`).join(''));

/** A sort key (`-k`): its start, its end and its ordering options. */
interface Key {
  readonly from: readonly [field: number, letter: number];
  readonly to: readonly [field: number, letter: number] | undefined;
  readonly how: string;
}

function keyOf(process: Process, text: string): Key {
  const parts = /^(\d+)(?:\.(\d+))?([a-zA-Z]*)(?:,(\d+)(?:\.(\d+))?([a-zA-Z]*))?$/.exec(text);
  if (parts === null || Number(parts[1]) === 0) {
    throw new UsageError(
      isGnu(process)
        ? `${parts === null ? 'invalid number at field start' : 'field number is zero'}: invalid count at start of ${quoteForError(process, text)}`
        : `bad field specification`,
      2,
    );
  }
  const [, field, letter = '1', how = '', last, end = '0', more = ''] = parts;
  return {
    from: [Number(field) - 1, Math.max(1, Number(letter)) - 1],
    to: last === undefined ? undefined : [Number(last) - 1, Number(end)],
    how: how + more,
  };
}

/**
 * Returns the start and end of each field. Without a separator, leading blanks belong to the field.
 */
function fieldsOf(
  line: string,
  separator: string | undefined,
): readonly (readonly [number, number])[] {
  const fields: (readonly [number, number])[] = [];
  if (separator === undefined) {
    for (const found of line.matchAll(/[ \t]*[^ \t]+/g))
      fields.push([found.index, found.index + found[0].length]);
    return fields;
  }
  let from = 0;
  for (let at = line.indexOf(separator); at >= 0; at = line.indexOf(separator, from)) {
    fields.push([from, at]);
    from = at + 1;
  }
  fields.push([from, line.length]);
  return fields;
}

function extractKey(line: string, { from, to, how }: Key, separator: string | undefined): string {
  const fields = fieldsOf(line, separator);
  const skips = how.includes('b') || separator === undefined;
  const start = (at: number) => {
    const [first = line.length] = fields[at] ?? [];
    return skips && how.includes('b')
      ? first + (/^[ \t]*/.exec(line.slice(first))?.[0].length ?? 0)
      : first;
  };
  const begin = start(from[0]) + from[1];
  if (to === undefined) return line.slice(begin);
  const [, last = line.length] = fields[to[0]] ?? [];
  return line.slice(begin, to[1] === 0 ? last : start(to[0]) + to[1]);
}

const sizes = 'KMGTPE';
const months = ['JAN', 'FEB', 'MAR', 'APR', 'MAY', 'JUN', 'JUL', 'AUG', 'SEP', 'OCT', 'NOV', 'DEC'];

/** Returns the value by which a key is compared. */
function rankOf(text: string, how: string): string | number {
  if (how.includes('h')) {
    const [, number = '0', unit = ''] = /^\s*(-?[\d.]+)([KMGTPE]?)/i.exec(text) ?? [];
    return Number(number) * 1024 ** (sizes.indexOf(unit.toUpperCase() || '-') + 1) || 0;
  }
  if (/[ng]/.test(how)) return Number.parseFloat(text) || 0;
  if (how.includes('M')) return months.indexOf(text.trim().slice(0, 3).toUpperCase());
  const trimmed = how.includes('b') ? text.trimStart() : text;
  const folded = how.includes('f') ? trimmed.toUpperCase() : trimmed;
  return how.includes('d') ? folded.replaceAll(/[^\w\s]/g, '') : folded;
}

/** `v1.10` comes after `v1.9`. */
function versionOrder(a: string, b: string): number {
  const parts = (text: string): readonly string[] => text.match(/\d+|\D+/g) ?? [];
  const [left, right] = [parts(a), parts(b)];
  for (let i = 0; i < Math.min(left.length, right.length); i++) {
    const [x = '', y = ''] = [left[i], right[i]];
    const isNumber = /^\d/.test(x) && /^\d/.test(y);
    const order = isNumber ? Number(x) - Number(y) : x < y ? -1 : x > y ? 1 : 0;
    if (order !== 0) return order;
  }
  return left.length - right.length;
}

const sortOptions = {
  simulated: `b,ignore-leading-blanks c,check d,dictionary-order f,ignore-case
    g,general-numeric-sort h,human-numeric-sort k,key= M,month-sort n,numeric-sort
    o,output= r,reverse s,stable t,field-separator= u,unique V,version-sort`,
  noEffect: 'm,merge S,buffer-size= T,temporary-directory=',
};

export const sort = command('sort', sortOptions, function* (process, words) {
  const separator = words.value('t')?.replace('\\t', '\t');
  const whole = [...'nhVgMfdbr'].filter(words.has).join('');
  const keys = words.values('k').map((text) => keyOf(process, text));
  const lines = yield* allLines(process, words.operands);
  if (lines === undefined) return 2;
  const hows = keys.length === 0 ? [whole] : keys.map(({ how }) => how || whole);
  const rows = lines.map((line) => ({
    line,
    ranks: hows.map((how, i) => {
      const key = keys[i];
      return rankOf(key === undefined ? line : extractKey(line, key, separator), how);
    }),
  }));
  type Row = (typeof rows)[number];
  const byKeys = (a: Row, b: Row) => {
    for (let i = 0; i < hows.length; i++) {
      const [x = '', y = ''] = [a.ranks[i], b.ranks[i]];
      const how = hows[i] ?? '';
      const order = how.includes('V')
        ? versionOrder(String(x), String(y))
        : x < y
          ? -1
          : Number(x > y);
      if (order !== 0) return how.includes('r') ? -order : order;
    }
    return 0;
  };
  // If all keys are equal, compare the whole lines.
  const last = (a: Row, b: Row) =>
    words.has('s') || words.has('u')
      ? 0
      : (a.line < b.line ? -1 : Number(a.line > b.line)) * (words.has('r') ? -1 : 1);
  const compare = (a: Row, b: Row) => byKeys(a, b) || last(a, b);
  if (words.has('c')) {
    const at = rows.findIndex((row, i) => i > 0 && compare(rows[i - 1] as Row, row) > 0);
    return at < 0
      ? 0
      : failWith(process, `${words.operands[0] ?? '-'}:${at + 1}: disorder: ${lines[at]}`);
  }
  rows.sort(compare);
  const kept = words.has('u')
    ? rows.filter((row, i) => i === 0 || byKeys(rows[i - 1] as Row, row) !== 0)
    : rows;
  const sorted = kept.map(({ line }) => line);
  const to = words.value('o');
  if (to === undefined) print(process, sorted);
  else
    process.files.write(normalizePath(to, process.cwd), sorted.map((line) => `${line}\n`).join(''));
  return 0;
});

const uniqOptions = {
  simulated: `c,count d,repeated f,skip-fields= i,ignore-case s,skip-chars= u,unique
    w,check-chars=`,
};

export const uniq = command('uniq', uniqOptions, function* (process, words) {
  const { operands, has } = words;
  const number = (letter: string, what: string) => {
    const text = words.value(letter);
    return text === undefined ? undefined : parseCount(process, text, `invalid number of ${what}`);
  };
  const fields = number('f', 'fields to skip') ?? 0;
  const letters = number('s', 'bytes to skip') ?? 0;
  const width = number('w', 'bytes to compare') ?? Infinity;
  const skipped = new RegExp(`^(?:[ \\t]*[^ \\t]+){0,${Math.min(fields, 1000)}}`);
  const keyed = (line: string) => {
    const rest = (fields === 0 ? line : line.replace(skipped, '')).slice(letters, letters + width);
    return has('i') ? rest.toLowerCase() : rest;
  };
  const lines = yield* allLines(process, operands.slice(0, 1));
  if (lines === undefined) return 1;
  const counted: { line: string; key: string; count: number }[] = [];
  for (const line of lines) {
    const last = counted.at(-1);
    const key = keyed(line);
    if (last?.key === key) last.count += 1;
    else counted.push({ line, key, count: 1 });
  }
  const kept = counted.filter(
    ({ count }) => (!has('d') || count > 1) && (!has('u') || count === 1),
  );
  const shown = kept.map(({ line, count }) =>
    has('c') ? `${String(count).padStart(7)} ${line}` : line,
  );
  const to = operands[1];
  if (to === undefined) print(process, shown);
  else
    process.files.write(normalizePath(to, process.cwd), shown.map((line) => `${line}\n`).join(''));
  return 0;
});

/** Prints three columns: lines only in the first sorted file, only in the second, and in both. */
export const comm = command('comm', { simulated: '1 2 3' }, function* (process, { operands, has }) {
  const [first, second] = operands;
  if (first === undefined || second === undefined) return failWith(process, 'missing operand');
  const left = yield* allLines(process, [first]);
  const right = yield* allLines(process, [second]);
  if (left === undefined || right === undefined) return 1;
  const out: string[] = [];
  const put = (column: number, line: string) => {
    if (has(String(column))) return;
    const before = [1, 2, 3].filter((other) => other < column && !has(String(other)));
    out.push('\t'.repeat(before.length) + line);
  };
  for (let i = 0, j = 0; i < left.length || j < right.length;) {
    const [a, b] = [left[i], right[j]];
    if (a !== undefined && a === b) {
      put(3, a);
      i += 1;
      j += 1;
    } else if (b === undefined || (a !== undefined && a < b)) {
      put(1, a ?? '');
      i += 1;
    } else {
      put(2, b);
      j += 1;
    }
  }
  print(process, out);
  return 0;
});

/**
 * Joins the lines of two files on a common field.
 *
 * Simplified (Text tools): `join` has no `-o` or `-a`.
 */
export const join = command('join', { simulated: '1= 2= j= t=' }, function* (process, words) {
  const [first, second] = words.operands;
  if (first === undefined || second === undefined) return failWith(process, 'missing operand');
  const left = yield* allLines(process, [first]);
  const right = yield* allLines(process, [second]);
  if (left === undefined || right === undefined) return 1;
  const separator = words.value('t');
  const split = (line: string) =>
    separator === undefined ? line.trim().split(/[ \t]+/) : line.split(separator);
  const field = (letter: string) =>
    parseCount(process, words.value(letter) ?? words.value('j') ?? '1', 'invalid field number', {
      least: 1,
    }) - 1;
  const [one, two] = [field('1'), field('2')];
  const others = new Map<string, string[][]>();
  for (const cells of right.map(split)) {
    const key = cells[two] ?? '';
    others.set(key, [...(others.get(key) ?? []), cells]);
  }
  const without = (cells: readonly string[], at: number) => cells.filter((_, i) => i !== at);
  print(
    process,
    left.map(split).flatMap((cells) => {
      const key = cells[one] ?? '';
      return (others.get(key) ?? []).map((other) =>
        [key, ...without(cells, one), ...without(other, two)].join(separator ?? ' '),
      );
    }),
  );
  return 0;
});

/** The largest range that is shuffled in memory. */
const maxRange = 1_000_000;

export const shuf = command(
  'shuf',
  { simulated: 'e,echo i,input-range= n,head-count= o,output=' },
  function* (process, words) {
    const range = words.value('i');
    let lines: readonly string[] | undefined;
    if (range !== undefined) {
      const [, from, to] = /^(\d+)-(\d+)$/.exec(range) ?? [];
      const [low, high] = [parseSize(from ?? ''), parseSize(to ?? '')];
      if (low === undefined || high === undefined || high < low)
        throw invalidNumberError(process, range, 'invalid input range');
      if (high - low >= maxRange) {
        // The range is too large to list, so draw each number independently.
        const count = parseCount(
          process,
          words.value('n') ?? String(maxRange),
          'invalid line count',
        );
        const { random } = process;
        print(
          process,
          Array.from({ length: Math.min(count, maxRange) }, () =>
            String(low + random.below(high - low + 1)),
          ),
        );
        return 0;
      }
      lines = Array.from({ length: high - low + 1 }, (_, i) => String(low + i));
    } else lines = words.has('e') ? words.operands : yield* allLines(process, words.operands);
    if (lines === undefined) return 1;
    const count = parseCount(
      process,
      words.value('n') ?? String(lines.length),
      'invalid line count',
    );
    const rest = [...lines];
    const { random } = process;
    for (let i = 0; i < Math.min(count, rest.length); i++) {
      const at = i + random.below(rest.length - i);
      [rest[i], rest[at]] = [rest[at] as string, rest[i] as string];
    }
    const drawn = rest.slice(0, count);
    const to = words.value('o');
    if (to === undefined) print(process, drawn);
    else {
      const error = process.files.write(
        normalizePath(to, process.cwd),
        drawn.map((line) => `${line}\n`).join(''),
      );
      if (error !== undefined) return failWith(process, `${to}: ${errnoMessage(error)}`);
    }
    return 0;
  },
);
