/**
 * `less` (also called `pager`) and `more`.
 * They print their whole text and exit, so a script never waits for a key. On a
 * terminal they also report the text, and the page pages it.
 *
 * Simplified (Other commands): `less` shows several files as one text. The commands after it do not
 * wait for `q`: only their output does. `more` has the keys of `less`.
 */
import { type Process, type Program, normalizePath, take } from '../../host/index.ts';
import { type PagerOptions, reportToScreen } from '../../host/terminals/screen-report.ts';
import { isStdinTerminal } from '../../host/terminals/terminal.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { command, failWith, type ParsedArgs, readOperand } from '../command.ts';
import { errnoMessage } from '../streams/streams.ts';

/** Starts a pager that gets text until the process exits. */
export function startPager(process: Process, options: PagerOptions): void {
  reportToScreen(process, { is: 'pager-start', options });
  process.onExit(() => reportToScreen(process, { is: 'pager-end' }));
}

/** Adds text to the process's pager, and prints it. */
export function printPaged(process: Process, text: string): void {
  reportToScreen(process, { is: 'pager-text', text });
  printReported(process, text);
}

function printReported(process: Process, text: string): void {
  reportToScreen(process, { is: 'pager-output', text });
  process.print(text);
}

/** Reports the input as it arrives, so that the pager can follow `kubectl logs -f`. */
function* pageInput(process: Process): Coroutine<number> {
  let all = '';
  for (let text = yield* take(process.stdin); text; text = yield* take(process.stdin)) {
    reportToScreen(process, { is: 'pager-text', text });
    all += text;
  }
  printReported(process, all);
  return 0;
}

function* pageFile(process: Process, path: string, hasHeading: boolean): Coroutine<number> {
  const isLess = process.program.name !== 'more';
  const entry = process.files.stat(normalizePath(path, process.cwd));
  if (entry?.type === 'file') {
    const text = yield* readOperand(process, path);
    if (text === undefined) return 1;
    const heading = `::::::::::::::\n${path}\n::::::::::::::\n`;
    if (hasHeading && isLess) reportToScreen(process, { is: 'pager-text', text: heading });
    else if (hasHeading) printPaged(process, heading);
    printPaged(process, text);
    return 0;
  }
  if (entry?.type === 'directory')
    process.printError(isLess ? `${path} is a directory\n` : `\n*** ${path}: directory ***\n\n`);
  else if (isLess) process.printError(`${path}: ${errnoMessage('ENOENT')}\n`);
  else failWith(process, `cannot open ${path}: ${errnoMessage('ENOENT')}`);
  return 1;
}

/** Returns the keys that `+G`, `+20` or `+/word` stands for. */
function keysOf(word: string): string {
  if (/^\+\d+$/.test(word)) return `${word.slice(1)}g`;
  return word.slice(1) + (/[/?&]/.test(word) ? '\r' : '');
}

function* page(process: Process, { operands, given, values }: ParsedArgs): Coroutine<number> {
  const isLess = process.program.name !== 'more';
  const paths = operands.filter((word) => !word.startsWith('+'));
  if (paths.length === 0 && !process.stdin.isClosed && isStdinTerminal(process)) {
    process.printError(
      isLess ? 'Missing filename ("less --help" for help)\n' : 'more: bad usage\n',
    );
    return 1;
  }
  const commands = [
    ...operands.filter((word) => word.startsWith('+')),
    ...values('p').map((pattern) => `+/${pattern}`),
  ];
  const defaults = isLess ? (process.env['LESS'] ?? '').replaceAll(/--\S+/g, '') : 'EFRX';
  startPager(process, {
    title: paths.join(' '),
    flags: defaults + given.join(''),
    keys: commands.map(keysOf).join(''),
  });
  if (paths.length === 0 || paths.join() === '-') return yield* pageInput(process);
  let status = 0;
  for (const path of paths) status |= yield* pageFile(process, path, paths.length > 1);
  return status;
}

const options = {
  simulated: `e,quit-at-eof E,QUIT-AT-EOF F,quit-if-one-screen i,ignore-case I,IGNORE-CASE N,LINE-NUMBERS
    R,r,RAW-CONTROL-CHARS,raw-control-chars S,chop-long-lines X,no-init`,
};

export const pagers: readonly Program[] = [
  command('less', { simulated: `${options.simulated} p,pattern=`, noEffect: 'M,m n q,Q' }, page),
  command('pager', options, page),
  command('more', options, page),
];
