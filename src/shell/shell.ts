/**
 * `sh` and `bash`: interactive on a terminal, otherwise a script from `-c`, a file or standard
 * input.
 *
 * Simplified (Shell; note bashSyntax): bash has no `coproc`, no `lastpipe`, and no DEBUG or RETURN traps. `sh`
 * accepts all bash syntax.
 *
 * Simplified (Shell; note shellLimit): A brace expansion produces at most 200,000 words.
 */
import { type Process, type Program, normalizePath, Terminal } from '../host/index.ts';
import { reportToScreen } from '../host/terminals/screen-report.ts';
import type { Coroutine } from '../kernel/index.ts';
import { directExecArgs } from './processes/exec-optimization.ts';
import { inheritFunctions } from './processes/children.ts';
import { readLine } from './streams/read-line.ts';
import { expandHistory } from './syntax/history.ts';
import { Interpreter } from './interpreter/interpreter.ts';
import { Jump } from './interpreter/jump.ts';
import { lastPrompts } from './last-prompt.ts';
import { takeOptions } from './builtins/options.ts';
import { parse } from './syntax/parser.ts';
import { ShellState } from './state.ts';
import { type Script, ShellSyntaxError } from './syntax/syntax.ts';
import { runExitTrap, catchExit } from './builtins/trap.ts';
import { builtinOptionError } from './builtins/builtin-options.ts';
import { failWith } from './command.ts';
import { isStdinTerminal } from '../host/terminals/terminal.ts';

/** Creates the shell program. `bash` and `sh` differ in their messages and prompts. */
export const shell = (name: 'sh' | 'bash'): Program => ({
  name,
  main: (process) => run(process),
  becomes: directExecArgs,
});

function* run(process: Process): Coroutine<number> {
  const rest = process.args.slice(1);
  const state = new ShellState(process.env, []);
  state.origin = process;
  state.isBash = /(^|[-/])bash$/.test(process.args[0] ?? '');
  const problem = builtinOptionError('sh', rest);
  if (problem !== undefined) return failWith(process, problem, 2);
  const letters = takeOptions(rest, state);
  if (rest[0] === '--') rest.shift();
  const command = letters.includes('c') ? (rest.shift() ?? '') : undefined;
  state.parameters = [process.args[0] ?? 'sh', ...rest];
  inheritFunctions(process, state);
  if (command !== undefined) {
    if (rest.length > 0) state.parameters = rest;
    return yield* runText(new Interpreter(process, state), command);
  }
  const file = letters.includes('s') ? undefined : rest[0];
  if (file !== undefined) {
    const at = normalizePath(file, process.cwd);
    if (process.files.isRefused(at)) return failWith(process, `${file}: Permission denied`, 126);
    const text = process.files.read(at);
    const shell = new Interpreter(process, state);
    if (text === undefined) {
      process.printError(`${shell.name}: ${file}: No such file or directory\n`);
      return 127;
    }
    state.parameters = rest;
    state.set('BASH_SOURCE', file);
    return yield* runText(shell, text);
  }
  if (isStdinTerminal(process) || (process.tty !== undefined && letters.includes('i')))
    return yield* interact(process, state);
  return yield* runInput(new Interpreter(process, state));
}

/** Runs a script to its end or to `exit`, then runs the EXIT trap. */
function* runText(shell: Interpreter, text: string): Coroutine<number> {
  return yield* runExitTrap(shell, yield* catchExit(shell, shell.source(text)));
}

/** Runs commands from standard input as they arrive. A command can read the lines after its own. */
function* runInput(shell: Interpreter): Coroutine<number> {
  return yield* runExitTrap(shell, yield* catchExit(shell, eachCommand(shell)));
}

function* eachCommand(shell: Interpreter): Coroutine<number> {
  let pending = '';
  let first = 1;
  for (let number = 1; ; number += 1) {
    const line = yield* readLine(shell.streams.stdin);
    if (pending === '') first = number;
    // At the end of the input, run any incomplete command so that it reports its syntax error.
    if (line === undefined)
      return pending === '' ? shell.state.status : yield* shell.source(pending, first);
    shell.echo(line);
    pending = pending === '' ? line : `${pending}\n${line}`;
    const script = tryParse(shell, pending, first);
    if (script === 'incomplete') continue;
    if (script === undefined) return shell.state.status;
    pending = '';
    yield* shell.run(script);
  }
}

function* interact(process: Process, state: ShellState): Coroutine<number> {
  const shell = new Interpreter(process, state, process, true);
  const { tty } = process;
  const { commands } = process.machine;
  const isRemote = !(tty instanceof Terminal);
  process.hasJobControl = true;
  state.isInteractive = true;
  // On Ubuntu, bash-completion turns this on.
  state.options.add('extglob');
  const exitMessage = process.args[0]?.startsWith('-') ? 'logout' : 'exit';
  let wasInterrupted = false;
  process.trap = (signal) => {
    if (signal !== 'SIGINT') return signal === 'SIGTERM';
    wasInterrupted = true;
    if (tty?.isAtPrompt !== true) state.traps.pending.push('SIGINT');
    // At the prompt, an empty line wakes the read loop, which then prompts again.
    if (tty?.isAtPrompt) process.stdin.push('\n');
    return true;
  };
  yield* sourceStartupFiles(shell);
  let pending = '';
  let typed = '';
  let typedAt = '';
  for (;;) {
    if (tty !== undefined) tty.foreground = [process];
    process.printError(state.jobs.reapFinished());
    const isUnfinished = pending !== '';
    const text = isUnfinished ? '> ' : prompt(process, state);
    const at = process.site.clock;
    lastPrompts.set(process, { prompt: { text, at, typed, typedAt, isUnfinished }, state });
    if (isRemote) reportToScreen(process, { is: 'remote-prompt', text });
    process.print(text);
    if (tty !== undefined) {
      tty.status = state.status;
      tty.isAtPrompt = true;
    }
    let line = yield* readLine(shell.streams.stdin);
    if (tty !== undefined) tty.isAtPrompt = false;
    typed = isUnfinished ? `${typed}\n${line ?? ''}` : (line ?? '');
    if (!isUnfinished) typedAt = text;
    if (isRemote && line !== undefined && !wasInterrupted)
      reportToScreen(process, { is: 'remote-line', text: `${line}\n` });
    if (line !== undefined) {
      line = expandLine(shell, line, pending);
      if (line === undefined) continue;
    }
    if (wasInterrupted) {
      wasInterrupted = false;
      pending = '';
      state.status = 130;
      continue;
    }
    if (line === undefined) {
      process.print(shell.isBash ? `${exitMessage}\n` : '\n');
      return state.status;
    }
    shell.echo(line);
    pending = pending === '' ? line : `${pending}\n${line}`;
    const script = tryParse(shell, pending);
    if (script === 'incomplete') continue;
    const isCommand = pending.trim() !== '';
    if (isCommand) {
      state.history.push(pending);
      process.command = commands.begin(pending);
    }
    pending = '';
    try {
      if (script !== undefined) yield* shell.run(script);
    } catch (jump) {
      if (!(jump instanceof Jump)) throw jump;
      if (jump.kind === 'interrupt') state.status = jump.count;
      if (jump.kind === 'exit') {
        if (shell.isBash && process.parent !== undefined) process.print(`${exitMessage}\n`);
        return jump.count;
      }
    } finally {
      commands.settle(process);
      if (isCommand) commands.end(process.command, state.status);
    }
    wasInterrupted = false;
  }
}

/** Applies history expansion, and prints the result. Returns undefined if the line must not run. */
function expandLine(shell: Interpreter, line: string, pending: string): string | undefined {
  const { history, expandsHistory } = shell.state;
  const expansion = shell.isBash && expandsHistory && expandHistory(line, history, pending);
  if (!expansion) return line;
  if ('error' in expansion) {
    shell.printError(expansion.error);
    return undefined;
  }
  shell.process.print(`${expansion.text}\n`);
  reportToScreen(shell.process, { is: 'expansion', typed: line, expanded: expansion.text });
  if (!expansion.isOnlyPrinted) return expansion.text;
  history.push(expansion.text);
  return undefined;
}

/**
 * Sources ~/.bashrc in bash, after the profiles in a login shell.
 *
 * Simplified (Other commands; note etcEnvironment): Only an interactive login reads /etc/profile, /etc/profile.d, ~/.profile
 * and ~/.bash_profile. It reads all of them, and then ~/.bashrc. Nothing reads /etc/environment.
 */
function* sourceStartupFiles(shell: Interpreter): Coroutine {
  const { state, process } = shell;
  const home = state.variables.get('HOME');
  if (!shell.isBash || home === undefined) return;
  const isLogin = process.args[0]?.startsWith('-') === true;
  const parts = (process.files.list('/etc/profile.d') ?? [])
    .filter((name) => name.endsWith('.sh'))
    .map((name) => `/etc/profile.d/${name}`);
  const profiles = [...parts, '/etc/profile', `${home}/.profile`, `${home}/.bash_profile`];
  for (const path of [...(isLogin ? profiles : []), `${home}/.bashrc`]) {
    const text = process.files.read(path);
    if (text !== undefined) yield* shell.source(text);
  }
}

function tryParse(
  shell: Interpreter,
  text: string,
  firstLine = 1,
): Script | 'incomplete' | undefined {
  try {
    return parse(text, firstLine);
  } catch (problem) {
    if (!(problem instanceof ShellSyntaxError)) throw problem;
    if (problem.isIncomplete) return 'incomplete';
    shell.state.line = problem.line;
    shell.printError(problem.message);
    shell.state.status = 2;
    return undefined;
  }
}

/** Returns the default PS1 of bash (as Debian's images set it), of dash or of BusyBox. */
function defaultPrompt(process: Process): string {
  const isBash = /(^|\/)bash$/.test(process.args[0] ?? '');
  if (process.files.read('/etc/debian_version') === undefined) {
    return isBash ? 'bash-5.2\\$ ' : '\\w \\$ ';
  }
  return isBash ? '\\u@\\h:\\w\\$ ' : '\\$ ';
}

/** Each shell reads the hostname once, so a new hostname shows only after a new login. */
const hosts = new WeakMap<Process, string>();

function hostOf(process: Process): string {
  const known = hosts.get(process);
  if (known !== undefined) return known;
  const host = process.files.read('/etc/hostname')?.trim() ?? process.machine.name;
  hosts.set(process, host);
  return host;
}

function prompt(process: Process, state: ShellState): string {
  const template = state.variables.get('PS1') ?? defaultPrompt(process);
  const home = state.variables.get('HOME') ?? '/root';
  const { cwd } = process;
  const short =
    home !== '/' && (cwd === home || cwd.startsWith(`${home}/`))
      ? `~${cwd.slice(home.length)}`
      : cwd;
  return template
    .replaceAll('\\u', process.user)
    .replaceAll('\\h', hostOf(process))
    .replaceAll('\\w', short)
    .replaceAll('\\W', short.slice(short.lastIndexOf('/') + 1) || '/')
    .replaceAll('\\$', process.user === 'root' ? '#' : '$');
}
