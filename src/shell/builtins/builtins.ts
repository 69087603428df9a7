/** Builtins, the commands that run in the shell's own process: cd, export, read, test… */
import { checkNesting } from '../../kernel/limits.ts';
import { type Signal, normalizePath, parseSignal, signalNumbers } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { noEffectNote } from '../../lib/settings.ts';
import { compgen } from './compgen.ts';
import { moreBuiltins } from './directory-stack.ts';
import { parseArgs } from '../command.ts';
import { replaceShell, runExternal } from '../processes/children.ts';
import { splitForRead } from '../expansion/fields.ts';
import { findProgram } from '../processes/find-program.ts';
import { helpText } from './help.ts';
import type { Interpreter } from '../interpreter/interpreter.ts';
import { Jump } from '../interpreter/jump.ts';
import { evaluateTest } from './test-expression.ts';
import { bg, disown, fg, jobs, signalJob, wait } from './jobs.ts';
import { parseSecondsToMs } from '../numbers.ts';
import { optionBuiltins } from './options.ts';
import { formatPrintf } from './printf.ts';
import { readUntil } from '../streams/read-line.ts';
import { trap } from './trap.ts';
import { variableBuiltins } from './variables.ts';
import { isUnsimulatedSignal } from '../../host/processes/program.ts';
import { noteUnsimulatedFile } from '../../host/notes/unsimulated-files.ts';
import { maySignal } from '../../host/permissions/privileges.ts';
import { executeBit } from '../../host/permissions/identity.ts';
import { errnoMessage } from '../../host/files/errno.ts';
import { assumeDirectory, assumeInImage } from '../../host/runtime/stand-in/image-files.ts';
import { standInScopeOf } from '../../host/runtime/stand-in/scope.ts';

export type Builtin = (args: readonly string[], shell: Interpreter) => Coroutine<number>;

const number = (text: string | undefined, otherwise: number) =>
  text === undefined ? otherwise : Number(text) || 0;

// oxlint-disable-next-line require-yield -- builtins are coroutines, though most never wait
function* cd(words: readonly string[], shell: Interpreter): Coroutine<number> {
  const args = words.filter((word) => !/^(-[LP]|--)$/.test(word));
  const { process, state } = shell;
  const home = state.variables.get('HOME') ?? '/root';
  const wanted = args[1] === '-' ? (state.variables.get('OLDPWD') ?? home) : (args[1] ?? home);
  const at = normalizePath(wanted, process.cwd);
  const entry = process.files.stat(at);
  const isRefused = process.files.isRefused(at, executeBit);
  if (isRefused || (entry?.type !== 'directory' && !assumeDirectory(standInScopeOf(process), at))) {
    const problem = errnoMessage(isRefused ? 'EACCES' : entry === undefined ? 'ENOENT' : 'ENOTDIR');
    shell.printError(
      shell.isBash ? `cd: ${wanted}: ${problem}` : `cd: can't cd to ${wanted}: ${problem}`,
    );
    if (entry === undefined) noteUnsimulatedFile(process, at);
    return 1;
  }
  state.set('OLDPWD', process.cwd);
  process.cwd = words.includes('-P') ? process.files.follow(at) : at;
  if (args[1] === '-') shell.streams.stdout.write(`${at}\n`);
  return 0;
}

const byName = ([a]: [string, string], [b]: [string, string]) => (a < b ? -1 : 1);

function* read(args: readonly string[], shell: Interpreter): Coroutine<number> {
  const options = parseArgs(args, 'padntNu');
  const { state, streams, process } = shell;
  const prompt = options.value('p');
  if (options.has('s') && process.tty !== undefined && streams.stdin === process.stdin)
    streams.stderr.write(`${noEffectNote('flag', '-s', 'read')}\n`);
  if (prompt !== undefined && process.tty !== undefined) streams.stderr.write(prompt);
  const other = streams.others?.get(Number(options.value('u')));
  const { text: given, end } = yield* readUntil(
    other !== undefined && 'take' in other ? other : streams.stdin,
    (options.value('d') ?? '\n')[0] ?? '\0',
    number(options.value('n') ?? options.value('N'), Infinity),
    parseSecondsToMs(options.value('t') ?? ''),
  );
  // Without -r, a backslash escapes the next character.
  const line = options.has('r') ? given : given.replaceAll(/\\(.)/g, '$1');
  const ifs = state.variables.get('IFS');
  const list = options.value('a');
  if (list !== undefined) {
    const fields = splitForRead(line, Infinity, ifs);
    state.setArray(
      list,
      fields.map((field, i) => [String(i), field] as const),
    );
  } else if (options.operands.length === 0) state.set('REPLY', line);
  else {
    const fields = splitForRead(line, options.operands.length, ifs);
    options.operands.forEach((name, i) => state.set(name, fields[i] ?? ''));
  }
  return { whole: 0, input: 1, time: 142 }[end];
}

function* test(args: readonly string[], shell: Interpreter): Coroutine<number> {
  const words = args.slice(1);
  const closer = args[0] === '[' ? ']' : args[0] === '[[' ? ']]' : undefined;
  if (closer !== undefined && words.pop() !== closer) {
    shell.printError(`${args[0]}: missing \`${closer}'`);
    return 2;
  }
  const result = evaluateTest(words, shell.process, args[0] === '[[');
  if (typeof result === 'boolean') return result ? 0 : 1;
  shell.printError(`${args[0]}: ${result}`);
  return 2;
}

function* alias(args: readonly string[], { state, streams }: Interpreter): Coroutine<number> {
  const { operands, has } = parseArgs(args);
  for (const word of operands) {
    const at = word.indexOf('=');
    if (at > 0) state.aliases.set(word.slice(0, at), word.slice(at + 1));
    else streams.stdout.write(`alias ${word}='${state.aliases.get(word) ?? ''}'\n`);
  }
  if (operands.length === 0 || has('p')) {
    for (const [name, text] of [...state.aliases].toSorted(byName)) {
      streams.stdout.write(`alias ${name}='${text}'\n`);
    }
  }
  return 0;
}

function* source(args: readonly string[], shell: Interpreter): Coroutine<number> {
  const path = args[1];
  if (path === undefined) {
    shell.printError(`${args[0]}: filename argument required`);
    return 2;
  }
  const text = shell.process.files.read(normalizePath(path, shell.process.cwd));
  // `source <(kubectl completion bash)` changes nothing: the console has its own completion.
  if (text === undefined) {
    if (assumeInImage(standInScopeOf(shell.process), normalizePath(path, shell.process.cwd)))
      return 0;
    const isRefused = shell.process.files.isRefused(normalizePath(path, shell.process.cwd));
    shell.printError(`${path}: ${errnoMessage(isRefused ? 'EACCES' : 'ENOENT')}`);
    if (!isRefused) noteUnsimulatedFile(shell.process, path);
    return 1;
  }
  const { state } = shell;
  const { parameters, line } = state;
  const outer = state.variables.get('BASH_SOURCE');
  state.set('BASH_SOURCE', path);
  if (args.length > 2) state.parameters = [parameters[0] ?? 'sh', ...args.slice(2)];
  try {
    return yield* shell.source(text, 1);
  } catch (thrown) {
    if (thrown instanceof Jump && thrown.kind === 'return') return thrown.count;
    throw thrown;
  } finally {
    if (args.length > 2) state.parameters = parameters;
    if (outer === undefined) state.unset('BASH_SOURCE');
    else state.set('BASH_SOURCE', outer);
    state.line = line;
  }
}

const keywords =
  /^(if|then|elif|else|fi|for|select|while|until|do|done|case|in|esac|function|time|[!{}]|\[\[|\]\])$/;

/** Describes a command name in the three forms of `type -t`, `command -v` and `type`. */
function describeCommand(
  name: string,
  { process, state }: Interpreter,
): readonly [kind: string, short: string, long: string] | undefined {
  const text = state.aliases.get(name);
  if (text !== undefined) return ['alias', `alias ${name}='${text}'`, `aliased to \`${text}'`];
  if (state.functions.has(name)) return ['function', name, 'a function'];
  if (keywords.test(name)) return ['keyword', name, 'a shell keyword'];
  if (findBuiltin(name) !== undefined) return ['builtin', name, 'a shell builtin'];
  const found = findProgram(process, state, name);
  return typeof found === 'string' ? undefined : ['file', found.path, found.path];
}

function* type(args: readonly string[], shell: Interpreter): Coroutine<number> {
  const { operands, has } = parseArgs(args);
  const isShort = has('v') || has('p') || has('P');
  let status = 0;
  for (const name of operands) {
    const [kind, short, long] = describeCommand(name, shell) ?? [];
    if (kind === undefined) {
      if (!isShort && !has('t')) shell.printError(`${args[0]}: ${name}: not found`);
      status = 1;
    } else
      shell.streams.stdout.write(`${has('t') ? kind : isShort ? short : `${name} is ${long}`}\n`);
  }
  return status;
}

function* command(args: readonly string[], shell: Interpreter): Coroutine<number> {
  const [, name] = args;
  if (name === undefined) return 0;
  if (name === '-v' || name === '-V') return yield* type(args, shell);
  const words = args.slice(1);
  checkNesting(words.findIndex((word) => word !== 'command' && word !== 'builtin'));
  return yield* (
    findBuiltin(name)?.(words, shell) ?? runExternal(shell, { words, streams: shell.streams })
  );
}

/** `kill -l`: lists all signals, or converts between signal names and numbers. */
function listSignals(words: readonly string[], { streams: { stdout } }: Interpreter): number {
  if (words.length === 0)
    for (const [name, code] of Object.entries(signalNumbers))
      stdout.write(`${String(code).padStart(2)}) ${name}\n`);
  for (const word of words) {
    const isNumber = /^\d+$/.test(word);
    const signal = parseSignal(isNumber ? String(Number(word) % 128) : word);
    if (signal === undefined) return 1;
    stdout.write(`${isNumber ? signal.slice(3) : signalNumbers[signal]}\n`);
  }
  return 0;
}

function* kill(args: readonly string[], shell: Interpreter): Coroutine<number> {
  const words = args.slice(1);
  if (words.length === 0) {
    const usage = 'kill [-s sigspec | -n signum | -sigspec] pid | jobspec ... or kill -l [sigspec]';
    shell.streams.stderr.write(`kill: usage: ${usage}\n`);
    return 2;
  }
  if (words[0] === '-l') return listSignals(words.slice(1), shell);
  // Signal 0 is not sent: it only tests whether the process exists.
  let signal: Signal | undefined = 'SIGTERM';
  // `-s TERM` is `-TERM`.
  if (/^-[sn]$/.test(words[0] ?? '')) words.splice(0, 2, `-${words[1] ?? ''}`);
  if (/^-[A-Z0-9]/.test(words[0] ?? '')) {
    const wanted = (words.shift() as string).slice(1);
    const found = parseSignal(wanted);
    if (found === undefined && wanted !== '0') {
      shell.printError(
        isUnsimulatedSignal(wanted)
          ? `kill: the signal ${wanted} is not simulated in Kubarium`
          : `kill: ${wanted}: invalid signal specification`,
      );
      return 1;
    }
    signal = found;
  }
  let status = 0;
  for (const word of words) {
    const problem = sendSignal(word, signal, shell);
    if (problem === undefined) continue;
    shell.printError(`kill: ${problem}`);
    status = 1;
  }
  return status;
}

/** Sends a signal to a job or a process. Returns an error message if there is no such target. */
function sendSignal(
  word: string,
  signal: Signal | undefined,
  { process, state }: Interpreter,
): string | undefined {
  if (word.startsWith('%')) {
    const job = state.jobs.find(word);
    if (job === undefined) return `${word}: no such job`;
    if (signal !== undefined) signalJob(job, signal);
    return undefined;
  }
  if (!/^-?\d+$/.test(word)) return `${word}: arguments must be process or job IDs`;
  const target = process.machine.processByPid(Number(word), process);
  if (target === undefined) return `(${word}) - No such process`;
  if (!maySignal(process, target)) return `(${word}) - Operation not permitted`;
  if (signal !== undefined) target.kill(signal, process);
  return undefined;
}

function* history([, word]: readonly string[], { state, streams }: Interpreter): Coroutine<number> {
  if (word === '-c') state.history.splice(0);
  if (word?.startsWith('-')) return 0;
  const first = state.history.length - number(word, Infinity);
  for (const [at, line] of state.history.entries())
    if (at >= first) streams.stdout.write(`${String(at + 1).padStart(5)}  ${line}\n`);
  return 0;
}

function* evaluate(args: readonly string[], shell: Interpreter): Coroutine<number> {
  return yield* shell.source(args.slice(1).join(' '));
}

function* exec(args: readonly string[], shell: Interpreter): Coroutine<number> {
  const words = args.slice(args[1] === '--' ? 2 : 1);
  if (words.length === 0) return 0;
  throw new Jump('exit', yield* replaceShell(shell, words));
}

const jump = (kind: Jump['kind']): Builtin =>
  // oxlint-disable-next-line require-yield -- it never waits
  function* (args, shell) {
    const { state } = shell;
    const isLoop = kind === 'break' || kind === 'continue';
    if (isLoop && state.loops === 0) {
      if (state.isBash)
        shell.printError(`${kind}: only meaningful in a \`for', \`while', or \`until' loop`);
      return 0;
    }
    throw new Jump(kind, isLoop ? number(args[1], 1) : number(args[1], state.status) & 0xff);
  };

/** `printf -v` assigns to a variable. Without `-v`, the printf program runs. */
function* printf(args: readonly string[], shell: Interpreter): Coroutine<number> {
  const [, flag, name = '', format = '', ...values] = args;
  if (flag !== '-v') return yield* runExternal(shell, { words: args, streams: shell.streams });
  shell.state.set(name, formatPrintf(format, values, shell.process.site.clock));
  return 0;
}

/** Returns the builtin with this name, if any. */
export const findBuiltin = (name: string): Builtin | undefined =>
  Object.hasOwn(builtins, name) ? builtins[name] : undefined;

export const builtins: Readonly<Record<string, Builtin>> = {
  ...variableBuiltins,
  ...moreBuiltins,
  ...optionBuiltins,
  '.': source,
  ':': function* () {
    return 0;
  },
  '[': test,
  '[[': test,
  alias,
  bg,
  break: jump('break'),
  builtin: command,
  cd,
  command,
  compgen: function* (args, shell) {
    return compgen(args, shell, Object.keys(builtins));
  },
  // Does nothing: the console has its own completion, also for kubectl.
  complete: function* () {
    return 0;
  },
  continue: jump('continue'),
  disown,
  eval: evaluate,
  exec,
  exit: jump('exit'),
  false: function* () {
    return 1;
  },
  fg,
  help: function* ([, topic], { streams }) {
    const names = Object.keys(builtins).filter((name) => /^[a-z]/.test(name));
    streams.stdout.write(helpText(topic, names));
    return 0;
  },
  history,
  jobs,
  kill,
  logout: jump('exit'),
  printf,
  pwd: function* (args, { process: { files, cwd }, streams }) {
    streams.stdout.write(`${args.includes('-P') ? files.follow(cwd) : cwd}\n`);
    return 0;
  },
  read,
  return: jump('return'),
  shift: function* (args, { state }) {
    const [zero = 'sh', ...rest] = state.parameters;
    if (number(args[1], 1) > rest.length) return 1;
    state.parameters = [zero, ...rest.slice(number(args[1], 1))];
    return 0;
  },
  source,
  test,
  trap,
  true: function* () {
    return 0;
  },
  type,
  unalias: function* (args, { state }) {
    if (args[1] === '-a') state.aliases.clear();
    for (const name of args.slice(1)) state.aliases.delete(name);
    return 0;
  },
  wait,
};
