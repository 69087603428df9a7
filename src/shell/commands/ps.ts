/** `ps`, as in procps and BusyBox. Resource usage is tracked only per container, so sizes are 0. */
import type { Process } from '../../host/index.ts';
import { formatTime } from '../../kernel/calendar.ts';
import { command, type ParsedArgs } from '../command.ts';
import { UsageError } from '../numbers.ts';
import { isGnu } from './gnu.ts';

/** Returns the processes visible in the viewer's PID namespace. */
export const visibleProcesses = (viewer: Process): Process[] =>
  [...viewer.machine.processes.values()].filter(
    (other) => viewer.isInHostPidNamespace || other.pidNamespace === viewer.pidNamespace,
  );

export const commandLine = (process: Process): string =>
  process.args.join(' ') || process.program.name;

/** Returns the kernel's name for a process (comm), at most 15 characters. */
export const shortName = ({ program }: Process): string => program.name.slice(0, 15);

/** A column's heading, width (negative for left-aligned) and cell function. */
type Column = readonly [heading: string, width: number, cell: (one: Process) => string | number];

function columnsOf(viewer: Process): ReadonlyMap<string, Column> {
  const { site } = viewer;
  const isBusybox = !isGnu(viewer);
  // A process started from outside a container has no parent inside it.
  const parentOf = ({ parent, pidNamespace, pid }: Process) => {
    if (viewer.isInHostPidNamespace) return parent?.pid ?? (pid === 1 ? 0 : 1);
    return parent !== undefined && parent.pidNamespace === pidNamespace ? parent.visiblePid : 0;
  };
  const startOf = ({ startedAt }: Process) =>
    formatTime(site.clock - (site.now - startedAt)).slice(11, 16);
  const stateOf = (one: Process) => (one === viewer ? 'R+' : one.tty === undefined ? 'Ss' : 'S+');
  return new Map<string, Column>([
    ['pid', ['PID', isBusybox ? 5 : 7, (one) => one.pidFor(viewer)]],
    ['ppid', ['PPID', isBusybox ? 5 : 7, parentOf]],
    ['user', ['USER', -8, (one) => one.user]],
    ['uid', ['UID', 5, (one) => one.identity.uid]],
    ['comm', ['COMMAND', -15, shortName]],
    ['args', ['COMMAND', -27, commandLine]],
    ['command', ['COMMAND', -27, commandLine]],
    ['cmd', ['CMD', -27, commandLine]],
    ['tty', ['TTY', -8, (one) => (one.tty === undefined ? '?' : 'pts/0')]],
    ['stat', ['STAT', -4, stateOf]],
    ['stime', ['STIME', 5, startOf]],
    ['etimes', ['ELAPSED', 7, (one) => Math.floor((site.now - one.startedAt) / 1000)]],
    ['time', ['TIME', isBusybox ? 5 : 8, () => (isBusybox ? '0:00' : '00:00:00')]],
    ['bsdtime', ['TIME', 6, () => '0:00']],
    ['c', ['C', 2, () => 0]],
    ['%cpu', ['%CPU', 4, () => '0.0']],
    ['%mem', ['%MEM', 4, () => '0.0']],
    ['vsz', ['VSZ', 6, () => 0]],
    ['rss', ['RSS', 5, () => 0]],
  ]);
}

/** Returns the column list that the options select. */
function formatOf(process: Process, { has, operands: [bsd = ''] }: ParsedArgs): string {
  const given = process.args.filter((_, at) => /^-?[a-z]*o$/i.test(process.args[at - 1] ?? ''));
  if (given.length > 0) return given.join(',');
  if (!isGnu(process)) return 'pid,user,time,args';
  if (has('u') || bsd.includes('u'))
    return 'user,pid,%cpu,%mem,vsz,rss,tty,stat,stime=START,bsdtime,args';
  return has('f') ? 'user=UID,pid,ppid,c,stime,tty,time,cmd' : 'pid,tty,time,comm=CMD';
}

function selectProcesses(
  process: Process,
  { has, value, operands: [bsd = ''] }: ParsedArgs,
): Process[] {
  const [pids, names] = ['p', 'C'].map((letter) => value(letter)?.split(/[, ]/));
  const isAll = !isGnu(process) || has('e') || has('A') || has('a') || /[ax]/.test(bsd);
  return visibleProcesses(process).filter(
    (one) =>
      pids?.includes(String(one.pidFor(process))) ??
      names?.includes(shortName(one)) ??
      (isAll || one.tty === process.tty),
  );
}

export const ps = command('ps', { valued: 'Cop' }, function* (process, words) {
  const known = columnsOf(process);
  const columns = formatOf(process, words)
    .split(/[, ]/)
    .map((word): Column => {
      const [name = '', heading] = word.split('=');
      const column = known.get(name.replace(/^p(cpu|mem)$/, '%$1'));
      if (column === undefined)
        throw new UsageError(`the column ${name} is not simulated in Kubarium`);
      return [heading ?? column[0], column[1], column[2]];
    });
  const line = (textOf: (column: Column) => string | number, isLeft = false): void => {
    const cells = columns.map((column) => {
      const [text, width] = [String(textOf(column)), Math.abs(column[1])];
      return isLeft || column[1] < 0 ? text.padEnd(width) : text.padStart(width);
    });
    process.print(`${cells.join(' ').trimEnd()}\n`);
  };
  if (!words.has('no-headers') && columns.some(([heading]) => heading !== ''))
    line(([heading]) => heading, !isGnu(process));
  const shown = selectProcesses(process, words);
  for (const one of shown) line(([, , cell]) => cell(one));
  return Number(shown.length === 0);
});
