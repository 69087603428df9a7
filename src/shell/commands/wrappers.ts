/** Commands that run another command: env, timeout, nice, numactl, stdbuf, watch, xargs, sudo and su. */
import { identityOf } from '../../host/permissions/identity.ts';
import {
  type Process,
  type Program,
  type Signal,
  select,
  parseSignal,
  sleep as pass,
  take,
} from '../../host/index.ts';
import { defaultPath, loginEnvironment } from '../../host/processes/login.ts';
import { outsideCloneNote } from '../../host/notes/outside-repositories.ts';
import type { Coroutine } from '../../kernel/index.ts';
import {
  command,
  failWith,
  parseDurationMs,
  splitLines,
  readOperand,
  notSimulatedError,
} from '../command.ts';
import { argvFor, findCommand } from '../processes/find-program.ts';
import { adviceForMissing } from '../processes/missing-programs.ts';
import { invalidNumberError } from '../numbers.ts';
import { ShellState } from '../state.ts';
import { Collector, sharedSink } from '../streams/streams.ts';
import { lookupAccount, sudoRulesOf } from './accounts.ts';
import { quoteForError } from './gnu.ts';
import { isUnsimulatedSignal } from '../../host/processes/program.ts';
import { refuseNotSimulated } from '../../host/processes/options.ts';
import { claimRoot, isRestricted } from '../../host/permissions/privileges.ts';
import { isAuditedView } from '../../host/files/checked-files.ts';
import { hasStrictPermissions } from '../../host/permissions/strict-permissions.ts';
import { showNote } from '../../host/notes/not-simulated.ts';

function printEnvironment(process: Process): number {
  for (const [name, value] of Object.entries(process.env)) process.print(`${name}=${value}\n`);
  return 0;
}

const env = command(
  'env',
  { simulated: 'i,ignore-environment u,unset=', stopsAtOperand: true },
  function* (process, { operands, has, values }) {
    const words = operands.slice(Number(operands[0] === '-'));
    const variables: Record<string, string> =
      has('i') || operands[0] === '-' ? {} : { ...process.env };
    for (const name of values('u')) delete variables[name];
    while (words[0]?.includes('=')) {
      const [name = '', value = ''] = words.shift()?.split(/=(.*)/s) ?? [];
      variables[name] = value;
    }
    process.env = variables;
    if (words.length === 0) return printEnvironment(process);
    return yield* execCommand(process, words);
  },
);

const printenv = command('printenv', { simulated: '' }, function* (process, { operands }) {
  if (operands.length === 0) return printEnvironment(process);
  let status = 0;
  for (const name of operands) {
    const value = process.env[name];
    if (value === undefined) status = 1;
    else process.print(`${value}\n`);
  }
  return status;
});

function reportMissing(process: Process, args: readonly string[]): number {
  const [name = ''] = args;
  const isSudo = process.args[0] === 'sudo';
  const problem = `failed to run command ${quoteForError(process, name)}: No such file or directory`;
  failWith(process, isSudo ? `${name}: command not found` : problem);
  const advice = outsideCloneNote(process, args) ?? adviceForMissing(process, name);
  if (advice !== undefined) process.printError(`${advice}\n`);
  return isSudo ? 1 : 127;
}

/** Replaces the process's program with another command. Returns only if that is missing. */
export function* execCommand(process: Process, args: readonly string[]): Coroutine<number> {
  const found = findCommand(process, new ShellState(process.env, []), args);
  if (typeof found === 'string') return reportMissing(process, args);
  return yield* process.exec({ program: found.program, args: argvFor(found, args) });
}

/** Runs another command with the same streams. Returns its exit code. */
export function* runCommand(
  process: Process,
  args: readonly string[],
  options: {
    timeoutMs?: number;
    /** The signal to send at the timeout, and the delay before SIGKILL follows. */
    signal?: Signal;
    killMs?: number;
    stdin?: Process['stdin'];
    collector?: Collector;
    /** Whether a signal also ends the caller. By default, the caller waits for the command to exit. */
    endsOnSignal?: boolean;
    /** For an init, which outlives every signal: returns the processes that it passes one on to. */
    signalTargets?: (child: Process) => readonly Process[];
    user?: string;
    /** Whether the command is a shell that starts as a login shell. */
    isLogin?: boolean;
    env?: Readonly<Record<string, string>>;
  } = {},
): Coroutine<number | 'timeout'> {
  const [name = ''] = args;
  const found = findCommand(process, new ShellState(process.env, []), args);
  if (typeof found === 'string') return reportMissing(process, args);
  const stdout = options.collector ?? sharedSink(process.stdout);
  const child = process.machine.spawn({
    program: found.program,
    args: options.isLogin ? [`-${name}`, ...args.slice(1)] : argvFor(found, args),
    parent: process,
    ...(options.user === undefined ? {} : asUser(process, options.user, options.env)),
    stdin: options.stdin ?? process.stdin,
    stdout,
    stderr: options.collector ?? sharedSink(process.stderr),
    ...(process.tty === undefined || options.collector !== undefined ? {} : { tty: process.tty }),
  });
  process.trap = (signal) => {
    const { signalTargets, endsOnSignal } = options;
    for (const target of signalTargets?.(child) ?? [child]) target.kill(signal);
    return signalTargets !== undefined || (signal !== 'SIGINT' && !endsOnSignal);
  };
  const ended = yield* select([child.exit], options.timeoutMs);
  if (ended === undefined) {
    child.kill(options.signal ?? 'SIGTERM');
    // The command may exit slowly or ignore the signal.
    const late = yield* select([child.exit], options.killMs);
    if (late === undefined) {
      child.kill('SIGKILL');
      yield* take(child.exit);
    }
    return options.signal === 'SIGKILL' || late === undefined ? 137 : 'timeout';
  }
  return (ended.value as number | undefined) ?? child.exitCode ?? 0;
}

/**
 * Returns the spawn options for another user. On a server, home, identity and environment all
 * change.
 */
function asUser(process: Process, user: string, given: Process['env'] = {}) {
  const { env, machine, container } = process;
  const own = { ...given, USER: user, LOGNAME: user };
  if (container !== undefined || machine.description.role === 'workstation') {
    const files = container === undefined && user === 'root' ? machine.files : process.files;
    return { user, files, env: { ...env, ...own } };
  }
  const { home = '/root', identity = identityOf(user) } = lookupAccount(machine.files, user) ?? {};
  const login = loginEnvironment(user, home);
  return { user, identity, files: machine.files, env: { ...login, ...own } };
}

const timeout = command(
  'timeout',
  {
    simulated: 'k,kill-after= s,signal=',
    noEffect: 'foreground t',
    noted: 'preserve-status v,verbose',
    stopsAtOperand: true,
  },
  function* (process, { operands, value }) {
    const [asked, killAfter] = [value('s') ?? 'TERM', value('k')];
    const signal = parseSignal(asked);
    if (isUnsimulatedSignal(asked)) throw notSimulatedError(`the signal ${asked}`, 125);
    if (signal === undefined)
      return failWith(process, `${quoteForError(process, asked)}: invalid signal`, 125);
    const [limit, ...args] = operands;
    if (limit === undefined || args.length === 0) return failWith(process, 'missing operand', 125);
    const timeoutMs = parseDurationMs(limit);
    const killMs = killAfter === undefined ? undefined : parseDurationMs(killAfter);
    if (timeoutMs === undefined || (killAfter !== undefined && killMs === undefined))
      throw invalidNumberError(
        process,
        timeoutMs === undefined ? limit : (killAfter ?? ''),
        'invalid time interval ',
        125,
      );
    const code = yield* runCommand(process, args, {
      // A duration of 0 disables the timeout.
      ...(timeoutMs === 0 ? {} : { timeoutMs }),
      signal,
      ...(killMs === undefined ? {} : { killMs }),
    });
    return code === 'timeout' ? 124 : code;
  },
);

/** Just runs the command, because output is never buffered here. */
const stdbuf = command(
  'stdbuf',
  { simulated: '', noEffect: 'e,error= i,input= o,output=', stopsAtOperand: true },
  function* (process, { operands }) {
    if (operands.length === 0) return failWith(process, 'missing operand', 125);
    return yield* execCommand(process, operands);
  },
);

/** Just runs the command, because processes do not compete for the CPU here. */
const nice = command(
  'nice',
  { simulated: '', noEffect: 'n,adjustment=', number: 'n', stopsAtOperand: true },
  function* (process, { operands: words, value }) {
    const n = value('n') ?? '10';
    if (!/^[-+]?\d+$/.test(n)) throw invalidNumberError(process, n, 'invalid adjustment ', 125);
    if (words.length === 0) {
      process.print('0\n');
      return 0;
    }
    return yield* execCommand(process, words);
  },
);

/** Just runs the command, because a machine has one NUMA node here. */
const numactl = command(
  'numactl',
  {
    simulated: '',
    noEffect: 'i,interleave= l,localalloc m,membind= N,cpunodebind= p,preferred=',
    noted: 'C,physcpubind= H,hardware s,show',
    stopsAtOperand: true,
  },
  function* (process, { operands }) {
    if (operands.length === 0) return failWith(process, 'missing command');
    return yield* execCommand(process, operands);
  },
);

const watch = command(
  'watch',
  {
    simulated: 'g,chgexit n,interval= t,no-title x,exec',
    noEffect: 'c,color',
    noted: 'b,beep d,differences=? p,precise w,no-wrap',
    stopsAtOperand: true,
  },
  function* (process, { operands: words, has, value }) {
    let seconds = Number(value('n') ?? 2);
    if (words.length === 0) return failWith(process, 'missing command');
    const args = words.length === 1 && !has('x') ? ['sh', '-c', words[0] as string] : words;
    if (!(seconds >= 0)) return failWith(process, 'failed to parse argument: interval');
    seconds = Math.min(Math.max(seconds, 0.1), 4_294_967);
    for (let first: string | undefined; ;) {
      const collector = new Collector();
      yield* runCommand(process, args, { collector, endsOnSignal: true });
      const title = has('t') ? '' : `Every ${seconds.toFixed(1)}s: ${words.join(' ')}\n\n`;
      process.print(`\x1b[H\x1b[2J${title}${collector.text}`);
      first ??= collector.text;
      if (has('g') && collector.text !== first) return 0;
      yield* pass(seconds * 1000);
    }
  },
);

const xargs = command(
  'xargs',
  {
    simulated: `0,null a,arg-file= d,delimiter= i,replace=? I= L= n,max-args= r,no-run-if-empty
    t,verbose`,
    noted: 'P,max-procs=',
    counts: 'nLP',
    stopsAtOperand: true,
  },
  function* (process, words) {
    const input = yield* readOperand(process, words.value('a') ?? '-');
    if (input === undefined) return 1;
    const replace = words.has('i') ? words.value('i') || '{}' : words.value('I');
    const fixed = words.operands.length === 0 ? ['echo'] : words.operands;
    const separator = words.has('0') ? '\0' : words.value('d')?.replace('\\n', '\n');
    const items =
      separator !== undefined
        ? (input.endsWith(separator)
            ? input.slice(0, input.length - separator.length)
            : input
          ).split(separator)
        : replace === undefined && !words.has('L')
          ? unquotedWords(input)
          : splitLines(input);
    if (items.length === 0 && (words.has('r') || replace !== undefined)) return 0;
    const size =
      replace === undefined
        ? Number(words.value('n') ?? words.value('L') ?? Math.max(items.length, 1))
        : 1;
    if (size === 0) throw invalidNumberError(process, '0', 'invalid argument');
    let status = 0;
    for (let i = 0; i < Math.max(items.length, 1); i += size) {
      const chunk = items.slice(i, i + size);
      const args =
        replace === undefined
          ? [...fixed, ...(words.has('L') ? chunk.flatMap(unquotedWords) : chunk)]
          : fixed.map((word) => word.replaceAll(replace, chunk[0] ?? ''));
      if (words.has('t'))
        process.printError(`${args.map((arg) => (/\s/.test(arg) ? `'${arg}'` : arg)).join(' ')}\n`);
      const code = yield* runCommand(process, args, { endsOnSignal: true });
      if (code !== 0) status = 123;
    }
    return status;
  },
);

/** Splits input into words as xargs does, removing quotes such as those of `jq` without `-r`. */
const unquotedWords = (text: string): string[] =>
  (text.match(/(?:"[^"\n]*"|'[^'\n]*'|\\.|\S)+/g) ?? []).map((word) =>
    word.replaceAll(/"([^"]*)"|'([^']*)'|\\(.)/g, '$1$2$3'),
  );

const sudoUsage = [
  'usage: sudo -h | -K | -k | -V',
  'usage: sudo -v [-ABkNnS] [-g group] [-h host] [-p prompt] [-u user]',
  'usage: sudo -l [-ABkNnS] [-g group] [-h host] [-p prompt] [-U user] [-u user] [command [arg ...]]',
  'usage: sudo [-ABbEHkNnPS] [-r role] [-t type] [-C num] [-D directory] [-g group] [-h host] ' +
    '[-p prompt] [-R directory] [-T timeout] [-u user] [VAR=value] [-i | -s] [command [arg ...]]',
]
  .map((line) => `${line}\n`)
  .join('');

const sudoCdHint = `sudo: "cd" is a shell built-in command, it cannot be run directly.
sudo: the -s option may be used to run a privileged shell.
sudo: the -D option may be used to run a command in a specific directory.
`;

/** Returns the variables that sudo sets even with -E. */
const sudoVariables = ({ user, identity }: Process): Process['env'] => ({
  PATH: defaultPath,
  SUDO_USER: user,
  SUDO_UID: String(identity.uid),
  SUDO_GID: String(identity.gid),
});

/** Escapes a word for the shell of -i and -s, which expands only variables. */
const escapeForShell = (word: string): string => word.replaceAll(/[^\w$-]/gu, '\\$&');

/** Runs a command or a shell (-i, -s) as root. It never asks for a password. */
const sudo = command(
  'sudo',
  {
    simulated: 'E,preserve-env e,edit i,login s,shell u,user= v,validate',
    noEffect: 'H,set-home k,reset-timestamp n,non-interactive p,prompt= S,stdin',
    stopsAtOperand: true,
  },
  function* (process, { operands, has, value }) {
    const args = [...operands];
    const isShell = has('i') || has('s');
    const user = value('u') ?? 'root';
    if (has('e') && user !== 'root') throw notSimulatedError('-e with -u');
    if (has('e')) return Number(yield* runCommand(process, ['sudoedit', '--', ...args]));
    const env: Record<string, string> = has('E') ? { ...process.env } : {};
    const isStrict = hasStrictPermissions(process.files);
    if (isStrict) Object.assign(env, sudoVariables(process));
    // sudo is setuid: it looks for the command as root.
    if (isRestricted(process) || isAuditedView(process.files))
      process.files = process.machine.files;
    while (/^[A-Za-z_]\w*=/.test(args[0] ?? '')) {
      const [name = '', text = ''] = args.shift()?.split(/=(.*)/s) ?? [];
      env[name] = text;
    }
    if (args.length === 0 && !isShell && !has('v') && !has('k')) {
      process.printError(sudoUsage);
      return 1;
    }
    if (!isUser(process, user)) return failWith(process, `unknown user ${user}`);
    const rules = process.container
      ? undefined
      : sudoRulesOf(process.machine.files, process.user, process.identity);
    if (rules?.length === 0) {
      process.printError(`${process.user} is not in the sudoers file.\n`);
      return 1;
    }
    if (rules?.every((rule) => !rule.trimEnd().endsWith('ALL'))) showNote(process, 'sudoCommands');
    if (args.length === 0 && !isShell) return 0;
    // On the laptop, root shares the learner's home.
    if (has('i') && process.machine.description.role !== 'workstation')
      process.cwd = lookupAccount(process.files, user)?.home ?? process.cwd;
    const line = (isStrict ? args.map(escapeForShell) : args).join(' ');
    const words = isShell ? ['bash', ...(args.length === 0 ? [] : ['-c', line])] : args;
    const code = yield* runCommand(process, words, { user, env, isLogin: isStrict && has('i') });
    if (isStrict && words[0] === 'cd') process.printError(sudoCdHint);
    return code === 'timeout' ? 1 : code;
  },
);

const isUser = ({ files }: Process, user: string): boolean =>
  user === 'root' || `\n${files.read('/etc/passwd')}`.includes(`\n${user}:`);

/** Only root can switch users, because no account has a password. */
const su = command(
  'su',
  { simulated: 'c,command= l,login', noEffect: 's,shell=', noted: 'm,p,preserve-environment' },
  function* (process, { operands, has, value }) {
    const user = operands.find((word) => word !== '-') ?? 'root';
    if (!isUser(process, user)) {
      return failWith(
        process,
        `user ${user} does not exist or the user entry does not contain all the required fields`,
      );
    }
    if (!claimRoot(process)) return failWith(process, 'Authentication failure');
    const isLogin = has('l') || operands.includes('-');
    if (isLogin) {
      const { home = '/root' } = lookupAccount(process.files, user) ?? {};
      if (user === 'root' || process.files.stat(home)) process.cwd = home;
      else
        failWith(process, `warning: cannot change directory to ${home}: No such file or directory`);
    }
    return Number(
      yield* runCommand(process, has('c') ? ['bash', '-c', value('c') ?? ''] : ['bash'], {
        user,
        isLogin: isLogin && hasStrictPermissions(process.files),
      }),
    );
  },
);

/** The multi-call binary: its first argument names the command. */
export const busybox: Program = {
  name: 'busybox',
  *main(process) {
    const words = process.args.slice(1);
    if (words[0] === '--install') return refuseNotSimulated(process, words[0]);
    if (/^-(?!-(list|help)$)/.test(words[0] ?? '')) {
      process.printError(`${words[0]}: applet not found\n`);
      return 127;
    }
    if (/^(|-.*)$/.test(words[0] ?? '')) {
      const names = process.files.list('/bin') ?? [];
      process.print(
        words[0] === '--list' ? `${names.join('\n')}\n` : 'BusyBox multi-call binary.\n',
      );
      return 0;
    }
    return yield* execCommand(process, words);
  },
};

export const wrapperCommands: readonly Program[] = [
  env,
  printenv,
  timeout,
  nice,
  numactl,
  stdbuf,
  watch,
  xargs,
  sudo,
  su,
];
