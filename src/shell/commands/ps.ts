/** `ps`, as in procps and BusyBox. A container's whole usage is shown on its first process. */
import type { Process } from '../../host/index.ts';
import { noteOption } from '../../host/processes/options.ts';
import { formatTime } from '../../kernel/calendar.ts';
import { command, type ParsedArgs, notSimulatedError } from '../command.ts';
import { formatDate } from './date-format.ts';
import { isGnu } from './gnu.ts';
import { memoryOf, runningContainers, runtimeOf } from '../../host/runtime/index.ts';
import {
  cgroupPathOf,
  namespacesOf,
  namespaceTypes,
  firstHostIdOf,
} from '../../host/runtime/namespaces.ts';
import { accountName } from './accounts.ts';
import { isMisspelt, wordsOf } from '../../lib/language-subset.ts';
import { UsageError } from '../numbers.ts';

/** Returns the processes visible in the viewer's PID namespace. */
export const visibleProcesses = (viewer: Process): Process[] =>
  [...viewer.machine.processes.values()].filter(
    (other) => viewer.isInHostPidNamespace || other.pidNamespace === viewer.pidNamespace,
  );

export const commandLine = (process: Process): string =>
  process.args.join(' ') || process.program.name;

/** Returns the kernel's name for a process (comm), at most 15 characters. */
export function shortName({ program, args }: Process): string {
  // One program serves as both sh and bash.
  const isBash = program.name === 'sh' && /(^-?|\/)bash$/.test(args[0] ?? '');
  return isBash ? 'bash' : program.name.slice(0, 15);
}

/** Returns the PID of a process's parent. One that was started from outside a container has none in it. */
export function parentPidOf({ parent, pidNamespace, pid }: Process, viewer: Process): number {
  if (viewer.isInHostPidNamespace) return parent?.pid ?? (pid === 1 ? 0 : 1);
  return parent !== undefined && parent.pidNamespace === pidNamespace ? parent.visiblePid : 0;
}

/** Whether a process belongs to one of the users in a list such as `root,1000`. */
export const isOwnedBy = ({ user, identity }: Process, users: string): boolean =>
  users.split(',').some((one) => one === user || one === String(identity.uid));

/** A column's heading, width (negative for left-aligned) and cell function. */
type Column = readonly [heading: string, width: number, cell: (one: Process) => string | number];

function columnsOf(viewer: Process): ReadonlyMap<string, Column> {
  const { site } = viewer;
  const isBusybox = !isGnu(viewer);
  const runtime = runtimeOf(viewer.machine);
  const containers = new Map(runningContainers(viewer.machine).map((one) => [one.process, one]));
  const { total } = memoryOf(viewer.machine);
  const bytesOf = (one: Process) => containers.get(one)?.memory.residentBytes ?? 0;
  const cpuOf = (one: Process) => {
    const container = containers.get(one);
    return ((container?.cpu.rates.used ?? 0) / 10).toFixed(1);
  };
  const secondsOf = (one: Process) => Math.floor((site.now - one.startedAt) / 1000);
  const startOf = ({ startedAt }: Process) =>
    formatTime(site.clock - (site.now - startedAt)).slice(11, 16);
  const uidOf = (one: Process) =>
    one.identity.uid + firstHostIdOf(one, runtime) - firstHostIdOf(viewer, runtime);
  // A process of another container gets the name that its ID has in the viewer's /etc/passwd.
  const userOf = (one: Process) =>
    one.container === viewer.container
      ? one.user
      : (accountName(viewer.files, '/etc/passwd', uidOf(one)) ?? uidOf(one));
  const stateOf = (one: Process) => (one === viewer ? 'R+' : one.tty === undefined ? 'Ss' : 'S+');
  return new Map<string, Column>([
    ['pid', ['PID', isBusybox ? 5 : 7, (one) => one.pidFor(viewer)]],
    ['ppid', ['PPID', isBusybox ? 5 : 7, (one) => parentPidOf(one, viewer)]],
    ['user', ['USER', -8, userOf]],
    ['uid', ['UID', 5, uidOf]],
    ['comm', ['COMMAND', -15, shortName]],
    ['args', ['COMMAND', -27, commandLine]],
    ['command', ['COMMAND', -27, commandLine]],
    ['cmd', ['CMD', -27, commandLine]],
    ['tty', ['TTY', -8, (one) => (one.tty === undefined ? '?' : 'pts/0')]],
    ['stat', ['STAT', -4, stateOf]],
    ['stime', ['STIME', 5, startOf]],
    [
      'lstart',
      [
        'STARTED',
        24,
        (one) => formatDate(site.clock - (site.now - one.startedAt), '%a %b %e %T %Y'),
      ],
    ],
    ['state', ['S', 1, (one) => stateOf(one).slice(0, 1)]],
    ['etimes', ['ELAPSED', 7, secondsOf]],
    [
      'etime',
      [
        'ELAPSED',
        11,
        (one) =>
          formatTime(secondsOf(one) * 1000)
            .slice(11, 19)
            .replace(/^00:/, ''),
      ],
    ],
    ['cgroup', ['CGROUP', -27, (one) => `0::${cgroupPathOf(one, runtime)}`]],
    ...namespaceTypes().map((type): [string, Column] => [
      `${type}ns`,
      [`${type.toUpperCase()}NS`, 10, (one) => namespacesOf(one, runtime)[type]],
    ]),
    ['time', ['TIME', isBusybox ? 5 : 8, () => (isBusybox ? '0:00' : '00:00:00')]],
    ['bsdtime', ['TIME', 6, () => '0:00']],
    ['c', ['C', 2, () => 0]],
    ['%cpu', ['%CPU', 4, cpuOf]],
    ['%mem', ['%MEM', 4, (one) => ((100 * bytesOf(one)) / total).toFixed(1)]],
    ['vsz', ['VSZ', 6, (one) => Math.round(bytesOf(one) / 1024)]],
    ['rss', ['RSS', 5, (one) => Math.round(bytesOf(one) / 1024)]],
  ]);
}

const options = {
  simulated: 'e,A a C= f F forest H no-headers,no-heading o,format= p,pid= ppid= sort= u,U,user= x',
  noEffect: 'cols,columns,width= w',
  noted: 'j l L M,Z,context T y',
  normalize: rewriteBsdStyle,
  unknown: (written: string) =>
    `error: ${written.startsWith('--') ? 'unknown gnu long option' : 'unsupported SysV option'}\n\nUsage:\n ps [options]`,
};

/** Rewrites `-aux` as `aux`, and the BSD options that take a value as their counterparts: `axo pid`. */
function rewriteBsdStyle(args: readonly string[]): readonly string[] {
  const counterparts: Readonly<Record<string, string>> = { o: '-o', p: '-p', k: '--sort' };
  return args.flatMap((given, at) => {
    if (/^(-[a-zA-Z]*[CopuU]|--(format|p?pid|sort|user))$|^[a-z]*[opk]$/.test(args[at - 1] ?? ''))
      return given;
    const word = given.replace(/^-(?=[afuwo]*x[afuwo]*$)/, '');
    const [, letters = '', last] = /^([a-z]*)([opk])$/.exec(word) ?? [];
    return last === undefined ? word : [letters, counterparts[last] ?? ''].filter(Boolean);
  });
}

/** Returns the column list that the options select. `bsd` has the options without a dash. */
function formatOf(process: Process, { has, values }: ParsedArgs, bsd: string): string {
  if (has('o')) return values('o').join(',');
  if (!isGnu(process)) return 'pid,user,time,args';
  if (bsd.includes('u')) return 'user,pid,%cpu,%mem,vsz,rss,tty,stat,stime=START,bsdtime,args';
  if (has('F')) return 'user=UID,pid,ppid,c,rss,stime,tty,time,cmd';
  if (has('f')) return 'user=UID,pid,ppid,c,stime,tty,time,cmd';
  return bsd === '' ? 'pid,tty,time,comm=CMD' : 'pid,tty,stat,bsdtime,args';
}

function selectProcesses(
  process: Process,
  { has, values, operands }: ParsedArgs,
  bsd: string,
): Process[] {
  const listOf = (option: string) => values(option).flatMap((list) => list.split(/[, ]/));
  const pids = [...listOf('p'), ...operands.filter((word) => /^\d+$/.test(word))];
  const isChosen = pids.length > 0 || ['C', 'ppid', 'u'].some(has);
  const isAll = ['e', 'a', 'x'].some(has) || /[ax]/.test(bsd) || (!isChosen && !isGnu(process));
  return visibleProcesses(process).filter(
    (one) =>
      isAll ||
      (!isChosen && one.tty === process.tty) ||
      pids.includes(String(one.pidFor(process))) ||
      listOf('ppid').includes(String(parentPidOf(one, process))) ||
      listOf('C').includes(shortName(one)) ||
      (has('u') && isOwnedBy(one, values('u').join())),
  );
}

/** Orders processes as a tree. Returns each with its depth. */
function asTree(processes: readonly Process[]): Map<Process, number> {
  const depths = new Map<Process, number>();
  const visit = (one: Process, depth: number) => {
    depths.set(one, depth);
    for (const child of processes) if (child.parent === one) visit(child, depth + 1);
  };
  for (const one of processes) if (!processes.some((other) => other === one.parent)) visit(one, 0);
  return depths;
}

/** Real columns that look like typos of the simulated ones. */
const similarColumns = wordsOf(
  'bsdstart cgroupns cputime cputimes egroup etimes fgroup lstart rgroup sgroup',
);

export const ps = command('ps', options, function* (process, words) {
  const bsd = words.operands.join('').replaceAll(/\d/g, '');
  const [other] = /[^aefjluwxZ]/.exec(bsd) ?? [];
  if (other !== undefined) throw notSimulatedError(`the option ${other}`);
  for (const letter of bsd.match(/[ejlZ]/g) ?? []) noteOption(process, letter);
  const known = columnsOf(process);
  const columnOf = (name: string): Column => {
    const column = known.get(name.replace(/^p(cpu|mem)$/, '%$1'));
    if (
      column === undefined &&
      name.length > 5 &&
      isMisspelt(name, [...known.keys(), ...similarColumns])
    )
      throw new UsageError(`unknown user-defined format specifier "${name}"`);
    if (column === undefined) throw notSimulatedError(`the column ${name}`);
    return column;
  };
  const columns = formatOf(process, words, bsd)
    .split(/[, ]/)
    .map((word): Column => {
      const [name = '', heading] = word.split('=');
      const [key = '', asked] = name.split(':');
      const [own, width, cell] = columnOf(key);
      return [heading ?? own, Math.sign(width) * Math.min(Number(asked), 999) || width, cell];
    });
  const shown = selectProcesses(process, words, bsd);
  for (const key of words.value('sort')?.split(',').toReversed() ?? []) {
    const [, , cell] = columnOf(key.replace(/^[-+]/, ''));
    const rank = (one: Process) => Number(cell(one)) || cell(one);
    const sign = key.startsWith('-') ? -1 : 1;
    shown.sort((a, b) => sign * (Number(rank(a) > rank(b)) - Number(rank(a) < rank(b))));
  }
  const isTree = words.has('forest') || words.has('H') || bsd.includes('f');
  const line = (textOf: (column: Column) => string | number, isLeft = false): void => {
    const cells = columns.map((column) => {
      const [text, width] = [String(textOf(column)), Math.abs(column[1])];
      return isLeft || column[1] < 0 ? text.padEnd(width) : text.padStart(width);
    });
    process.print(`${cells.join(' ').trimEnd()}\n`);
  };
  if (!words.has('no-headers') && columns.some(([heading]) => heading !== ''))
    line(([heading]) => heading, !isGnu(process));
  for (const [one, depth] of isTree ? asTree(shown) : shown.map((each) => [each, 0] as const)) {
    const branch =
      depth === 0 || words.has('H') ? '  '.repeat(depth) : `${'    '.repeat(depth - 1)} \\_ `;
    line(([, , cell]) => (cell === commandLine || cell === shortName ? branch : '') + cell(one));
  }
  return Number(shown.length === 0);
});
