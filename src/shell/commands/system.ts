/** Commands about the machine, its processes, and time. */
import { isCapable, type Process, type Program, sleep as pass } from '../../host/index.ts';
import { kernelRelease } from '../../host/kernel-facts/index.ts';
import { formatTime } from '../../kernel/calendar.ts';
import { lookupAccount, accountName } from './accounts.ts';
import { date } from './date.ts';
import { command, failWith, parseDurationMs } from '../command.ts';
import { formatPrintf } from '../builtins/printf.ts';
import { countSteps, throttle } from '../limits/step-limits.ts';
import { isGnu, quoteForError, gnuOrBusybox } from './gnu.ts';
import { invalidNumberError } from '../numbers.ts';
import { findProgram } from '../processes/find-program.ts';
import { ShellState } from '../state.ts';
import { readHosts } from '../../host/net/hosts-file.ts';
import { loadOf, runtimeOf } from '../../host/runtime/index.ts';
import { formatDate } from './date-format.ts';
import { utsHostname } from '../../host/runtime/namespaces.ts';
import { echo } from '../builtins/echo.ts';
import { expandEscapes } from '../builtins/printf.ts';
import { printEndlessly } from '../streams/devices.ts';

const printf: Program = {
  name: 'printf',
  *main(process) {
    const words = process.args.slice(1);
    if (/^-(?!-$)./.test(words[0] ?? '') && isGnu(process))
      return failWith(
        process,
        `${words[0]?.slice(0, 2)}: invalid option\nprintf: usage: printf [-v var] format [arguments]`,
        2,
      );
    const [format, ...values] = words[0] === '--' ? words.slice(1) : words;
    if (format === undefined) {
      return failWith(process, 'usage: printf [-v var] format [arguments]', 2);
    }
    process.print(formatPrintf(format, values, process.site.clock));
    return 0;
  },
};

const sleep = command('sleep', { simulated: '' }, function* (process, { operands }) {
  const [first] = operands;
  if (first === undefined) return failWith(process, 'missing operand');
  let total = 0;
  for (const word of operands) {
    const isForEver = /^inf(inity)?$/i.test(word);
    if (isForEver) total = Infinity;
    const ms = parseDurationMs(word);
    if (ms === undefined && !isForEver)
      throw invalidNumberError(process, word, 'invalid time interval ');
    total += ms ?? 0;
  }
  yield* pass(Math.min(total, 1e12));
  return 0;
});

const hostname = command(
  'hostname',
  { simulated: 'd,domain f,fqdn,long,A,all-fqdns i,ip-address I,all-ip-addresses s,short' },
  function* (process, { has, operands }) {
    if (has('i') || has('I')) {
      process.print(`${process.net.ip ?? ''}\n`);
      return 0;
    }
    if (operands.length > 0) {
      const isRoot = isCapable(process.identity, 'SYS_ADMIN');
      return failWith(
        process,
        isRoot
          ? 'setting the name is not simulated in Kubarium. Use hostnamectl set-hostname NAME.'
          : gnuOrBusybox(
              process,
              'you must be root to change the host name',
              'sethostname: Operation not permitted',
            ),
      );
    }
    if (has('d')) {
      const full = canonicalName(process, hostnameOf(process)) ?? '';
      process.print(full.includes('.') ? `${full.replace(/^[^.]*\./, '')}\n` : '');
      return 0;
    }

    const whole = hostnameOf(process);
    const name = has('s') ? whole.replace(/\..*/, '') : whole;
    process.print(`${has('f') ? (canonicalName(process, name) ?? name) : name}\n`);
    return 0;
  },
);

/** Returns the first name on the line of /etc/hosts that contains `name`. */
function canonicalName({ files }: Process, name: string): string | undefined {
  return readHosts(files).find(({ names }) => names.includes(name))?.names[0];
}

const hostnameOf = (process: Process) =>
  utsHostname(process, runtimeOf(process.machine)) ??
  process.env['HOSTNAME'] ??
  process.machine.name;

const whoami = command('whoami', { simulated: '' }, function* (process) {
  const { uid } = process.identity;
  const name = process.container === undefined ? process.user : undefined;
  const known = name ?? accountName(process.files, '/etc/passwd', uid);
  if (known === undefined) return failWith(process, `unknown uid ${uid}`);
  process.print(`${known}\n`);
  return 0;
});

/** Formats an id like `1000(learner)`, or as a bare number if it has no name. */
const formatId = ({ files }: Process, file: string, id: number): string => {
  const name = accountName(files, file, id);
  return name === undefined ? String(id) : `${id}(${name})`;
};

const id = command(
  'id',
  { simulated: 'g,group G,groups n,name u,user', noEffect: 'r,real' },
  function* (process, { has, operands: [user] }) {
    const identity =
      user === undefined ? process.identity : lookupAccount(process.files, user)?.identity;
    if (identity === undefined)
      return failWith(process, `${quoteForError(process, user ?? '')}: no such user`);
    const { uid, gid, groups } = identity;
    const all = [...new Set([gid, ...groups])];
    const group = (one: number) => formatId(process, '/etc/group', one);
    if (has('u') || has('g') || has('G')) {
      const [file, wanted] = has('u')
        ? ['/etc/passwd', [uid]]
        : ['/etc/group', has('g') ? [gid] : all];
      const shown = (one: number) =>
        (has('n') ? accountName(process.files, file, one) : undefined) ?? one;
      process.print(`${wanted.map(shown).join(' ')}\n`);
      return 0;
    }
    // BusyBox keeps the kernel's order.
    if (!isGnu(process)) all.sort((a, b) => a - b);
    process.print(
      `uid=${formatId(process, '/etc/passwd', uid)} gid=${group(gid)} groups=${all.map(group).join(',')}\n`,
    );
    return 0;
  },
);

const uname = command(
  'uname',
  {
    simulated: `a,all i,hardware-platform m,machine n,nodename o,operating-system p,processor
    r,kernel-release s,kernel-name v,kernel-version`,
  },
  function* (process, { has }) {
    const release = kernelRelease(process.machine.files);
    const facts = {
      s: 'Linux',
      n: hostnameOf(process),
      r: release,
      v: '#1 SMP PREEMPT_DYNAMIC',
      m: 'x86_64',
      ...(has('p') ? { p: 'x86_64' } : {}),
      ...(has('i') ? { i: 'x86_64' } : {}),
      o: 'GNU/Linux',
    };
    const asked = Object.entries(facts).filter(([letter]) => has('a') || has(letter));
    process.print(`${asked.map(([, fact]) => fact).join(' ') || facts.s}\n`);
    return 0;
  },
);

/** Formats the time, the uptime and the load average. */
export function uptimeLine({ site, machine }: Process): string {
  const minutes = Math.floor((site.now - machine.bootedAt) / 60_000);
  const up =
    minutes < 60
      ? `${minutes} min`
      : `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, '0')}`;
  const load = loadOf(machine).toFixed(2);
  return ` ${formatTime(site.clock).slice(11, 19)} up ${up},  1 user,  load average: ${load}, ${load}, ${load}`;
}

const arch = command('arch', { simulated: '' }, function* (process) {
  process.print('x86_64\n');
  return 0;
});

const uptime = command('uptime', { simulated: 'p,pretty s,since' }, function* (process, { has }) {
  const ms = process.site.now - process.machine.bootedAt;
  const count = (number: number, unit: string) => `${number} ${unit}${number === 1 ? '' : 's'}`;
  const hours = ms < 3_600_000 ? '' : `${count(Math.floor(ms / 3_600_000), 'hour')}, `;
  if (has('s')) process.print(`${formatDate(Math.round(process.site.clock - ms), '%F %T')}\n`);
  else if (has('p')) process.print(`up ${hours}${count(Math.floor(ms / 60_000) % 60, 'minute')}\n`);
  else process.print(`${uptimeLine(process)}\n`);
  return 0;
});

/** The number of values printed at a time. */
const seqBlock = 10_000;

const seqOptions = { simulated: 'f,format= s,separator= w,equal-width', operand: /^-\.?\d/ };

const seq = command('seq', seqOptions, function* (process, words) {
  const { operands } = words;
  const usage = "missing operand\nTry 'seq --help' for more information.";
  if (operands.length === 0) return failWith(process, usage);
  if (operands.length > 3)
    return failWith(process, `extra operand ${quoteForError(process, operands[3] ?? '')}`);
  for (const word of operands) {
    if (!/^[-+]?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?$/i.test(word))
      throw invalidNumberError(process, word, 'invalid floating point argument');
  }
  const numbers = operands.map(Number);
  const [from = 1, step = 1, to = 1] =
    numbers.length === 1
      ? [1, 1, numbers[0]]
      : numbers.length === 2
        ? [numbers[0], 1, numbers[1]]
        : numbers;
  if (step === 0)
    throw invalidNumberError(process, operands[1] ?? '', 'invalid Zero increment value');
  // Print as many decimals as the operands have.
  const digits = Math.max(...operands.map((word) => word.split('.')[1]?.length ?? 0));
  const format = words.value('f');
  const width = words.has('w')
    ? Math.max(from.toFixed(digits).length, to.toFixed(digits).length)
    : 0;
  const shown = (n: number) =>
    format === undefined
      ? n.toFixed(digits).padStart(width, '0')
      : formatPrintf(format, [String(n)]);
  const separator = expandEscapes(words.value('s') ?? '\n');
  const count = Math.floor((to - from) / step + 1e-9) + 1;
  for (let at = 0; at < count; at += seqBlock) {
    const length = Math.min(seqBlock, count - at);
    const block = Array.from({ length }, (_, i) => shown(from + (at + i) * step));
    process.print(block.join(separator) + (at + length < count ? separator : '\n'));
    if (countSteps(process, length / 20)) yield* throttle(process);
  }
  return 0;
});

const yes = command('yes', { simulated: '' }, function* (process, { operands }) {
  const line = `${operands.join(' ') || 'y'}\n`;
  // Write a block at a time, as the real yes does.
  const block = line.repeat(Math.ceil(4096 / line.length));
  return yield* printEndlessly(process, block, 1);
});

const usleep = command(
  'usleep',
  { simulated: '' },
  function* (process, { operands: [first = ''] }) {
    if (!/^\d+$/.test(first)) throw invalidNumberError(process, first, 'invalid number');
    yield* pass(Math.min(Number(first) / 1000, 1e12));
    return 0;
  },
);

const which = command(
  'which',
  {
    simulated: '',
    unknown: (written) => `Illegal option ${written.slice(0, 2)}\nUsage: /usr/bin/which [-a] args`,
  },
  function* (process, { operands }) {
    let status = 0;
    for (const name of operands) {
      const found = findProgram(process, new ShellState(process.env, []), name);
      if (typeof found === 'string') status = 1;
      else process.print(`${found.path}\n`);
    }
    return status;
  },
);

const clear = command('clear', { simulated: '' }, function* (process) {
  process.print('\x1b[H\x1b[2J\x1b[3J');
  return 0;
});

const nproc = command('nproc', { simulated: 'all' }, function* (process, { has }) {
  const { machine, container = '' } = process;
  const own = has('all') ? undefined : runtimeOf(machine)?.containers.get(container)?.config.cpuSet;
  process.print(`${own?.length ?? machine.description.cpus}\n`);
  return 0;
});

/**
 * Creates the executable form of `true` or `false`, which POSIX requires: `kubectl exec POD --
 * false`.
 */
const exitWith = (name: string, code: number): Program => ({
  name,
  *main() {
    return code;
  },
});

const pwd = command(
  'pwd',
  { simulated: 'P,physical', noEffect: 'L,logical' },
  function* (process, { has }) {
    process.print(`${has('P') ? process.files.follow(process.cwd) : process.cwd}\n`);
    return 0;
  },
);

export const systemCommands: readonly Program[] = [
  exitWith('true', 0),
  exitWith('false', 1),
  pwd,
  echo,
  printf,
  sleep,
  date,
  hostname,
  whoami,
  id,
  uname,
  arch,
  uptime,
  seq,
  yes,
  usleep,
  which,
  clear,
  nproc,
];
