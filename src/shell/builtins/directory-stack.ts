/** The builtins pushd, popd, dirs, getopts and hash. */
import { normalizePath, type Process, type OutputSink } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { ShellState } from '../state.ts';

/** The part of the interpreter that these builtins use. */
interface Shell {
  readonly process: Process;
  readonly state: ShellState;
  readonly streams: { readonly stdout: OutputSink };
  printError(message: string): void;
}

const stacks = new WeakMap<object, string[]>();

function stackOf({ state }: Shell): string[] {
  const known = stacks.get(state) ?? [];
  stacks.set(state, known);
  return known;
}

function show(shell: Shell): number {
  const home = shell.state.variables.get('HOME') ?? '';
  const short = (path: string) =>
    home !== '' && (path === home || path.startsWith(`${home}/`))
      ? `~${path.slice(home.length)}`
      : path;
  shell.streams.stdout.write(`${[shell.process.cwd, ...stackOf(shell)].map(short).join(' ')}\n`);
  return 0;
}

/** Changes to the directory. Without an argument, swaps the top two directories. */
function* pushd([name, path]: readonly string[], shell: Shell): Coroutine<number> {
  const stack = stackOf(shell);
  const to = path ?? stack.shift();
  if (to === undefined) {
    shell.printError(`${name}: no other directory`);
    return 1;
  }
  const at = normalizePath(to, shell.process.cwd);
  if (shell.process.files.stat(at)?.type !== 'directory') {
    shell.printError(`${name}: ${to}: No such file or directory`);
    return 1;
  }
  stack.unshift(shell.process.cwd);
  shell.process.cwd = at;
  return show(shell);
}

function* popd([name]: readonly string[], shell: Shell): Coroutine<number> {
  const to = stackOf(shell).shift();
  if (to === undefined) {
    shell.printError(`${name}: directory stack empty`);
    return 1;
  }
  shell.process.cwd = to;
  return show(shell);
}

/** Parses the next option of the positional parameters. */
function* getopts(args: readonly string[], shell: Shell): Coroutine<number> {
  const [, options = '', name = '', ...given] = args;
  const { state } = shell;
  const words = given.length > 0 ? given : state.parameters.slice(1);
  const [index = 1, place = 1] = (state.variables.get('OPTIND') ?? '1').split('.').map(Number);
  const word = words[index - 1];
  const finish = (letter: string, status: number) => {
    state.set(name, letter);
    return status;
  };
  if (word === undefined || !/^-./.test(word) || word === '--') {
    state.set('OPTIND', String(index + (word === '--' ? 1 : 0)));
    return finish('?', 1);
  }
  const letter = word[place] ?? '';
  const at = options.indexOf(letter);
  const isLast = place + 1 >= word.length;
  const next = (steps: number) => state.set('OPTIND', String(index + steps));
  const isSilent = options.startsWith(':');
  if (at < 0 || letter === ':') {
    if (isLast) next(1);
    else state.set('OPTIND', `${index}.${place + 1}`);
    if (isSilent) state.set('OPTARG', letter);
    else shell.printError(`illegal option -- ${letter}`);
    return finish('?', 0);
  }
  if (options[at + 1] !== ':') {
    if (isLast) next(1);
    else state.set('OPTIND', `${index}.${place + 1}`);
    state.unset('OPTARG');
    return finish(letter, 0);
  }
  const value = isLast ? words[index] : word.slice(place + 1);
  next(isLast ? 2 : 1);
  if (value === undefined) {
    if (isSilent) state.set('OPTARG', letter);
    else shell.printError(`option requires an argument -- ${letter}`);
    return finish(isSilent ? ':' : '?', 0);
  }
  state.set('OPTARG', value);
  return finish(letter, 0);
}

/** Does nothing: the shell does not cache the paths of programs. */
function* hash(_args: readonly string[], _shell: Shell): Coroutine<number> {
  return 0;
}

function* dirs(_args: readonly string[], shell: Shell): Coroutine<number> {
  return show(shell);
}

export const moreBuiltins = { dirs, getopts, hash, popd, pushd };
