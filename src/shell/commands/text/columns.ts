/** cut, paste, expand, fold and wc. */
import { fileSize } from '../../../host/files/large-files.ts';
import type { Process } from '../../../host/index.ts';
import { bytesOf, textOf } from '../../../kernel/bytes.ts';
import { command, failWith, forEachLine, splitLines, readOperand } from '../../command.ts';
import { UsageError, parseCount } from '../../numbers.ts';
import { isGnu, quoteForError } from '../gnu.ts';

/** Parses a list like `1,3-5,7-` into zero-based spans. Throws a UsageError if it is invalid. */
function spansOf(
  process: Process,
  list: string,
  isFields: boolean,
): readonly (readonly [number, number])[] {
  return list.split(/[, ]/).map((range) => {
    const [, from = '', dash, to = ''] = /^(\d*)(-)?(\d*)$/.exec(range) ?? [];
    const [first, last] = [
      Number(from || 1),
      dash === undefined ? Number(from || 1) : Number(to || Infinity),
    ];
    const kind = isFields ? 'fields' : 'byte/character positions';
    const problem =
      from === '' && to === ''
        ? `invalid ${isFields ? 'field' : 'byte or character'} value ${quoteForError(process, range)}`
        : first === 0
          ? `${kind} are numbered from 1`
          : last < first
            ? 'invalid decreasing range'
            : undefined;
    if (problem !== undefined)
      throw new UsageError(isGnu(process) ? problem : `invalid range '${range}'`);
    return [first - 1, last];
  });
}

const cutOptions = {
  simulated: `b,bytes= c,characters= complement d,delimiter= f,fields= output-delimiter=
    s,only-delimited`,
  noEffect: 'n',
};

export const cut = command('cut', cutOptions, function* (process, words) {
  const fields = words.value('f');
  const list = fields ?? words.value('c') ?? words.value('b');
  if (list === undefined)
    return failWith(process, 'you must specify a list of bytes, characters, or fields');
  const spans = spansOf(process, list, fields !== undefined);
  const isWanted = (at: number) =>
    spans.some(([from, to]) => at >= from && at < to) !== words.has('complement');
  const separator = fields === undefined ? '' : (words.value('d') ?? '\t');
  if (fields !== undefined && separator.length !== 1)
    return failWith(process, 'the delimiter must be a single character');
  const between = words.value('output-delimiter') ?? separator;
  return yield* forEachLine(process, words.operands, (line) => {
    if (separator !== '' && !line.includes(separator)) {
      if (!words.has('s')) process.print(`${line}\n`);
      return;
    }
    if (words.value('b') !== undefined) {
      process.print(`${textOf(bytesOf(line).filter((_, at) => isWanted(at)))}\n`);
      return;
    }
    const parts = separator === '' ? [...line] : line.split(separator);
    process.print(`${parts.filter((_, at) => isWanted(at)).join(between)}\n`);
  });
});

/** Merges the lines of files side by side. With `-s`, joins each file's lines into one. */
export const paste = command(
  'paste',
  { simulated: 'd,delimiters= s,serial' },
  function* (process, words) {
    const given = (words.value('d') ?? '\t').replaceAll('\\t', '\t').replaceAll('\\n', '\n');
    const between = (at: number) => (given === '' ? '' : (given[at % given.length] ?? ''));
    const row = (cells: readonly string[]) =>
      `${cells.map((cell, at) => (at === 0 ? '' : between(at - 1)) + cell).join('')}\n`;
    const paths = words.operands.length === 0 ? ['-'] : words.operands;
    const columns: string[][] = [];
    // `paste - - -` distributes the lines of standard input over the columns.
    const shared = paths.filter((path) => path === '-').length;
    let stdinLines: string[] | undefined;
    let turn = 0;
    for (const path of paths) {
      if (path === '-' && shared > 1) {
        stdinLines ??= splitLines((yield* readOperand(process, '-')) ?? '');
        const mine = turn;
        columns.push(stdinLines.filter((_, at) => at % shared === mine));
        turn += 1;
        continue;
      }
      const text = yield* readOperand(process, path);
      if (text === undefined) return 1;
      columns.push(splitLines(text));
    }
    if (words.has('s')) process.print(columns.map(row).join(''));
    else {
      const length = columns.reduce((most, column) => Math.max(most, column.length), 0);
      const rows = Array.from({ length }, (_, at) =>
        row(columns.map((column) => column[at] ?? '')),
      );
      process.print(rows.join(''));
    }
    return 0;
  },
);

export const expand = command(
  'expand',
  { simulated: 't,tabs=', number: 't' },
  function* (process, words) {
    const width = parseCount(process, words.value('t') ?? '8', 'tab size', { least: 1 });
    if (width > 4_096) throw new UsageError('tab size is too large');
    return yield* forEachLine(process, words.operands, (line) => {
      const filled = line
        .split('\t')
        .reduce((text, cell) => text + ' '.repeat(width - (text.length % width)) + cell);
      process.print(`${filled}\n`);
    });
  },
);

export const fold = command(
  'fold',
  { simulated: 's,spaces w,width=', noEffect: 'b,bytes', number: 'w' },
  function* (process, words) {
    const width = parseCount(process, words.value('w') ?? '80', 'invalid number of columns', {
      least: 1,
    });
    return yield* forEachLine(process, words.operands, (line) => {
      let rest = line;
      while (rest.length > width) {
        const space = words.has('s') ? rest.slice(0, width).lastIndexOf(' ') + 1 : 0;
        const at = space > 0 ? space : width;
        process.print(`${rest.slice(0, at)}\n`);
        rest = rest.slice(at);
      }
      process.print(`${rest}\n`);
    });
  },
);

const counts: readonly (readonly [string, (text: string) => number])[] = [
  ['l', (text) => newlinesIn(text)],
  ['w', (text) => matchesIn(text, /\S+/g)],
  ['m', (text) => text.length - matchesIn(text, /[\u{10000}-\u{10ffff}]/gu)],
  ['c', fileSize],
  ['L', (text) => splitLines(text).reduce((most, line) => Math.max(most, line.length), 0)],
];

/** Counts without a list of the matches, which for a large file would exhaust the memory. */
function matchesIn(text: string, pattern: RegExp): number {
  let count = 0;
  while (pattern.test(text)) count += 1;
  return count;
}

function newlinesIn(text: string): number {
  let count = 0;
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) count += 1;
  return count;
}

export const wc = command(
  'wc',
  { simulated: 'c,bytes l,lines L,max-line-length m,chars w,words' },
  function* (process, { operands, has }) {
    const asked = counts.filter(([letter]) => has(letter));
    const wanted = asked.length > 0 ? asked : counts.filter(([letter]) => 'lwc'.includes(letter));
    const rows: (readonly [readonly number[], string])[] = [];
    let status = 0;
    let bytes = 0;
    for (const path of operands.length === 0 ? ['-'] : operands) {
      const text = yield* readOperand(process, path);
      if (text === undefined) {
        status = 1;
        continue;
      }
      bytes += text.length;
      rows.push([wanted.map(([, count]) => count(text)), operands.length === 0 ? '' : ` ${path}`]);
    }
    if (operands.length > 1)
      rows.push([
        wanted.map((_, at) => rows.reduce((sum, [row]) => sum + (row[at] ?? 0), 0)),
        ' total',
      ]);
    // GNU sizes its columns for the total size of the files. BusyBox uses nine digits.
    const isSingle = wanted.length === 1 && (operands.length <= 1 || !isGnu(process));
    const fit = operands.length === 0 || operands.includes('-') ? 7 : String(bytes).length;
    const width = isSingle ? 0 : isGnu(process) ? fit : 9;
    for (const [row, name] of rows)
      process.print(`${row.map((count) => String(count).padStart(width)).join(' ')}${name}\n`);
    return status;
  },
);
