/** Runs the shell's syntax tree. Follows POSIX.1-2017, 2.9; names and messages as bash and ash. */
import type { Process } from '../host/index.ts';
import type { Coroutine } from '../kernel/index.ts';
import { type Builtin, findBuiltin } from './builtins.ts';
import {
  runExternal,
  runInBackground,
  runPipeline,
  substituteCommand,
  startSubshell,
  waitForForeground,
} from './children.ts';
import { assign } from './assign.ts';
import { type Expansion, expandText, expandWords, singleQuoted } from './expand.ts';
import { ExpansionProblem, MissingParameter } from './expansion-problem.ts';
import { isSpent, rest } from './effort.ts';
import { Jump } from './jump.ts';
import { linesBeforeMistake, tellMistake } from './mistakes.ts';
import { parse } from './parser.ts';
import { PipeFiles } from './pipe-files.ts';
import { redirect } from './redirect.ts';
import type { ShellState } from './state.ts';
import { shared, type Streams } from './streams.ts';
import {
  type AndOr,
  type Assignment,
  type Command,
  hasSubstitution,
  isList,
  type Pipeline,
  type Redirection,
  type Script,
  SyntaxProblem,
} from './syntax.ts';
import { act, actOnError, actOnExit, toExit } from './trap.ts';
import { placeOf, times, traced } from './reporting.ts';
import { compound } from './compound.ts';

/** So many functions may have called each other, or files sourced. */
const deepest = 200;

export class Interpreter {
  readonly process: Process;
  readonly state: ShellState;
  streams: Streams;
  readonly pipeFiles: PipeFiles;
  /** Aliases whose text runs: in it they are none. */
  private readonly expanding = new Set<string>();
  /** How many texts are read, one inside the other. */
  private sources = 0;
  /** Interactive shells have it: they give the terminal to their jobs. */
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

  /** Whether a name is the shell's own matter: no program need be looked for. */
  isOwn(name: string): boolean {
    const { functions, aliases } = this.state;
    return findBuiltin(name) !== undefined || functions.has(name) || aliases.has(name);
  }

  /** The same shell in another process: a subshell. */
  copyIn(process: Process, state: ShellState, streams: Streams): Interpreter {
    const copy = new Interpreter(process, state, streams);
    for (const name of this.expanding) copy.expanding.add(name);
    return copy;
  }

  complain(message: string, stderr = this.streams.stderr): void {
    stderr.write(`${placeOf(this.process, this.state)}: ${message}\n`);
  }

  /** Parses and runs a text; a syntax error is printed and gives 2. */
  *source(text: string, firstLine = this.state.line): Coroutine<number> {
    if (this.sources >= deepest) {
      this.complain(`maximum source nesting level exceeded (${deepest})`);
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
      if (!(problem instanceof SyntaxProblem)) throw problem;
      if (!this.state.options.has('noexec')) yield* this.run(linesBeforeMistake(text));
      tellMistake(this, text, problem);
      this.state.status = 2;
      return 2;
    }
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

  /** `set -v`: lines are shown as they are read. */
  echo(lines: string): void {
    if (this.state.options.has('verbose')) this.streams.stderr.write(`${lines}\n`);
  }

  /** `set -x`: commands are shown as they run. */
  trace(words: readonly string[]): void {
    const { options, variables } = this.state;
    if (!options.has('xtrace')) return;
    const shown = words.map((word) => (this.isBash ? traced(word) : word));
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
    if (isSpent(this.process)) yield* rest(this.process);
    const { state } = this;
    const { site } = this.process;
    const { commands, isNegated, isTimed } = pipeline;
    const { now: from } = site;
    const running = this.codesOf(commands);
    const codes = yield* isTested || isNegated ? this.tested(running) : running;
    const status =
      (state.options.has('pipefail') ? codes.findLast((code) => code !== 0) : codes.at(-1)) ?? 0;
    if (isTimed === true) this.streams.stderr.write(times(site.now - from));
    state.setArray(
      'PIPESTATUS',
      codes.map((code, at) => [String(at), String(code)]),
    );
    state.status = isNegated ? Number(status === 0) : status;
    if (state.traps.pending.isReady) yield* act(this);
    if (status !== 0 && !isTested && !isNegated && !state.isTested && !isList(commands))
      yield* actOnError(this, status);
  }

  private *codesOf(commands: readonly Command[]): Coroutine<number[]> {
    const [only] = commands;
    return commands.length === 1 && only !== undefined
      ? [yield* this.command(only)]
      : yield* runPipeline(this, commands);
  }

  /** Runs to the end of the script or to `exit`. */
  *runToExit(script: Script): Coroutine<number> {
    return yield* actOnExit(this, yield* toExit(this, this.run(script)));
  }

  private *command(command: Command): Coroutine<number> {
    const { streams, pipeFiles } = this;
    const { count } = pipeFiles;
    let readers: readonly Process[];
    let status: number;
    try {
      status = yield* this.perform(command);
    } finally {
      if (this.streams !== streams) pipeFiles.keepFrom(count);
      readers = pipeFiles.closeFrom(count);
    }
    if (readers.length > 0) yield* waitForForeground(this, readers);
    return status;
  }

  private *perform(command: Command): Coroutine<number> {
    try {
      if (command.type === 'simple') return yield* this.simple(command);
      if (command.type === 'function') {
        this.state.functions.set(command.name, command);
        return 0;
      }
      return (yield* this.redirected(command.redirections, () => compound(this, command))) ?? 1;
    } catch (problem) {
      if (!(problem instanceof ExpansionProblem)) throw problem;
      this.complain(problem.message);
      if (problem instanceof MissingParameter && !this.hasJobControl) throw new Jump('exit', 1);
      return 1;
    }
  }

  /** Without redirections the streams are the shell's own, and `exec` may change them for good. */
  private *redirected<R>(
    redirections: readonly Redirection[],
    run: () => Coroutine<R>,
  ): Coroutine<R | undefined> {
    if (redirections.length === 0) return yield* run();
    const streams = yield* redirect(this, redirections);
    return streams === undefined ? undefined : yield* this.within(streams, run);
  }

  /** The same, where the streams may be those that the shell has. */
  private *with<R>(streams: Streams, run: () => Coroutine<R>): Coroutine<R> {
    const { stdin, stdout, stderr } = this.streams;
    const isSame =
      streams.stdin === stdin &&
      streams.stdout === stdout &&
      streams.stderr === stderr &&
      streams.others === this.streams.others;
    return yield* isSame ? run() : this.within(streams, run);
  }

  /** Runs something with other streams. */
  private *within<R>(streams: Streams, run: () => Coroutine<R>): Coroutine<R> {
    const before = this.streams;
    this.streams = streams;
    try {
      return yield* run();
    } finally {
      this.streams = before;
    }
  }

  /** A condition: `set -e` does not end it. */
  *tested<R>(running: Coroutine<R>): Coroutine<R> {
    const { isTested } = this.state;
    this.state.isTested = true;
    try {
      return yield* running;
    } finally {
      this.state.isTested = isTested;
    }
  }

  private *simple(command: Command & { type: 'simple' }): Coroutine<number> {
    this.state.line = command.line;
    const [first, more] = command.words[0] ?? [];
    const name = first?.type === 'text' && !first.isQuoted && more === undefined ? first.text : '';
    const alias = this.expanding.has(name) ? undefined : this.state.aliases.get(name);
    if (alias === undefined) return yield* this.plain(command);
    // Its text may be a whole list; the words behind it are its last command's.
    const words: string[] = [];
    for (const { name: variable, value } of command.assignments)
      words.push(`${variable}=${singleQuoted(yield* expandText(value, this.expansion))}`);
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

  private *plain(command: Command & { type: 'simple' }): Coroutine<number> {
    const words = yield* expandWords(command.words, this.expansion);
    const streams = yield* redirect(this, command.redirections);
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
    this.state.remember(words);
    const body = this.state.functions.get(name)?.body;
    const builtin = body === undefined ? findBuiltin(name) : undefined;
    if (body === undefined && builtin === undefined) {
      const assignments: Record<string, string> = {};
      for (const assignment of command.assignments) {
        assignments[assignment.name] = yield* expandText(assignment.value, this.expansion);
      }
      return yield* runExternal(this, { words, assignments, streams });
    }
    // What stands before a function or a builtin is so for that one: `IFS=, read a b`.
    const { variables, exported } = this.state;
    const lent = command.assignments.filter((one) => !exported.has(one.name));
    for (const one of lent) exported.add(one.name);
    const before = command.assignments.map(({ name: own }) => [own, variables.get(own)] as const);
    for (const assignment of command.assignments) yield* assign(this.expansion, assignment);
    try {
      return yield* this.own(command, words, streams, body ?? (builtin as Builtin));
    } finally {
      for (const one of lent) exported.delete(one.name);
      for (const [own, value] of before) {
        if (value === undefined) variables.delete(own);
        else variables.set(own, value);
      }
    }
  }

  /** A function, or a builtin. */
  // oxlint-disable-next-line max-params -- a command, as it was written and as it is meant
  private *own(
    command: Command & { type: 'simple' },
    words: readonly string[],
    streams: Streams,
    what: Command | Builtin,
  ): Coroutine<number> {
    if (typeof what !== 'function') return yield* this.with(streams, () => this.call(what, words));
    // `exec` without a command: what follows reads and writes there.
    if (words[0] === 'exec' && words.length === 1) this.streams = streams;
    // Values are expanded first: `local x=$x` reads the outer one.
    const declared: Assignment[] = [];
    for (const one of command.declared ?? []) {
      const text = yield* expandText(one.value, this.expansion);
      declared.push({ ...one, value: [{ type: 'text', text, isQuoted: true }] });
    }
    const status = yield* this.with(streams, () => what(words, this));
    for (const one of declared) yield* assign(this.expansion, one, words);
    return status;
  }

  private *call(body: Command, words: readonly string[]): Coroutine<number> {
    if (this.state.locals.length >= deepest) {
      // bash's words where FUNCNEST says how deep; without it, it dies of its own stack.
      this.complain(`${words[0]}: maximum function nesting level exceeded (${deepest})`);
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
      for (const bringBack of this.state.locals.pop()?.values() ?? []) bringBack();
    }
  }

  get expansion(): Expansion {
    return {
      process: this.process,
      state: this.state,
      substitute: (script) => substituteCommand(this, script),
      fileOf: (script) => this.fileOf(script),
      pipeTo: (script) =>
        this.pipeFiles.leadingTo((stdin) =>
          startSubshell(this, script, {
            ...this.streams,
            stdin,
            stdout: shared(this.streams.stdout),
          }),
        ),
    };
  }

  private *fileOf(script: Script): Coroutine<string> {
    return this.pipeFiles.holding(yield* substituteCommand(this, script));
  }
}
