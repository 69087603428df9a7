/** Filters over lines of text. */
import { awk } from './awk/index.ts';
import { egrep, fgrep, grep } from './grep.ts';
import { sed } from './sed/index.ts';
import { type Program, normalizePath, take } from '../../host/index.ts';
import { command, failWith, forEachLine, splitLines, readOperand } from '../command.ts';
import { endlessDevice, printEndlessly } from '../streams/devices.ts';
import { fileSink } from '../streams/streams.ts';
import { cut, expand, fold, paste, wc } from './text/columns.ts';
import { head, tail } from './text/head-tail.ts';
import { comm, join, shuf, sort, uniq } from './text/sorting.ts';
import { tr } from './text/tr.ts';
import { bytesOf } from '../../kernel/bytes.ts';
import { numfmt } from './text/numfmt.ts';
import { isGnu } from './gnu.ts';

/** The capacity of a pipe. */
const pipeBytes = 65_536;

/** `cat -A`: shows invisible characters, such as a tab or carriage return in a manifest. */
function showNonPrinting(text: string, has: (option: string) => boolean): string {
  const [ends, tabs, others] = ['AeE', 'AtT', 'Aetv'].map((letters) => [...letters].some(has));
  if (!ends && !tabs && !others) return text;
  const shown = (byte: number): string => {
    if (byte >= 128) return `M-${shown(byte - 128)}`;
    return byte < 32 || byte === 127
      ? `^${String.fromCharCode(byte ^ 64)}`
      : String.fromCharCode(byte);
  };
  return text.replaceAll(/[^ -~]/gu, (letter) => {
    if (letter === '\n') return ends ? '$\n' : letter;
    return (letter === '\t' ? tabs : others) ? [...bytesOf(letter)].map(shown).join('') : letter;
  });
}

const catOptions = {
  simulated: `A,show-all b,number-nonblank e E,show-ends n,number s,squeeze-blank t T,show-tabs
    v,show-nonprinting`,
  noEffect: 'u',
};

const cat = command('cat', catOptions, function* (process, { operands, has }) {
  let count = 0;
  let wasEmpty = false;
  const isByLine = has('n') || has('b') || has('s');
  const numbered = (line: string) => {
    const isSqueezed = has('s') && wasEmpty && line === '';
    wasEmpty = line === '';
    if (isSqueezed) return '';
    const isCounted = has('b') ? line !== '' : has('n');
    return (
      (isCounted ? `${String(++count).padStart(6)}\t` : '') + showNonPrinting(`${line}\n`, has)
    );
  };
  if (operands.length === 0) {
    if (isByLine)
      return yield* forEachLine(process, [], (line) => {
        const shown = numbered(line);
        if (shown !== '') process.print(shown);
      });
    // Copy bytes as they arrive, without waiting for whole lines.
    for (;;) {
      const chunk = yield* take(process.stdin);
      if (chunk === undefined || chunk === '') return 0;
      process.print(showNonPrinting(chunk, has));
    }
  }
  let status = 0;
  for (const path of operands) {
    const endless = endlessDevice(process, path);
    if (endless !== undefined) yield* printEndlessly(process, endless(pipeBytes), 10);
    const text = yield* readOperand(process, path);
    const isOutput = normalizePath(path, process.cwd) === process.stdout.file;
    if (text === undefined) status = 1;
    else if (isOutput && text !== '' && isGnu(process))
      status = failWith(process, `${path}: input file is output file`);
    else
      process.print(
        isByLine ? splitLines(text).map(numbered).join('') : showNonPrinting(text, has),
      );
  }
  return status;
});

const tee = command(
  'tee',
  { simulated: 'a,append i,ignore-interrupts', noted: 'p' },
  function* (process, { operands, has }) {
    let status = 0;
    if (has('i')) process.trap = (signal) => signal === 'SIGINT';
    const sinks = operands.flatMap((path) => {
      const sink = fileSink(process, path, has('a'));
      if (typeof sink !== 'string') return [{ path, sink }];
      status = failWith(process, `${path}: ${sink}`);
      return [];
    });
    for (;;) {
      const chunk = yield* take(process.stdin);
      if (chunk === undefined || chunk === '') return status;
      process.print(chunk);
      for (const { path, sink } of sinks) {
        const failure = sink.write(chunk) ? undefined : sink.failure?.();
        if (failure !== undefined) status = failWith(process, `${path}: ${failure}`);
      }
    }
  },
);

const rev = command('rev', { simulated: '' }, function* (process, { operands }) {
  return yield* forEachLine(process, operands, (line) =>
    process.print(`${[...line].toReversed().join('')}\n`),
  );
});

export const textCommands: readonly Program[] = [
  cat,
  head,
  tail,
  wc,
  grep,
  egrep,
  fgrep,
  sort,
  uniq,
  cut,
  tr,
  sed,
  awk,
  tee,
  rev,
  paste,
  expand,
  fold,
  numfmt,
  comm,
  join,
  shuf,
];
