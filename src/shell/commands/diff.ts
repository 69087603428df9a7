/**
 * `diff` for files and directories, with the output of GNU diffutils 3.8. BusyBox's diff has only
 * the unified format. Its headers show the current time instead of modification times.
 */
import { type Process, normalizePath } from '../../host/index.ts';
import { formatTime } from '../../kernel/calendar.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { command, failWith, readInput, type ParsedArgs } from '../command.ts';
import { editScript, splitForDiff } from '../../lib/diff/edit-script.ts';
import { hunksOf, hunkText } from '../../lib/diff/unified-diff.ts';
import { errnoMessage } from '../streams/streams.ts';
import { formatContext, formatNormal, formatSideBySide } from './diff-formats.ts';
import { isGnu } from './gnu.ts';

const options = {
  simulated: `b,ignore-space-change c context=? C= i,ignore-case N,new-file q,brief r,recursive
    s,report-identical-files suppress-common-lines u unified=? U= w,ignore-all-space
    W,width= y,side-by-side Z,ignore-trailing-space`,
  noEffect: 'a,text d,minimal',
  noted: 'color=? p,show-c-function',
  counts: 'CUW',
};

export const diff = command('diff', options, function* (process, words) {
  const [a, b] = words.operands;
  if (a === undefined || b === undefined) {
    const missing = a === undefined ? 'diff' : a;
    process.printError(`diff: missing operand after '${missing}'\n`);
    process.printError("diff: Try 'diff --help' for more information.\n");
    return 2;
  }
  const typeOf = (path: string) => process.files.stat(normalizePath(path, process.cwd))?.type;
  const [left, right] = [typeOf(a), typeOf(b)];
  if (left === 'directory' && right === 'directory')
    return yield* diffDirectories(process, words, a, b);
  // For a file and a directory, compare with the file of the same name in the directory.
  if (left === 'directory') return yield* diffFiles(process, words, `${a}/${nameOf(b)}`, b);
  if (right === 'directory') return yield* diffFiles(process, words, a, `${b}/${nameOf(a)}`);
  return yield* diffFiles(process, words, a, b);
});

const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

function* diffDirectories(
  process: Process,
  words: ParsedArgs,
  a: string,
  b: string,
): Coroutine<number> {
  const list = (path: string) => process.files.list(normalizePath(path, process.cwd)) ?? [];
  const [left, right] = [list(a), list(b)];
  let status = 0;
  for (const name of [...new Set([...left, ...right])].toSorted()) {
    const [one, other] = [`${a}/${name}`, `${b}/${name}`];
    if (!words.has('N') && (!left.includes(name) || !right.includes(name))) {
      process.print(`Only in ${left.includes(name) ? a : b}: ${name}\n`);
      status = Math.max(status, 1);
      continue;
    }
    const isFolder = [one, other].some(
      (path) => process.files.stat(normalizePath(path, process.cwd))?.type === 'directory',
    );
    if (isFolder && !words.has('r')) {
      process.print(`Common subdirectories: ${one} and ${other}\n`);
      continue;
    }
    const work = isFolder ? diffDirectories : diffInDirectory;
    status = Math.max(status, yield* work(process, words, one, other));
  }
  return status;
}

/** Compares two files in directories. The command line is printed above each pair that differs. */
function* diffInDirectory(
  process: Process,
  words: ParsedArgs,
  a: string,
  b: string,
): Coroutine<number> {
  const typed = process.args.slice(1).filter((word) => word.startsWith('-'));
  return yield* diffFiles(process, words, a, b, `${['diff', ...typed, a, b].join(' ')}\n`);
}

// oxlint-disable-next-line max-params -- two files, the options and a header
function* diffFiles(
  process: Process,
  words: ParsedArgs,
  a: string,
  b: string,
  head = '',
): Coroutine<number> {
  const before = yield* textOf(process, a, words.has('N'));
  const after = yield* textOf(process, b, words.has('N'));
  if (before === undefined || after === undefined) return 2;
  const { has, value } = words;
  const edits = editScript(splitForDiff(before), splitForDiff(after), (line) =>
    comparisonKey(line, words),
  );
  const isSame = edits.every(({ sign }) => sign === ' ');
  const hunks = () =>
    hunksOf(edits, Number(value('U') ?? value('C') ?? (value('unified') || value('context') || 3)));
  if (has('y'))
    process.print(
      formatSideBySide(edits, Number(value('W') ?? 130), !has('suppress-common-lines')),
    );
  else if (isSame) {
    if (has('s')) process.print(`Files ${a} and ${b} are identical\n`);
  } else if (has('q')) process.print(`Files ${a} and ${b} differ\n`);
  else if (has('c') || has('C') || has('context')) {
    process.print(`${head}*** ${a}${headerTime(process)}\n--- ${b}${headerTime(process)}\n`);
    process.print(hunks().map(formatContext).join(''));
  } else if (has('u') || has('U') || has('unified') || isBusybox(process)) {
    process.print(`${head}--- ${a}${headerTime(process)}\n+++ ${b}${headerTime(process)}\n`);
    process.print(hunks().map(hunkText).join(''));
  } else process.print(head + formatNormal(edits));
  return isSame ? 0 : 1;
}

/** Normalizes a line according to the options that ignore case and white space. */
function comparisonKey(line: string, { has }: ParsedArgs): string {
  const text = has('i') ? line.toLowerCase() : line;
  if (has('w')) return text.replaceAll(/\s/g, '');
  if (has('b')) return text.trimEnd().replaceAll(/\s+/g, ' ');
  return has('Z') ? text.trimEnd() : text;
}

function* textOf(
  process: Process,
  path: string,
  mayBeMissing: boolean,
): Coroutine<string | undefined> {
  if (path === '-') return yield* readInput(process);
  const entry = process.files.open(normalizePath(path, process.cwd));
  if (entry?.type === 'file') return entry.text;
  if (mayBeMissing) return '';
  failWith(process, `${path}: ${errnoMessage('ENOENT')}`);
  return undefined;
}

const isBusybox = (process: Process): boolean => process.container !== undefined && !isGnu(process);

function headerTime(process: Process): string {
  if (isBusybox(process)) return '';
  return `\t${formatTime(process.site.clock).replace('T', ' ').slice(0, 19)}.000000000 +0000`;
}
