/** The shell interpreter. Follows POSIX.1-2017, 2.9, with the messages of bash and ash. */
import { callOnTrampoline, trampoline } from '../../kernel/trampoline.ts';
import { describePanic, isOverflow } from '../../kernel/panic.ts';
import { LimitError, Nesting } from '../../kernel/limits.ts';
import type { Process } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { type Builtin, findBuiltin } from '../builtins/builtins.ts';
import {
  runExternal,
  runInBackground,
  runPipeline,
  substituteCommand,
  startSubshell,
  waitForForeground,
} from '../processes/children.ts';
import { assign } from '../variables/assign.ts';
import { type Expansion, expandAssigned, expandWords, singleQuoted } from '../expansion/expand.ts';
import { ExpansionError, UnsetParameterError } from '../expansion/expansion-error.ts';
import { countSteps, throttle } from '../limits/step-limits.ts';
import { Jump } from './jump.ts';
import { commandsBeforeError, printSyntaxError } from '../syntax/syntax-errors.ts';
import { parse } from '../syntax/parser.ts';
import { PipeFiles } from '../streams/pipe-files.ts';
import { redirect } from '../streams/redirect.ts';
import type { ShellState } from '../state.ts';
import { sharedSink, type Streams } from '../streams/streams.ts';
import {
  type AndOr,
  type Assignment,
  type Command,
  hasSubstitution,
  isSingleCompound,
  type Pipeline,
  type Redirection,
  type Script,
  ShellSyntaxError,
} from '../syntax/syntax.ts';
import { runPendingTraps, handleFailure, runExitTrap, catchExit } from '../builtins/trap.ts';
import { errorPrefix, formatTimes, quoteForTrace } from './reporting.ts';
import { runCompound } from './compound.ts';
import { builtinOptionError, builtinOptionNote } from '../builtins/builtin-options.ts';
import { releaseOutputs } from '../../host/processes/background-writers.ts';
import { noteLimit } from '../../host/notes/limit-notes.ts';
import { noteBashSyntax } from '../syntax/bash-syntax.ts';
import { markRoles, roleOf } from '../processes/stand-in-roles.ts';

/** The maximum nesting depth of function calls and of sourced files. */
const maxDepth = 200;
/** The maximum depth of running commands. A call of a function takes about three. */
const maxCommandDepth = 2_000;
/** The number of nested commands that share the JavaScript stack. */
const commandsPerStack = 16;

function withBoundedStack(running: Coroutine<number>, depth: number): Coroutine<number> {
  if (depth % commandsPerStack !== 0) return running;
  return depth === commandsPerStack ? trampoline(running) : callOnTrampoline(running);
}

/** Returns the redirections of a script's last command and, in a group, of its last command. */
function finalRedirectionsOf(script: Script): (readonly Redirection[])[] {
  const item = script.at(-1);
  const [last, other] = (item?.rest.at(-1)?.pipeline ?? item?.first)?.commands ?? [];
  if (last === undefined || other !== undefined || last.type === 'function') return [];
  return [last.redirections, ...(last.type === 'group' ? finalRedirectionsOf(last.body) : [])];
}

export class Interpreter {
  readonly process: Process;
  readonly state: ShellState;
  streams: Streams;
  readonly pipeFiles: PipeFiles;
  /** The aliases being expanded, which are not expanded again. */
  private readonly expanding = new Set<string>();
  /** The redirections of the commands with which the process ends. */
  private finalRedirections: readonly (readonly Redirection[])[] = [];
  /** The nesting depth of `source` calls. */
  private sources = 0;
  private readonly nesting = new Nesting(maxCommandDepth, 'levels of nested commands');
  /** True for interactive shells, which put their jobs in the terminal's foreground. */
  readonly hasJobControl: boolean;

  constructor(process: Process, state: ShellState, streams?: Streams, hasJobControl = false) {
    this.process = process;
    this.state = state;
    this.pipeFiles = new PipeFiles(process);
    this.streams = streams ?? process;
    this.hasJobControl = hasJobControl;
  }

  /** The name that starts the shell's own messages. */
  get name(): string {
    return (this.process.args[0] ?? 'sh').replace(/^-/, '').replace(/^.*\//, '');
  }

  get isBash(): boolean {
    return this.state.isBash;
  }

  /** Whether a name is a builtin, a function or an alias, and so needs no PATH search. */
  isInternal(name: string): boolean {
    const { functions, aliases } = this.state;
    return findBuiltin(name) !== undefined || functions.has(name) || aliases.has(name);
  }

  /** Creates the interpreter of a subshell. */
  fork(process: Process, state: ShellState, streams: Streams): Interpreter {
    const copy = new Interpreter(process, state, streams);
    for (const name of this.expanding) copy.expanding.add(name);
    return copy;
  }

  printError(message: string, stderr = this.streams.stderr): void {
    noteLimit(this.process, message);
    stderr.write(`${errorPrefix(this.process, this.state)}: ${message}\n`);
  }

  /** Parses and runs a text. For a syntax error, prints it and returns 2. */
  *source(text: string, firstLine = this.state.line): Coroutine<number> {
    if (this.sources >= maxDepth) {
      this.printError(`maximum source nesting level exceeded (${maxDepth})`);
      this.state.status = 1;
      throw new Jump('interrupt', 1);
    }
    this.sources += 1;
    try {
      return yield* this.read(text, firstLine);
    } finally {
      this.sources -= 1;
    }
  }

  private *read(text: string, firstLine: number): Coroutine<number> {
    let script: Script;
    try {
      script = parse(text, firstLine);
    } catch (problem) {
      if (!(problem instanceof ShellSyntaxError)) throw problem;
      if (!this.state.options.has('noexec')) yield* this.run(commandsBeforeError(text));
      printSyntaxError(this, text, problem);
      this.state.status = 2;
      return 2;
    }
    markRoles(this.process, script);
    if (this.nesting.depth === 0) this.finalRedirections = finalRedirectionsOf(script);
    let read = 0;
    for (const item of script) {
      const { to = 0 } = item;
      if (to > read) {
        const end = text.indexOf('\n', to - 1) + 1 || text.length + 1;
        this.echo(text.slice(read, end - 1));
        read = end;
      }
      if (!this.state.options.has('noexec') || this.hasJobControl) yield* this.andOr(item);
    }
    return this.state.status;
  }

  /** `set -v`: prints input lines as they are read. */
  echo(lines: string): void {
    if (this.state.options.has('verbose')) this.streams.stderr.write(`${lines}\n`);
  }

  /** `set -x`: prints commands as they run. */
  trace(words: readonly string[]): void {
    const { options, variables } = this.state;
    if (!options.has('xtrace')) return;
    const shown = words.map((word) => (this.isBash ? quoteForTrace(word) : word));
    this.streams.stderr.write(`${variables.get('PS4') ?? '+ '}${shown.join(' ')}\n`);
  }

  *run(script: Script): Coroutine<number> {
    for (const item of script) yield* this.andOr(item);
    return this.state.status;
  }

  private *andOr(item: AndOr): Coroutine {
    if (item.isBackground) return yield* runInBackground(this, item);
    yield* this.pipeline(item.first, item.rest.length > 0);
    for (const [index, { operator, pipeline }] of item.rest.entries()) {
      if ((this.state.status === 0) !== (operator === '&&')) continue;
      yield* this.pipeline(pipeline, index < item.rest.length - 1);
    }
  }

  private *pipeline(pipeline: Pipeline, isTested: boolean): Coroutine {
    if (countSteps(this.process)) yield* throttle(this.process);
    const { state } = this;
    const { site } = this.process;
    const { commands, isNegated, isTimed } = pipeline;
    const { now: from } = site;
    const running = this.runCommands(commands);
    const codes = yield* isTested || isNegated ? this.asCondition(running) : running;
    const status =
      (state.options.has('pipefail') ? codes.findLast((code) => code !== 0) : codes.at(-1)) ?? 0;
    if (isTimed === true) this.streams.stderr.write(formatTimes(site.now - from));
    state.setArray(
      'PIPESTATUS',
      codes.map((code, at) => [String(at), String(code)]),
    );
    state.status = isNegated ? Number(status === 0) : status;
    if (state.traps.pending.isReady) yield* runPendingTraps(this);
    if (
      status !== 0 &&
      !isTested &&
      !isNegated &&
      !state.isInCondition &&
      !isSingleCompound(commands)
    )
      yield* handleFailure(this, status);
  }

  private *runCommands(commands: readonly Command[]): Coroutine<number[]> {
    const [only] = commands;
    return commands.length === 1 && only !== undefined
      ? [yield* this.command(only)]
      : yield* runPipeline(this, commands);
  }

  /** Runs to the end of the script or to `exit`. */
  *runToExit(script: Script): Coroutine<number> {
    this.finalRedirections = finalRedirectionsOf(script);
    return yield* runExitTrap(this, yield* catchExit(this, this.run(script)));
  }

  private *command(command: Command): Coroutine<number> {
    const { streams, pipeFiles } = this;
    const { count } = pipeFiles;
    let readers: readonly Process[];
    let status: number;
    this.nesting.enter();
    try {
      status = yield* withBoundedStack(this.perform(command), this.nesting.depth);
    } finally {
      this.nesting.leave();
      if (this.streams !== streams) pipeFiles.keepFrom(count);
      readers = pipeFiles.closeFrom(count);
    }
    if (readers.length > 0) yield* waitForForeground(this, readers);
    return status;
  }

  private *perform(command: Command): Coroutine<number> {
    const { standInRole } = this.state;
    try {
      if (command.type === 'simple') {
        this.state.standInRole = roleOf(this.process, this.state, command);
        return yield* this.simple(command);
      }
      if (command.type === 'function') {
        this.state.functions.set(command.name, command);
        return 0;
      }
      return (yield* this.redirected(command.redirections, () => runCompound(this, command))) ?? 1;
    } catch (problem) {
      if (problem instanceof LimitError || isOverflow(problem)) {
        // Ends the whole command line, since a loop around this command would only fail again.
        this.printError(describePanic(problem as Error));
        this.state.status = 1;
        throw new Jump('interrupt', 1);
      }
      if (!(problem instanceof ExpansionError)) throw problem;
      this.printError(problem.message);
      if (problem instanceof UnsetParameterError && !this.hasJobControl) throw new Jump('exit', 1);
      return 1;
    } finally {
      this.state.standInRole = standInRole;
    }
  }

  /**
   * Runs with redirections. Without any, it uses the shell's own streams, so `exec` changes last.
   */
  private *redirected<R>(
    redirections: readonly Redirection[],
    run: () => Coroutine<R>,
  ): Coroutine<R | undefined> {
    if (redirections.length === 0) return yield* run();
    const streams = yield* this.redirect(redirections);
    return streams === undefined ? undefined : yield* this.within(streams, run);
  }

  private *redirect(redirections: readonly Redirection[]): Coroutine<Streams | undefined> {
    const streams = yield* redirect(this, redirections);
    if (streams !== undefined && this.finalRedirections.includes(redirections))
      this.closeOtherOutputs(streams);
    return streams;
  }

  /** Closes the outputs that the shell will not write to again, so that their readers need not wait for it. */
  private closeOtherOutputs({ stdout, stderr, others }: Streams): void {
    const more = [...(others?.values() ?? [])].filter((stream) => 'write' in stream);
    releaseOutputs(this.process, [stdout, stderr, ...more]);
  }

  /** Like `within`, but leaves the shell's streams in place if they are the same. */
  private *with<R>(streams: Streams, run: () => Coroutine<R>): Coroutine<R> {
    const { stdin, stdout, stderr } = this.streams;
    const isSame =
      streams.stdin === stdin &&
      streams.stdout === stdout &&
      streams.stderr === stderr &&
      streams.others === this.streams.others;
    return yield* isSame ? run() : this.within(streams, run);
  }

  /** Runs a coroutine with other streams, then restores the old ones. */
  private *within<R>(streams: Streams, run: () => Coroutine<R>): Coroutine<R> {
    const before = this.streams;
    this.streams = streams;
    try {
      return yield* run();
    } finally {
      this.streams = before;
    }
  }

  /** Runs a condition, in which `set -e` is ignored. */
  *asCondition<R>(running: Coroutine<R>): Coroutine<R> {
    const { isInCondition: isTested } = this.state;
    this.state.isInCondition = true;
    try {
      return yield* running;
    } finally {
      this.state.isInCondition = isTested;
    }
  }

  private *simple(command: Command & { type: 'simple' }): Coroutine<number> {
    this.state.line = command.line;
    const [first, more] = command.words[0] ?? [];
    const name = first?.type === 'text' && !first.isQuoted && more === undefined ? first.text : '';
    const alias = this.expanding.has(name) ? undefined : this.state.aliases.get(name);
    if (alias === undefined) return yield* this.runSimple(command);
    // An alias may expand to a list. The remaining words become arguments of its last command.
    const words: string[] = [];
    for (const { name: variable, value } of command.assignments)
      words.push(`${variable}=${singleQuoted(yield* expandAssigned(value, this.expansion))}`);
    words.push(
      alias,
      ...(yield* expandWords(command.words.slice(1), this.expansion)).map(singleQuoted),
    );
    this.expanding.add(name);
    try {
      return (
        (yield* this.redirected(command.redirections, () => this.source(words.join(' ')))) ?? 1
      );
    } finally {
      this.expanding.delete(name);
    }
  }

  private *runSimple(command: Command & { type: 'simple' }): Coroutine<number> {
    const words = yield* expandWords(command.words, this.expansion);
    const streams = yield* this.redirect(command.redirections);
    if (streams === undefined) return 1;
    const [name] = words;
    if (name === undefined) {
      for (const assignment of command.assignments) {
        yield* assign(this.expansion, assignment);
        this.trace([`${assignment.name}=${this.state.variables.get(assignment.name) ?? ''}`]);
      }
      return command.words.length > 0 || hasSubstitution(command) ? this.state.status : 0;
    }
    this.trace(words);
    this.state.recordCommand(words);
    const body = this.state.functions.get(name)?.body;
    const builtin = body === undefined ? findBuiltin(name) : undefined;
    if (body === undefined && builtin === undefined) {
      const assignments: Record<string, string> = {};
      for (const assignment of command.assignments) {
        assignments[assignment.name] = yield* expandAssigned(assignment.value, this.expansion);
      }
      return yield* runExternal(this, { words, assignments, streams });
    }
    // Assignments before a function or builtin apply only while it runs: `IFS=, read a b`.
    const { variables, exported } = this.state;
    const temporaryExports = command.assignments.filter((one) => !exported.has(one.name));
    for (const one of temporaryExports) exported.add(one.name);
    const before = command.assignments.map(({ name: own }) => [own, variables.get(own)] as const);
    for (const assignment of command.assignments) yield* assign(this.expansion, assignment);
    try {
      return yield* this.runInternal(command, words, streams, body ?? (builtin as Builtin));
    } finally {
      for (const one of temporaryExports) exported.delete(one.name);
      for (const [own, value] of before) {
        if (value === undefined) variables.delete(own);
        else variables.set(own, value);
      }
    }
  }

  /** Runs a function or a builtin. */
  // oxlint-disable-next-line max-params -- a command before and after expansion
  private *runInternal(
    command: Command & { type: 'simple' },
    words: readonly string[],
    streams: Streams,
    what: Command | Builtin,
  ): Coroutine<number> {
    if (typeof what !== 'function')
      return yield* this.with(streams, () => this.callFunction(what, words));
    noteBashSyntax(this, words[0]);
    const problem = words[1]?.startsWith('-')
      ? builtinOptionError(words[0] ?? '', words.slice(1))
      : undefined;
    if (problem !== undefined)
      return yield* this.with(streams, () => this.refuse(`${words[0]}: ${problem}`));
    const note = builtinOptionNote(words);
    if (note !== undefined) {
      noteLimit(this.process, note);
      streams.stderr.write(`${note}\n`);
    }
    // `exec` without a command redirects the shell's own streams.
    if (words[0] === 'exec' && words.length === 1) {
      this.streams = streams;
      this.closeOtherOutputs(streams);
    }
    // Expand the values first: `local x=$x` reads the outer variable.
    const declared: Assignment[] = [];
    for (const one of command.declared ?? []) {
      const text = yield* expandAssigned(one.value, this.expansion);
      declared.push({ ...one, value: [{ type: 'text', text, isQuoted: true }] });
    }
    const status = yield* this.with(streams, () => what(words, this));
    for (const one of declared) yield* assign(this.expansion, one, words);
    return status;
  }

  private *refuse(message: string): Coroutine<number> {
    this.printError(message);
    return 2;
  }

  private *callFunction(body: Command, words: readonly string[]): Coroutine<number> {
    if (this.state.locals.length >= maxDepth) {
      // This is bash's message for FUNCNEST. Without FUNCNEST, real bash overflows its stack.
      this.printError(`${words[0]}: maximum function nesting level exceeded (${maxDepth})`);
      this.state.status = 1;
      throw new Jump('interrupt', 1);
    }
    const before = this.state.parameters;
    this.state.parameters = [before[0] ?? this.name, ...words.slice(1)];
    this.state.locals.push(new Map());
    this.state.makeLocal('FUNCNAME');
    this.state.set('FUNCNAME', words[0] ?? '');
    try {
      return yield* this.command(body);
    } catch (jump) {
      if (jump instanceof Jump && jump.kind === 'return') return jump.count;
      throw jump;
    } finally {
      this.state.parameters = before;
      for (const restore of this.state.locals.pop()?.values() ?? []) restore();
    }
  }

  get expansion(): Expansion {
    return {
      process: this.process,
      state: this.state,
      substitute: (script) => substituteCommand(this, script),
      fileOf: (script) => this.fileOf(script),
      pipeTo: (script) =>
        this.pipeFiles.pipeTo((stdin) =>
          startSubshell(this, script, {
            ...this.streams,
            stdin,
            stdout: sharedSink(this.streams.stdout),
          }),
        ),
    };
  }

  private *fileOf(script: Script): Coroutine<string> {
    return this.pipeFiles.fileWith(yield* substituteCommand(this, script));
  }
}
