/** Commands that find and signal processes. */
import { parseSignal, type Process, type Program, type Signal } from '../../host/index.ts';
import { isUnsimulatedSignal } from '../../host/processes/program.ts';
import { linearRegExp } from '../../kernel/regexp/linear.ts';
import { command, failWith, notSimulatedError, type ParsedArgs } from '../command.ts';
import { UsageError } from '../numbers.ts';
import { commandLine, isOwnedBy, parentPidOf, ps, shortName, visibleProcesses } from './ps.ts';
import { maySignal } from '../../host/permissions/privileges.ts';

/** The options by which pgrep and pkill select processes. */
const criteria = 'c,count f,full i,ignore-case n,newest o,oldest P,parent= u,U,euid,uid= x,exact';

/** Returns the processes that match the pattern and the criteria, oldest first. */
function matching(process: Process, { operands, has, value }: ParsedArgs): Process[] {
  const { name } = process.program;
  const refusal = (text: string) =>
    new UsageError(`${text}\nTry \`${name} --help' for more information.`, 2);
  const [pattern = '', extra] = operands;
  if (extra !== undefined) throw refusal('only one pattern can be provided');
  if (operands.length === 0 && !['n', 'o', 'P', 'u'].some(has))
    throw refusal('no matching criteria specified');
  if (!has('f') && /^[^[\]()*+?|^$]{16,}$/.test(pattern)) {
    process.printError(
      `${name}: pattern that searches for process name longer than 15 characters ` +
        `will result in zero matches\nTry \`${name} -f' option to match against ` +
        'the complete command line.\n',
    );
  }
  const expression = linearRegExp(has('x') ? `^(?:${pattern})$` : pattern, has('i') ? 'i' : '');
  const isMatch = (other: Process) =>
    expression.test(has('f') ? commandLine(other) : shortName(other)) &&
    (value('P')
      ?.split(',')
      .includes(String(parentPidOf(other, process))) ??
      true) &&
    (!has('u') || isOwnedBy(other, value('u') ?? ''));
  const found = visibleProcesses(process).filter(
    (other) => other !== process && isMatch(other) !== has('v'),
  );
  return has('n') ? found.slice(-1) : has('o') ? found.slice(0, 1) : found;
}

const pgrep = command(
  'pgrep',
  { simulated: `${criteria} a,list-full d,delimiter= l,list-name v,inverse` },
  function* (process, words) {
    const { has, value } = words;
    const found = matching(process, words);
    const lines = found.map((other) => {
      const pid = other.pidFor(process);
      return has('a') || has('l') ? `${pid} ${(has('a') ? commandLine : shortName)(other)}` : pid;
    });
    if (has('c')) process.print(`${found.length}\n`);
    else if (found.length > 0) process.print(`${lines.join(value('d') ?? '\n')}\n`);
    return found.length > 0 ? 0 : 1;
  },
);

const isNamed = (name: string) => (other: Process) => other.program.name === name;

const pidof = command(
  'pidof',
  { simulated: 's', noted: 'x' },
  function* (process, { operands, has }) {
    const found = operands.flatMap((name) =>
      visibleProcesses(process).filter(isNamed(name)).reverse(),
    );
    if (found.length === 0) return 1;
    const shown = has('s') ? found.slice(0, 1) : found;
    process.print(`${shown.map((other) => other.pidFor(process)).join(' ')}\n`);
    return 0;
  },
);

/** Rewrites `-9` and `-KILL` as `--signal=…`. */
const normalize = (args: readonly string[]): readonly string[] =>
  args.map((word) => word.replace(/^-(\d+|[A-Z]{2,}\d?)$/, '--signal=$1'));

/** Returns the signal to send. Signal 0 only tests that a process exists. Throws a UsageError. */
function signalOf({ value }: ParsedArgs): Signal | undefined {
  const name = value('signal')?.toUpperCase() ?? 'TERM';
  if (isUnsimulatedSignal(name)) throw notSimulatedError(`the signal ${name}`);
  const signal = parseSignal(name);
  if (signal === undefined && name !== '0') throw new UsageError(`unknown signal: ${name}`);
  return signal;
}

const pkill = command(
  'pkill',
  { simulated: `${criteria} e,echo signal=`, normalize },
  function* (process, words) {
    const signal = signalOf(words);
    const found = matching(process, words);
    let status = 1;
    for (const other of found) {
      if (!maySignal(process, other)) {
        failWith(process, `killing pid ${other.pid} failed: Operation not permitted`);
        continue;
      }
      status = 0;
      if (words.has('e'))
        process.print(`${shortName(other)} killed (pid ${other.pidFor(process)})\n`);
      if (signal !== undefined) other.kill(signal, process);
    }
    if (words.has('c')) process.print(`${found.length}\n`);
    return status;
  },
);

const killall = command(
  'killall',
  { simulated: 'q,quiet signal,s=', normalize },
  function* (process, words) {
    const signal = signalOf(words);
    if (words.operands.length === 0) return failWith(process, 'you need to specify whom to kill');
    let status = 0;
    for (const name of words.operands) {
      const found = visibleProcesses(process).filter(isNamed(name));
      if (found.length === 0)
        status = words.has('q') ? 1 : failWith(process, `${name}: no process found`);
      for (const other of found) {
        if (!maySignal(process, other)) {
          process.printError(`${name}(${other.pid}): Operation not permitted\n`);
          status = 1;
        } else if (signal !== undefined) other.kill(signal, process);
      }
    }
    return status;
  },
);

/** Signals every process except PID 1 and the caller's own ancestors. */
const killall5 = command(
  'killall5',
  { simulated: 'signal=', normalize },
  function* (process, words) {
    const signal = signalOf(words);
    const spared = new Set<Process>();
    for (let at: Process | undefined = process; at !== undefined; at = at.parent) spared.add(at);
    const found = visibleProcesses(process).filter(
      (other) => !spared.has(other) && other.pidFor(process) !== 1 && maySignal(process, other),
    );
    if (signal !== undefined) for (const other of found) other.kill(signal, process);
    return found.length > 0 ? 0 : 2;
  },
);

/** The `kill` executable, for use without a shell: `kubectl exec POD -- kill 1`. */
const kill = command('kill', { simulated: 'signal,s=', normalize }, function* (process, words) {
  const signal = signalOf(words);
  if (words.operands.length === 0) return failWith(process, 'you need to specify whom to kill');
  let status = 0;
  for (const word of words.operands) {
    const target = process.machine.processByPid(Number(word), process);
    if (target === undefined) status = failWith(process, `(${word}): No such process`);
    else if (!maySignal(process, target))
      status = failWith(process, `(${word}): Operation not permitted`);
    else if (signal !== undefined) target.kill(signal, process);
  }
  return status;
});

export const processCommands: readonly Program[] = [
  ps,
  pgrep,
  pkill,
  killall,
  killall5,
  pidof,
  kill,
];
