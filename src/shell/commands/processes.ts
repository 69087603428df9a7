/** Commands that find and signal processes. */
import { type Process, type Program, type Signal, parseSignal } from '../../host/index.ts';
import { linearRegExp } from '../../kernel/regexp/linear.ts';
import { command, failWith } from '../command.ts';
import { commandLine, ps, shortName, visibleProcesses } from './ps.ts';

/** Returns the processes that match a pattern, as pgrep and pkill search. */
function matching(process: Process, pattern = '^$', isFull: boolean): Process[] {
  if (!isFull && /^[^[\]()*+?|^$]{16,}$/.test(pattern)) {
    process.printError(
      `${process.program.name}: pattern that searches for process name longer than 15 characters ` +
        `will result in zero matches\nTry \`${process.program.name} -f' option to match against ` +
        'the complete command line.\n',
    );
  }
  const isMatch = linearRegExp(pattern);
  return visibleProcesses(process).filter(
    (other) => other !== process && isMatch.test(isFull ? commandLine(other) : shortName(other)),
  );
}

const pgrep = command('pgrep', {}, function* (process, { operands, has }) {
  const found = matching(process, operands[0], has('f'));
  for (const other of found) {
    const pid = other.pidFor(process);
    process.print(has('a') ? `${pid} ${commandLine(other)}\n` : `${pid}\n`);
  }
  return found.length > 0 ? 0 : 1;
});

const isNamed = (name: string) => (other: Process) => other.program.name === name;

const pidof = command('pidof', {}, function* (process, { operands, has }) {
  const found = operands.flatMap((name) =>
    visibleProcesses(process).filter(isNamed(name)).reverse(),
  );
  if (found.length === 0) return 1;
  const shown = has('s') ? found.slice(0, 1) : found;
  process.print(`${shown.map((other) => other.pidFor(process)).join(' ')}\n`);
  return 0;
});

const signalOf = (words: readonly string[]): Signal =>
  parseSignal(words.find((word) => /^-(SIG)?([A-Z]+\d?|\d+)$/.test(word))?.slice(1)) ?? 'SIGTERM';

const pkill: Program = {
  name: 'pkill',
  *main(process) {
    const words = process.args.slice(1);
    const pattern = words.findLast((word) => !word.startsWith('-'));
    const found = matching(process, pattern, words.includes('-f'));
    for (const other of found) other.kill(signalOf(words), process);
    return found.length > 0 ? 0 : 1;
  },
};

const killall: Program = {
  name: 'killall',
  *main(process) {
    const words = process.args.slice(1);
    const name = words.findLast((word) => !word.startsWith('-')) ?? '';
    const found = visibleProcesses(process).filter(isNamed(name));
    if (found.length === 0) return failWith(process, `${name}: no process found`);
    for (const other of found) other.kill(signalOf(words), process);
    return 0;
  },
};

/** The `kill` executable, for use without a shell: `kubectl exec POD -- kill 1`. */
const kill: Program = {
  name: 'kill',
  *main(process) {
    let words = process.args.slice(1);
    const signal = signalOf(words[0] === '-s' ? [`-${words[1] ?? ''}`] : words.slice(0, 1));
    if (words[0] === '-s') words = words.slice(1);
    if (words[0]?.startsWith('-') || process.args[1] === '-s') words = words.slice(1);
    let status = words.length === 0 ? failWith(process, 'you need to specify whom to kill') : 0;
    for (const word of words) {
      const target = process.machine.processByPid(Number(word), process);
      if (target === undefined) status = failWith(process, `(${word}): No such process`);
      else target.kill(signal, process);
    }
    return status;
  },
};

export const processCommands: readonly Program[] = [ps, pgrep, pkill, killall, pidof, kill];
