/**
 * Starts and waits for a shell's child processes: programs, subshells, pipelines and jobs. Follows
 * POSIX.1-2017, 2.9.1–2.9.3 and 2.12.
 */
import { type Process, type Program, type Tty, take } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { holdOutputs, releaseOutputs } from '../../host/processes/background-writers.ts';
import { outsideCloneNote } from '../../host/notes/outside-repositories.ts';
import { expandAssigned, expandWords } from '../expansion/expand.ts';
import { ExpansionError } from '../expansion/expansion-error.ts';
import { argvFor, type FoundProgram, findCommand } from './find-program.ts';
import type { Interpreter } from '../interpreter/interpreter.ts';
import { Jump } from '../interpreter/jump.ts';
import { adviceForMissing } from './missing-programs.ts';
import { awaitProcessSlot } from '../limits/process-limit.ts';
import { parse } from '../syntax/parser.ts';
import type { ShellState } from '../state.ts';
import { chargeShellText } from '../limits/long-lines.ts';
import {
  Collector,
  type Pipe,
  inboxOf,
  makePipe,
  sharedSink,
  type Streams,
} from '../streams/streams.ts';
import type { AndOr, Command, Script } from '../syntax/syntax.ts';
import { dashEcho, hasDashEcho } from '../builtins/echo.ts';
import { lastPrompts } from '../last-prompt.ts';
import { noteLimit } from '../../host/notes/limit-notes.ts';
import { setStandInScope, standInScopeOf } from '../../host/runtime/stand-in/scope.ts';
import { standInLacksNote } from '../../host/runtime/stand-in/image-files.ts';
import { roleOf } from './stand-in-roles.ts';
import { hasCorrection } from '../../lib/corrections.ts';

/** `… &`: starts a job and does not wait for it. */
export function* runInBackground(shell: Interpreter, item: AndOr): Coroutine {
  yield* awaitProcessSlot(shell);
  const { commands } = item.first;
  const [only] = commands;
  const streams = {
    ...shell.streams,
    stdin: inboxOf(''),
    stdout: sharedSink(shell.streams.stdout),
  };
  let processes: readonly Process[] | undefined;
  if (item.rest.length === 0 && commands.length > 1) {
    processes = yield* startPipeline(shell, commands, streams);
  } else if (item.rest.length === 0 && only?.type === 'simple') {
    const process = yield* startDirectly(shell, only, streams);
    if (process !== undefined) processes = [process];
  } else if (item.rest.length === 0 && only?.type === 'subshell') {
    // `( … ) &` is one process, so that `kill $!` reaches its commands.
    const first = { ...item.first, commands: [{ ...only, type: 'group' as const }] };
    processes = [startSubshell(shell, [{ ...item, first, isBackground: false }], streams)];
  }
  processes ??= [startSubshell(shell, [{ ...item, isBackground: false }], streams)];
  processes.forEach(holdOutputs);
  const job = shell.state.jobs.add(processes, item.text ?? '');
  const { pid } = processes.at(-1) as Process;
  shell.state.lastBackground = pid;
  if (shell.hasJobControl) shell.streams.stderr.write(`[${job.number}] ${pid}\n`);
  shell.state.status = 0;
}

/** Runs a pipeline of several commands. Returns the exit status of each. */
export function* runPipeline(
  shell: Interpreter,
  commands: readonly Command[],
): Coroutine<number[]> {
  yield* awaitProcessSlot(shell);
  return yield* waitForForeground(shell, yield* startPipeline(shell, commands, shell.streams));
}

/** Starts the commands of a pipeline: programs directly, everything else in subshells. */
function* startPipeline(
  shell: Interpreter,
  commands: readonly Command[],
  streams: Streams,
): Coroutine<readonly Process[]> {
  const processes: Process[] = [];
  let { stdin } = streams;
  let previous: Pipe | undefined;
  for (const [index, command] of commands.entries()) {
    const isLast = index === commands.length - 1;
    const pipe = makePipe();
    const stdout = isLast ? sharedSink(streams.stdout) : pipe.sink;
    const own = { ...streams, stdin, stdout };
    const first = { isNegated: false, commands: [command] };
    const process =
      (command.type === 'simple' ? yield* startDirectly(shell, command, own) : undefined) ??
      startSubshell(shell, [{ first, rest: [], isBackground: false }], own, copyWithJobs(shell));
    const source = previous;
    // When the reader exits, the previous command gets a broken pipe.
    if (source !== undefined) process.onExit(() => source.closeReader());
    processes.push(process);
    previous = pipe;
    stdin = pipe.inbox;
  }
  return processes;
}

/** Starts a job's program without a subshell. Returns undefined if the command needs one. */
function* startDirectly(
  shell: Interpreter,
  command: Command & { type: 'simple' },
  streams: Streams,
): Coroutine<Process | undefined> {
  const { process, state } = shell;
  state.line = command.line;
  const [name] = command.words;
  const text = name?.length === 1 && name[0]?.type === 'text' ? name[0].text : undefined;
  if (text === undefined || shell.isInternal(text) || command.redirections.length > 0)
    return undefined;
  const found = findCommand(process, state, [text]);
  if (typeof found === 'string') return undefined;
  try {
    const words = yield* expandWords(command.words, shell.expansion);
    const assignments: Record<string, string> = {};
    for (const { name: variable, value } of command.assignments) {
      assignments[variable] = yield* expandAssigned(value, shell.expansion);
    }
    shell.trace(words);
    const role = roleOf(process, state, command);
    // A stand-in also looks at the arguments.
    const exact = role === undefined ? found : findCommand(process, state, words);
    const invocation = { words, assignments, streams, tty: process.tty };
    return launch(shell, typeof exact === 'string' ? found : exact, invocation, role);
  } catch (problem) {
    if (!(problem instanceof ExpansionError)) throw problem;
    // bash expands words in the child, so only that child fails and the rest of the job runs.
    shell.printError(problem.message);
    return startSubshell(shell, parse('exit 1'), streams);
  }
}

/** Waits for a foreground job. Returns the exit code of each process. */
export function* waitForForeground(
  shell: Interpreter,
  processes: readonly Process[],
): Coroutine<number[]> {
  return yield* inForeground(shell, processes, exitCodesOf(processes));
}

function* exitCodesOf(processes: readonly Process[]): Coroutine<number[]> {
  const codes: number[] = [];
  for (const process of processes) codes.push((yield* take(process.exit)) ?? process.exitCode ?? 0);
  return codes;
}

/** Runs a wait, during which Ctrl-C reaches the processes. */
function* inForeground<Result>(
  shell: Interpreter,
  processes: readonly Process[],
  waiting: Coroutine<Result>,
): Coroutine<Result> {
  // Only a shell with job control sets the foreground group. A script's commands stay in its group.
  const tty = shell.hasJobControl ? shell.process.tty : undefined;
  const before = tty?.foreground ?? [];
  if (tty !== undefined) tty.foreground = processes;
  const result = yield* waiting;
  if (tty !== undefined) {
    tty.foreground = before;
    // Ctrl-C also ends any loop around the interrupted command.
    if (processes.some(({ endedBy }) => endedBy === 'SIGINT')) throw new Jump('interrupt', 130);
  }
  return result;
}

/** Returns the state for a subshell that can list its parent's jobs. That of dash cannot. */
function copyWithJobs({ state, process }: Interpreter): ShellState {
  const copy = state.copy();
  const jobs = state.jobs.all.length > 0 ? state.jobs : state.parentJobs;
  if (jobs === undefined || !hasCorrection(process.machine, 'jobsInSubshells')) return copy;
  if (state.isBash || !hasDashEcho(process)) copy.parentJobs = jobs.copy();
  return copy;
}

/** Starts a subshell: a copy of the shell that runs a script in a new process. */
export function startSubshell(
  shell: Interpreter,
  script: Script,
  streams: Streams,
  state = shell.state.copy(),
): Process {
  const program: Program = {
    name: shell.name,
    *main(process) {
      return yield* shell.fork(process, state, streams).runToExit(script);
    },
  };
  return spawn(shell, { program, args: shell.process.args }, streams, shell.process.tty);
}

/** Runs a program and waits for it. Returns its exit code, or 126 or 127 if it cannot run. */
export function* runExternal(
  shell: Interpreter,
  { words, assignments = {}, streams }: Pick<Invocation, 'words' | 'streams'> & Partial<Invocation>,
): Coroutine<number> {
  const found = findCommand(shell.process, shell.state, words);
  if (typeof found === 'string') return reportLookupError(shell, words, found, streams);
  yield* awaitProcessSlot(shell);
  const { tty, stdout } = shell.process;
  const own = { ...streams, stdout: sharedSink(streams.stdout) };
  const child = launch(shell, found, {
    words,
    assignments,
    streams: own,
    tty: streams.stdout === stdout ? tty : undefined,
  });
  const [code] = yield* waitForForeground(shell, [child]);
  if (child.endedBy === 'SIGKILL') streams.stderr.write('Killed\n');
  return code ?? 0;
}

/** `exec`: replaces the shell with a program. Returns only if that cannot run. */
export function* replaceShell(shell: Interpreter, words: readonly string[]): Coroutine<number> {
  const { process, state, streams } = shell;
  const name = words[0] as string;
  const found = findCommand(process, state, words);
  if (typeof found === 'string') return reportLookupError(shell, words, found, streams);
  // An image's entry point script ends with another `exec`.
  const next = /^(ba)?sh$/.test(found.program.name) ? undefined : found.program.becomes?.(words);
  if (next !== undefined && next[0] !== name) return yield* replaceShell(shell, next);
  if (state.exportedFunctions.size > 0) exporters.set(process, state);
  shell.pipeFiles.keepFrom(0);
  releaseOutputs(process, [streams.stdout, streams.stderr]);
  lastPrompts.delete(process);
  process.ignoredSignals = [...new Set([...process.ignoredSignals, ...state.traps.ignored])];
  return yield* process.exec({
    program: found.program,
    args: argvFor(found, words),
    env: { ...state.environment },
    stdin: streams.stdin,
    stdout: streams.stdout,
    stderr: streams.stderr,
    tty: streams.stdout === process.stdout ? process.tty : undefined,
  });
}

/** Prints why a command cannot run. Returns 127 if it is missing, and otherwise 126. */
function reportLookupError(
  shell: Interpreter,
  words: readonly string[],
  error: string,
  { stderr }: Streams,
): number {
  const [name = ''] = words;
  const isUnknown = error === 'not found' && shell.isBash && !name.includes('/');
  shell.printError(`${name}: ${isUnknown ? 'command not found' : error}`, stderr);
  const isMissing = error === 'not found' || error === 'No such file or directory';
  const bare = name.replace(/^(\/usr)?\/s?bin\//, '');
  const advice = isMissing
    ? (standInLacksNote(shell.process, bare) ??
      outsideCloneNote(shell.process, words) ??
      adviceForMissing(shell.process, bare))
    : undefined;
  if (advice !== undefined) {
    noteLimit(shell.process, advice);
    stderr.write(`${advice}\n`);
  }
  return /not found$|^No such file/.test(error) ? 127 : 126;
}

/** The arguments, environment and streams with which a program starts. */
interface Invocation {
  readonly words: readonly string[];
  /** Environment variables for this program only. */
  readonly assignments: Readonly<Record<string, string>>;
  readonly streams: Streams;
  readonly tty: Tty | undefined;
}

function launch(
  shell: Interpreter,
  found: FoundProgram,
  invocation: Invocation,
  role = shell.state.standInRole,
): Process {
  const { words, assignments, streams, tty } = invocation;
  const args = argvFor(found, words);
  const isDashEcho = words[0] === 'echo' && !shell.isBash && hasDashEcho(shell.process);
  const child = spawn(
    shell,
    { program: isDashEcho ? dashEcho : found.program, args, assignments },
    streams,
    tty,
  );
  const scope = standInScopeOf(shell.process);
  if (scope && role) setStandInScope(child, { ...scope, role });
  return child;
}

function spawn(
  { process, state }: Interpreter,
  what: { program: Program; args: readonly string[]; assignments?: Invocation['assignments'] },
  { stdin, stdout, stderr }: Streams,
  tty: Tty | undefined,
): Process {
  if (state.exportedFunctions.size > 0) exporters.set(process, state);
  return process.machine.spawn({
    program: what.program,
    args: what.args,
    env: { ...state.environment, ...what.assignments },
    cwd: process.cwd,
    parent: process,
    stdin,
    stdout,
    stderr: sharedSink(stderr),
    ...(tty === undefined ? {} : { tty }),
  });
}

/** The shells that have run `export -f`. */
const exporters = new WeakMap<Process, ShellState>();

/** Copies the exported functions of the replaced shell, or of the nearest ancestor, into a new shell. */
export function inheritFunctions(process: Process | undefined, state: ShellState): void {
  if (process === undefined) return;
  const ancestor = exporters.get(process);
  if (ancestor === undefined) return inheritFunctions(process.parent, state);
  for (const [name, body] of ancestor.functions)
    if (ancestor.exportedFunctions.has(name)) state.functions.set(name, body);
}

/** Rewrites `$(<file)` as `$(cat <file)`. */
function rewriteFileRead(script: Script): Script {
  const [item] = script;
  const only = item?.first.commands[0];
  if (item === undefined || script.length > 1 || only?.type !== 'simple' || only.words.length > 0)
    return script;
  if (only.redirections[0]?.operator !== '<') return script;
  const reader: Command = { ...only, words: [[{ type: 'text', text: 'cat', isQuoted: true }]] };
  return [{ ...item, first: { ...item.first, commands: [reader] } }];
}

/** Command substitution, `$(…)`: runs a script and returns its output. */
export function* substituteCommand(shell: Interpreter, script: Script): Coroutine<string> {
  yield* awaitProcessSlot(shell);
  const collector = new Collector();
  collector.onGrowth = (length) => chargeShellText(shell.process, shell.state, length);
  const state = copyWithJobs(shell);
  if (state.isBash && !state.options.has('inherit_errexit')) state.options.delete('errexit');
  const process = startSubshell(
    shell,
    rewriteFileRead(script),
    { ...shell.streams, stdout: collector },
    state,
  );
  const [code] = yield* waitForForeground(shell, [process]);
  const { writers } = collector;
  yield* inForeground(shell, [...writers.members], writers.waitForNone());
  shell.state.status = code ?? 0;
  return collector.text;
}
