/** head and tail, following POSIX, GNU and BusyBox. */
import { maxStoredBytes } from '../../../host/files/large-files.ts';
import { Inbox, type Process, normalizePath, sleep, take } from '../../../host/index.ts';
import { bytesOf, textOf } from '../../../kernel/bytes.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import {
  command,
  failWith,
  forEachLine,
  splitLines,
  readOperand,
  type ParsedArgs,
} from '../../command.ts';
import { endlessDevice } from '../../streams/devices.ts';
import { appendLarge } from '../../../host/files/large-writes.ts';
import { chargeLongLine, exhaustMemory } from '../../limits/long-lines.ts';
import { startedWith } from '../../../lib/corrections.ts';
import { parseCount, UsageError } from '../../numbers.ts';
import { gnuOrBusybox } from '../gnu.ts';

/** The maximum number of bytes read from an endless device. */
const maxBytes = 128 * 1024 * 1024;
/** A first line of this length counts as endless, if its writer is still running. */
const endlessLineBytes = 1024 * 1024;

/** The requested number of lines (`-n`) or bytes (`-c`), and its sign. */
interface Amount {
  readonly unit: 'lines' | 'bytes';
  readonly sign: string;
  readonly count: number;
}

function amountOf(process: Process, words: ParsedArgs): Amount {
  const bytes = words.value('c');
  const unit = bytes === undefined ? 'lines' : 'bytes';
  const [, sign = '', digits = ''] = /^([-+]?)(.*)$/s.exec(bytes ?? words.value('n') ?? '10') ?? [];
  return { unit, sign, count: parseCount(process, digits, `invalid number of ${unit}`) };
}

/** Returns a function that prints `==> name <==` before each of several files. */
function headerPrinter(words: ParsedArgs): (process: Process, path: string, at: number) => void {
  const isTitled = (words.operands.length > 1 || words.has('v')) && !words.has('q');
  return (process, path, at) => {
    const name = path === '-' ? 'standard input' : path;
    if (isTitled) process.print(`${at > 0 ? '\n' : ''}==> ${name} <==\n`);
  };
}

const options = { simulated: 'c,bytes= n,lines= q,quiet,silent v,verbose', number: 'n' };

export const head = command('head', options, function* (process, words) {
  const { unit, sign, count } = amountOf(process, words);
  const title = headerPrinter(words);
  let status = 0;
  for (const [at, path] of (words.operands.length === 0 ? ['-'] : words.operands).entries()) {
    if (unit === 'lines' && sign !== '-') {
      let printed = 0;
      title(process, path, at);
      if (count === 0) continue;
      const problem = yield* forEachLine(process, path === '-' ? [] : [path], (line) => {
        process.print(`${line}\n`);
        printed += 1;
        return printed < count;
      });
      status ||= problem;
      continue;
    }
    const { file } = process.stdout;
    if (
      file !== undefined &&
      count > maxStoredBytes &&
      endlessDevice(process, path) !== undefined
    ) {
      if ((yield* appendLarge(process, file, count)) < count)
        status = failWith(process, "error writing 'standard output': No space left on device");
      continue;
    }
    const text = yield* readPrefix(process, path, sign === '-' ? Infinity : count);
    if (text === undefined) status = 1;
    else {
      title(process, path, at);
      const lines = unit === 'lines' ? splitLines(text).slice(0, -count || undefined) : [];
      if (unit === 'lines') process.print(lines.map((line) => `${line}\n`).join(''));
      else
        process.print(textOf(bytesOf(text).slice(0, sign === '-' ? -count || undefined : count)));
    }
  }
  return status;
});

/** Reads a file. An endless device or standard input is read only up to `bytes`. */
function* readPrefix(process: Process, path: string, bytes: number): Coroutine<string | undefined> {
  const endless = endlessDevice(process, path);
  let isLarge =
    bytes > maxStoredBytes &&
    Number.isFinite(bytes) &&
    startedWith(process.machine, 'resourceModel');
  if (endless !== undefined) {
    if (isLarge && process.stdout.isNull) return '';
    if (isLarge) yield* checkLargeOutput(process, endless(4_096), bytes);
    if (bytes > maxBytes) return yield* exhaustMemory(process);
    return endless(bytes);
  }
  if (path !== '-') return yield* readOperand(process, path);
  let text = '';
  while (text.length < bytes) {
    const chunk = yield* take(process.stdin);
    if (chunk === undefined || chunk === '') break;
    text += chunk;
    if (isLarge && text.length > endlessLineBytes && !process.stdin.isClosed) {
      isLarge = false;
      if (!text.includes('\n')) yield* checkLargeOutput(process, text, bytes);
    }
  }
  return text;
}

/** Counts large output without a newline as its reader's memory. Throws if it is too large to write. */
function* checkLargeOutput(process: Process, start: string, bytes: number): Coroutine {
  if (!start.includes('\n')) yield* chargeLongLine(process, bytes);
  if (bytes > maxBytes)
    throw new UsageError(
      'more than 128 MiB in a pipe is not simulated in Kubarium. To fill memory, use stress --vm 1 --vm-bytes SIZE',
    );
}

export const tail = command(
  'tail',
  {
    ...options,
    simulated: `${options.simulated} f follow=? F,retry`,
    noEffect: 's,sleep-interval=',
  },
  function* (process, words) {
    const { unit, sign, count } = amountOf(process, words);
    if (['f', 'follow', 'F'].some(words.has) && words.operands.length > 0)
      return yield* follow(process, words);
    const title = headerPrinter(words);
    let status = 0;
    for (const [at, each] of (words.operands.length === 0 ? ['-'] : words.operands).entries()) {
      if (endlessDevice(process, each) !== undefined) yield* exhaustMemory(process);
      const text = yield* readOperand(process, each);
      if (text === undefined) {
        status = 1;
        continue;
      }
      title(process, each, at);
      const part = <T extends { slice(from: number): T }>(all: T, length: number) =>
        all.slice(sign === '+' ? Math.max(0, count - 1) : Math.max(0, length - count));
      if (unit === 'bytes') {
        const bytes = bytesOf(text);
        process.print(textOf(part(bytes, bytes.length)));
      } else {
        const lines = splitLines(text);
        const kept = part(lines, lines.length);
        // The last line may have no newline.
        const end = text.endsWith('\n') || kept.length === 0 ? '' : '\n';
        process.print(
          `${kept.map((line) => `${line}\n`).join('')}`.slice(0, -end.length || undefined),
        );
      }
    }
    return status;
  },
);

/**
 * `tail -f`, and `-F`, which waits for the file to appear and restarts if it is replaced. Polls
 * once a second, as BusyBox does.
 */
function* follow(process: Process, words: ParsedArgs): Coroutine<number> {
  const { unit, sign, count } = amountOf(process, words);
  const read = (path: string) =>
    path === '/dev/null' ? '' : process.files.read(normalizePath(path, process.cwd));
  const title = headerPrinter(words);
  const seen = new Map<string, string | undefined>();
  let lastPath: string | undefined;
  const show = (path: string, text: string) => {
    if (path !== lastPath) title(process, path, Number(lastPath !== undefined));
    lastPath = path;
    if (text !== '') process.print(text);
  };
  for (const path of words.operands) {
    const text = read(path);
    if (text !== undefined || words.has('F')) seen.set(path, text);
    if (text === undefined) {
      const what = gnuOrBusybox(
        process,
        `cannot open '${path}' for reading`,
        `can't open '${path}'`,
      );
      failWith(process, `${what}: No such file or directory`);
      continue;
    }
    const pieces = unit === 'bytes' ? [...text] : splitLines(text).map((line) => `${line}\n`);
    show(
      path,
      pieces.slice(Math.max(0, sign === '+' ? count - 1 : pieces.length - count)).join(''),
    );
  }
  if (seen.size === 0)
    return failWith(process, gnuOrBusybox(process, 'no files remaining', 'no files'));
  // Containers use this to wait forever. The device never changes, so there is nothing to poll.
  if (seen.size === 1 && seen.has('/dev/null')) yield* take(new Inbox());
  for (;;) {
    yield* sleep(1000);
    for (const [path, before] of seen) {
      const now = read(path);
      if (now === undefined || now === before) continue;
      if (before === undefined)
        process.printError(`tail: ${path} has appeared; following end of new file\n`);
      show(path, before !== undefined && now.startsWith(before) ? now.slice(before.length) : now);
      seen.set(path, now);
    }
  }
}
