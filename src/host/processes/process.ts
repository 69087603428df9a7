import { LimitError } from '../../kernel/limits.ts';
import type { Coroutine } from '../../kernel/coroutine.ts';
import {
  type CoroutineRequestHandler,
  type Site,
  CoroutineRunner,
  type SeededRandom,
  type TimerHandle,
  blocked,
} from '../../kernel/index.ts';
import { isPanic, describePanic, isOverflow } from '../../kernel/panic.ts';
import { tracePanic } from './panic-record.ts';
import type { Cgroup } from '../cpu/cgroup.ts';
import { takeLaunchMs } from '../cpu/launch-costs.ts';
import type { Files } from '../files/files.ts';
import { type Identity, identityOf, isCapable } from '../permissions/identity.ts';
import { Inbox, type Source } from './inbox.ts';
import type { Machine } from '../machine.ts';
import {
  type Daemon,
  type HostRequest,
  type Program,
  type SelectResult,
  type Signal,
  select,
  signalNumbers,
} from './program.ts';
import { exitCodeOnSignal } from './sigterm.ts';
import type { NetNamespace } from '../net/socket.ts';
import type { Tty } from '../terminals/terminal.ts';
import { auditedFiles, isAuditedView, strictFiles } from '../files/checked-files.ts';
import { FileRefusedError } from '../permissions/file-refusals.ts';
import { minPauseMs, OutputMeter } from '../terminals/output-meter.ts';
import { type LimitNote, noteLimit } from '../notes/limit-notes.ts';
import { currentCommand, isServingCommand, reportChange } from './command-tracer.ts';
import { workCosts, type Workload } from '../cpu/work-budget.ts';
import type { WriterSet } from './writer-set.ts';
import { isSystemProgram } from '../files/users-files.ts';

/** A destination for a process's output: a pipe, a terminal or a log. */
export interface OutputSink {
  /** Returns false if the reader is gone (EPIPE). */
  write(text: string): boolean;
  readonly isPipe?: boolean | undefined;
  /** Whether it discards everything, like /dev/null. */
  readonly isNull?: boolean | undefined;
  /** Whether the reader is behind. Writes still succeed, but the writer pauses at its next wait. */
  readonly isFull?: (() => boolean) | undefined;
  /** Called when the writer exits. */
  end(): void;
  /** The absolute path of the regular file that it writes to, if any. */
  readonly file?: string | undefined;
  /** Returns why the file's storage has refused the last write, if it has. */
  readonly failure?: (() => string | undefined) | undefined;
  /** Set if its reader also waits for background jobs. */
  readonly writers?: WriterSet<Process> | undefined;
}

/** The options for starting a process. */
export interface SpawnOptions {
  readonly program: Program;
  /** args[0] is the command's own name. */
  readonly args: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly cwd?: string;
  readonly user?: string;
  /**
   * The credentials that file modes are checked against. Without them, the identity is derived from
   * `user` and modes are not enforced.
   */
  readonly identity?: Identity;
  readonly parent?: Process;
  readonly files?: Files;
  readonly net?: NetNamespace;
  readonly stdin?: Inbox<string>;
  readonly stdout?: OutputSink;
  readonly stderr?: OutputSink;
  /** A container's executables by absolute path. A machine has its own (`machine.programs`). */
  readonly programs?: Readonly<Record<string, Program>>;
  /** The id of its container. The container's first process is the init of that PID namespace. */
  readonly container?: string;
  /** Defaults to the parent's. */
  readonly cgroup?: Cgroup;
  /** Its PID namespace, if that is not its container's own. `host` sees all processes. */
  readonly pidNamespace?: string;
  readonly isInit?: boolean;
  /** Set if its errors go to a log instead of the user. Defaults to the parent's. */
  readonly limitNote?: LimitNote | undefined;
  /** The terminal that it is attached to. */
  readonly tty?: Tty;
  /** The setup time before the program starts, such as for a login or runc's namespaces. */
  readonly setUpMs?: number;
  /** The visitor's call that it helps to answer. Defaults to the one being received, or the parent's. */
  readonly call?: number | undefined;
  /** The typed command that it belongs to. Defaults to the parent's. */
  readonly command?: number;
  /** Set for the shell of a terminal, a script or an ssh session. */
  readonly isUsers?: boolean;
}

/** The program that replaces a process's own, and the settings that change with it. */
export type Replacement = Pick<Process, 'program' | 'args'> &
  Partial<Pick<Process, 'env' | 'stdin' | 'stdout' | 'stderr' | 'tty'>>;

export const nullSink: OutputSink = { isNull: true, write: () => true, end: () => undefined };

type ProcessEvent =
  | { readonly type: 'begin' }
  | { readonly type: 'wake' }
  | { readonly type: 'exit'; readonly code: number }
  | { readonly type: 'timeout'; readonly round: number }
  | { readonly type: 'daemon'; readonly event: unknown };

/** A running program: arguments, environment, files, standard streams, signals, an exit code. */
export class Process {
  readonly machine: Machine;
  readonly site: Site;
  readonly pid: number;
  readonly parent: Process | undefined;
  program: Program;
  args: readonly string[];
  env: Readonly<Record<string, string>>;
  cwd: string;
  /** The permission bits that are cleared on files that it creates. */
  umask: number;
  user: string;
  identity: Identity;
  files: Files;
  readonly net: NetNamespace;
  stdin: Inbox<string>;
  stdout: OutputSink;
  stderr: OutputSink;
  readonly programs: Readonly<Record<string, Program>> | undefined;
  readonly container: string | undefined;
  /** Undefined outside containers. */
  readonly cgroup: Cgroup | undefined;
  /** The workload that pays for its work. The machine's own services have none. */
  readonly workload: Workload | undefined;
  /** Its PID namespace. With undefined or `host`, it sees all processes of the machine. */
  readonly pidNamespace: string | undefined;
  readonly isInit: boolean;
  readonly limitNote: LimitNote | undefined;
  tty: Tty | undefined;
  readonly startedAt: number;
  /** The visitor's call that it helps to answer, or 0. */
  readonly call: number;
  /** The typed command that it belongs to, or 0. An interactive shell has its latest. */
  command: number;
  /** Whether it descends from one of the user's shells, outside containers and installers. */
  readonly isUsers: boolean;
  /** Yields the exit code once the process has exited. */
  readonly exit = new Inbox<number>();
  exitCode: number | undefined;
  /** The signal that ended it, if one did. */
  endedBy: Signal | undefined;
  /** The time at which its coroutine's current wait ends, if it has a timeout. */
  timeoutAt: number | undefined;
  /** Whether it is an interactive shell. Each child is then a separate job for Ctrl-C. */
  hasJobControl = false;
  daemon: Daemon | undefined;
  /** A coroutine's signal handler. Returns true if it handled the signal. */
  trap: ((signal: Signal) => boolean) | undefined;
  /** The signals that an earlier program of this process has chosen to ignore, as `nohup` does. */
  ignoredSignals: readonly Signal[] = [];
  /** The sinks that it started with, and closes at its exit. */
  private readonly ownSinks: readonly OutputSink[];
  private outputMeter: OutputMeter | undefined;
  /** The event that resumes the coroutine, while its output delays that. */
  private delayed: TimerHandle | undefined;
  private readonly address: number;
  /** The active timers, by the event that they deliver. */
  private readonly timers = new Map<object, TimerHandle>();
  private readonly exitListeners: ((process: Process) => void)[] = [];
  private runner: CoroutineRunner | undefined;
  private waiting: readonly Source[] = [];
  private round = 0;
  private isWaking = false;
  /** The owner of the CPU that it uses while its workload's budget holds it back. */
  private pause: object | undefined;

  /** The operations that block it, and the events that they hold back. */
  private blocks: { count: number; readonly events: ProcessEvent[] } | undefined;

  /** Called only by the machine. Use `machine.spawn`. */
  constructor(machine: Machine, pid: number, spawn: SpawnOptions) {
    this.machine = machine;
    this.site = machine.site;
    this.pid = pid;
    this.parent = spawn.parent;
    this.program = spawn.program;
    this.args = spawn.args;
    this.env = spawn.env ?? spawn.parent?.env ?? {};
    this.cwd = spawn.cwd ?? spawn.parent?.cwd ?? '/';
    this.umask = spawn.parent?.umask ?? 0o022;
    this.user = spawn.user ?? spawn.parent?.user ?? 'root';
    const inherited = spawn.user === undefined ? spawn.parent?.identity : undefined;
    this.identity = spawn.identity ?? inherited ?? identityOf(this.user);
    const files = spawn.files ?? spawn.parent?.files ?? machine.files;
    const isUnchecked = spawn.identity === undefined || isCapable(this.identity, 'DAC_OVERRIDE');
    this.files = this.checkedFiles(files) ?? (isUnchecked ? files : files.as(this.identity));
    this.net = spawn.net ?? spawn.parent?.net ?? machine.net;
    this.stdin = spawn.stdin ?? closedInbox();
    this.stdout = spawn.stdout ?? nullSink;
    this.stderr = spawn.stderr ?? spawn.stdout ?? nullSink;
    this.ownSinks = this.stderr === this.stdout ? [this.stdout] : [this.stdout, this.stderr];
    this.programs = spawn.programs ?? spawn.parent?.programs;
    this.container = spawn.container ?? spawn.parent?.container;
    this.cgroup = spawn.cgroup ?? spawn.parent?.cgroup;
    this.pidNamespace = spawn.pidNamespace ?? spawn.container ?? spawn.parent?.pidNamespace;
    this.limitNote = spawn.limitNote ?? spawn.parent?.limitNote;
    this.isInit = spawn.isInit ?? false;
    this.tty = spawn.tty ?? (spawn.stdout === undefined ? spawn.parent?.tty : undefined);
    this.startedAt = this.site.now;
    this.call = spawn.call ?? (machine.calls.current || (spawn.parent?.call ?? 0));
    this.command = spawn.command ?? spawn.parent?.command ?? 0;
    this.isUsers =
      spawn.isUsers ??
      (spawn.parent?.isUsers === true &&
        !this.container &&
        !isSystemProgram(spawn.parent.program.name));
    this.address = this.site.register(this);
    this.workload = machine.budget.workloadFor(this);
    this.workload?.add(this);
  }

  /** Returns its own view of the machine's files, if its identity has `checks`. */
  private checkedFiles(given: Files): Files | undefined {
    const { checks } = this.identity;
    const { files } = this.machine;
    if (checks === undefined) return undefined;
    if (checks === 'strict') return strictFiles(files, this);
    // After chroot or nsenter, it has other files.
    if (given !== files && !isAuditedView(given)) return undefined;
    return auditedFiles(files, this, (path) => this.machine.rootUseListener?.(this, path));
  }

  /** The random numbers of its program, which no other program or container affects. */
  get random(): SeededRandom {
    return this.site.randomFor('program', `${this.program.name} ${this.container ?? ''}`);
  }

  /** The name by which a note points to it, such as `deployment/web`. */
  get workloadName(): string {
    return this.workload?.name ?? this.machine.name;
  }

  /** Whether its `main` is on the stack. */
  get isExecuting(): boolean {
    return this.runner?.isRunning === true;
  }

  /** Its PID inside its own namespace. */
  get visiblePid(): number {
    return this.isInit ? 1 : this.pid;
  }

  /** Whether it is in the host's PID namespace. */
  get isInHostPidNamespace(): boolean {
    return (this.pidNamespace ?? 'host') === 'host';
  }

  /** Returns its PID as `viewer` sees it. */
  pidFor(viewer: Process): number {
    return viewer.isInHostPidNamespace ? this.pid : this.visiblePid;
  }

  get isRunning(): boolean {
    return this.exitCode === undefined;
  }

  /** Continues as another user, like setuid. The caller checks the capabilities. */
  changeUser(name: string, identity: Identity): void {
    this.user = name;
    this.identity = identity;
    this.files = this.files.as(identity);
  }

  /** Replaces the running program, like execve(2). The calling coroutine is never resumed. */
  *exec(replacement: Replacement): Coroutine<never> {
    Object.assign(this, replacement);
    this.runner = undefined;
    this.trap = undefined;
    this.hasJobControl = false;
    this.start();
    for (;;) yield* select([]);
  }

  /** Starts the program in a new event. Use `machine.spawn` or `exec`. */
  start(setUpMs = 0): void {
    const { cgroup } = this;
    const workMs = takeLaunchMs(this.program, cgroup, this.machine);
    const beginAfter = (ms: number): void =>
      void this.site.after(ms, this.address, { type: 'begin' } satisfies ProcessEvent);
    if (cgroup === undefined || workMs === 0) beginAfter(setUpMs + workMs);
    else cgroup.cpu.run(this, workMs, () => beginAfter(setUpMs));
  }

  /** Sends `event` to the daemon after `ms`, if the process is still running. */
  after(ms: number, event: unknown): TimerHandle {
    const processEvent: ProcessEvent = { type: 'daemon', event };
    const timer = this.site.after(clampDelay(ms), this.address, processEvent);
    this.timers.set(processEvent, timer);
    return timer;
  }

  cancel(timer: TimerHandle): void {
    this.site.cancel(timer);
    this.timers.delete(timer.event as object);
  }

  print(text: string): void {
    if (this.write(this.stdout, text) || !this.isRunning) return;
    const failure = this.stdout.failure?.();
    if (failure === undefined) return this.end(141, 'SIGPIPE');
    this.writeError(`${this.program.name}: write error: ${failure}\n`);
    this.end(1);
  }

  /** Prints the program's own message. One about a limit of Kubarium also reaches the console. */
  printError(text: string): void {
    noteLimit(this, text);
    this.writeError(text);
  }

  /** Writes to stderr only: the user's own text, or a message that already has a note. */
  writeError(text: string): void {
    this.write(this.stderr, text);
  }

  /** Counts work against its workload's budget. It pauses at its next wait if that is used up. */
  charge(units: number): void {
    if (this.runner !== undefined) this.workload?.charge(this, units);
  }

  private write(sink: OutputSink, text: string): boolean {
    if (this.runner !== undefined) {
      const isLocal = sink.isPipe === true || sink.isNull === true || sink.file !== undefined;
      (this.outputMeter ??= new OutputMeter()).count(this.site.now, text, isLocal);
      if (!isLocal) this.charge(workCosts.write);
    }
    return sink.write(text);
  }

  /** Postpones an event until the output so far is written and read. Returns whether it did. */
  private delayForOutput(event: ProcessEvent): boolean {
    this.delayed = undefined;
    if (this.outputMeter === undefined) return false;
    const ms =
      this.outputMeter.endBurst(this.site.now) || (this.stdout.isFull?.() ? minPauseMs : 0);
    if (ms > 0) this.delayed = this.site.after(ms, this.address, event);
    return ms > 0;
  }

  /** Postpones an event while its workload is slowed. Returns whether it did. */
  private delayForBudget(event: ProcessEvent): boolean {
    const ms = this.program.start ? 0 : (this.workload?.takePauseMs() ?? 0);
    if (ms === 0) {
      this.endPause();
      this.charge(workCosts.resumption);
      return false;
    }
    this.site.after(ms, this.address, event);
    // The real process would spend this time on the work that it is kept from.
    if (this.pause === undefined) this.cgroup?.cpu.keepBusy((this.pause = {}), 1);
    return true;
  }

  private endPause(): void {
    if (this.pause !== undefined) this.cgroup?.cpu.release(this.pause);
    this.pause = undefined;
  }

  /** Ends the wait for output, as a signal interrupts write(2). */
  private interruptOutput(): void {
    this.outputMeter = undefined;
    if (this.delayed === undefined) return;
    this.site.cancel(this.delayed);
    this.site.after(0, this.address, this.delayed.event);
    this.delayed = undefined;
  }

  /**
   * Holds back its next step and its exit, like a system call that takes long. The returned function
   * ends that, and so does a signal.
   */
  block(): () => void {
    const blocks = (this.blocks ??= { count: 0, events: [] });
    blocks.count += 1;
    return () => {
      if ((blocks.count -= 1) === 0 && this.blocks === blocks) this.unblock();
    };
  }

  private unblock(): void {
    const { events = [] } = this.blocks ?? {};
    this.blocks = undefined;
    if (this.isRunning) for (const event of events) this.site.after(0, this.address, event);
  }

  /** Calls `listener` synchronously when the process exits. */
  onExit(listener: (process: Process) => void): void {
    this.exitListeners.push(listener);
  }

  /**
   * Delivers a signal to the program's handler. Otherwise its `onSigterm` or the default action applies.
   * @param from the sending process, if any.
   */
  kill(signal: Signal, from?: Process): void {
    if (!this.isRunning) return;
    if (signal === 'SIGKILL') {
      // An init cannot be killed from inside its own PID namespace.
      const isProtected =
        this.isInit && from !== undefined && from.pidNamespace === this.pidNamespace;
      if (!isProtected) this.end(137, signal);
      return;
    }
    // A server that shuts down gracefully first gets the requests that it has accepted.
    if (this.cgroup !== undefined && this.program.onSigterm === 'handler') {
      this.reportSignal();
      this.cgroup.requests.afterCurrent(() => this.handleSignal(signal));
    } else this.handleSignal(signal);
  }

  /** Reports a change if another command ends or signals it, unless it is a job on the laptop. */
  private reportSignal(): void {
    const sender = currentCommand();
    if (sender === 0 || sender === this.command) return;
    const isOnLaptop = this.machine.description.role === 'workstation' && !this.container;
    // Ctrl-C and a hang-up arrive as messages of the command that has opened the session.
    if (this.command === 0 || !(isOnLaptop || isServingCommand())) reportChange();
  }

  private handleSignal(signal: Signal): void {
    if (!this.isRunning) return;
    const isIgnored = this.ignoredSignals.includes(signal);
    if (!isIgnored) this.interruptOutput();
    if (!isIgnored) this.unblock();
    if ((!isIgnored && this.trap?.(signal)) || this.daemon?.signal?.(signal))
      return this.reportSignal();
    // A server installs its handler for SIGTERM even if it starts with that signal ignored.
    if (isIgnored && signal !== 'SIGTERM') return;
    const code = exitCodeOnSignal(signal, this);
    if (code !== undefined) return this.end(code);
    // An init has no default signal actions. That is why `sleep` in a Pod uses up its grace period.
    if (this.isInit || isIgnored) return;
    this.end(128 + signalNumbers[signal], signal);
  }

  /** Ends the process. If it is an init, the other processes of its container end too. */
  end(code: number, signal?: Signal): void {
    if (!this.isRunning) return;
    this.reportSignal();
    this.exitCode = code;
    this.endedBy = signal;
    for (const timer of this.timers.values()) this.site.cancel(timer);
    this.runner?.cancel();
    this.stopWaiting();
    this.site.unregister(this.address);
    this.net.release(this);
    this.cgroup?.cpu.release(this);
    this.cgroup?.memory.release(this);
    this.endPause();
    this.workload?.remove();
    this.daemon?.ended?.();
    if (this.daemon !== undefined) this.traceDaemon(false);
    for (const sink of this.ownSinks) sink.end();
    if (this.command !== 0) this.machine.commands.settle(this);
    this.machine.reap(this);
    for (const listener of this.exitListeners) listener(this);
    this.exit.push(code);
    this.exit.close();
  }

  /** Called by the kernel only. */
  receive(event: ProcessEvent): void {
    try {
      if (this.command === 0 && this.tty === undefined && !this.isUsers) this.handleEvent(event);
      else this.handleForCommand(event);
    } catch (problem) {
      // Exceeding a limit of Kubarium or of the engine is treated as running out of memory.
      if (problem instanceof LimitError) printPanic(this, problem);
      else if (!isOverflow(problem) || this.runner === undefined) throw problem;
      this.end(137, 'SIGKILL');
    }
  }

  private handleForCommand(event: ProcessEvent): void {
    this.machine.commands.run(this.command, { process: this }, () => this.handleEvent(event));
  }

  private handleEvent(event: ProcessEvent): void {
    if (this.blocks !== undefined) return void this.blocks.events.push(event);
    switch (event.type) {
      case 'exit':
        return this.end(event.code);
      case 'begin':
        if (!this.delayForBudget(event)) this.run();
        return;
      case 'wake':
        if (this.delayForOutput(event) || this.delayForBudget(event)) return;
        this.isWaking = false;
        this.resumeSelected();
        return;
      case 'timeout':
        if (
          event.round === this.round &&
          !this.delayForOutput(event) &&
          !this.delayForBudget(event)
        ) {
          this.stopWaiting();
          this.runner?.resume(undefined);
        }
        return;
      case 'daemon':
        this.timers.delete(event);
        this.daemon?.receive?.(event.event as never);
    }
  }

  private run(): void {
    const { program } = this;
    this.cgroup?.memory.load(this, program);
    if (!this.isRunning) return;
    if (this.command !== 0) this.machine.programListener?.(this);
    if (program.start !== undefined) {
      this.traceDaemon(true);
      this.daemon = program.start(this);
      return;
    }
    if (program.main === undefined) return this.end(126);
    this.runner = new CoroutineRunner(
      catchPanic(this, program.main(this)),
      this.handleRequest,
      (code) => this.handleEvent({ type: 'exit', code: code as number }),
    );
    this.runner.start();
  }

  private traceDaemon(isRunning: boolean): void {
    const { machine, program, pid, container = '' } = this;
    const { name } = program;
    machine.site.trace({ type: 'daemon', machine: machine.name, name, pid, container, isRunning });
  }

  private readonly handleRequest: CoroutineRequestHandler = (raw) => {
    const request = raw as HostRequest;
    this.round += 1;
    this.timeoutAt = undefined;
    if (request.op === 'sleep') {
      this.armTimeout(request.ms);
      return blocked;
    }
    const ready = firstReady(request.sources);
    if (ready !== undefined) return ready;
    this.waiting = request.sources;
    for (const source of this.waiting) source.onReady(this.wake);
    if (request.timeoutMs !== undefined) this.armTimeout(request.timeoutMs);
    return blocked;
  };

  private armTimeout(ms: number): void {
    const event: ProcessEvent = { type: 'timeout', round: this.round };
    this.timeoutAt = this.site.after(clampDelay(ms), this.address, event).at;
  }

  /** Resumes in a new event, so that coroutines never run nested in each other. */
  private readonly wake = () => {
    if (this.isWaking || !this.isRunning) return;
    this.isWaking = true;
    this.site.after(0, this.address, { type: 'wake' } satisfies ProcessEvent);
  };

  private resumeSelected(): void {
    if (this.waiting.length === 0) return;
    const ready = firstReady(this.waiting);
    if (ready === undefined) {
      for (const source of this.waiting) source.onReady(this.wake);
      return;
    }
    this.stopWaiting();
    this.runner?.resume(ready);
  }

  private stopWaiting(): void {
    for (const source of this.waiting) source.offReady(this.wake);
    this.waiting = [];
    this.round += 1;
  }
}

/** Clamps a delay for the kernel. User input may have made it NaN or negative. */
const clampDelay = (ms: number): number => (Number.isNaN(ms) ? 1 : Math.max(0, ms));

/** Takes the value of the first source that has one. */
export function firstReady(sources: readonly Source[]): SelectResult | undefined {
  const index = sources.findIndex((source) => source.isReady);
  return index < 0 ? undefined : { index, value: sources[index]?.take() };
}

function closedInbox(): Inbox<string> {
  const inbox = new Inbox<string>();
  inbox.close();
  return inbox;
}

/** Ends only this process if its program panics, exceeds a limit or is refused a file. */
function* catchPanic<Result>(
  process: Process,
  main: Coroutine<Result>,
): Coroutine<Result | number> {
  try {
    return yield* main;
  } catch (problem) {
    if (problem instanceof FileRefusedError) {
      process.printError(`${problem.message}\n`);
      return problem.code;
    }
    if (!isPanic(problem)) throw problem;
    printPanic(process, problem);
    return problem instanceof LimitError ? 137 : 134;
  }
}

function printPanic(process: Process, problem: Error): void {
  const program = process.program.name;
  const name = isOverflow(problem) ? 'RangeError' : problem.name;
  tracePanic(process.site, program, name, problem);
  process.printError(`${program}: ${describePanic(problem)}\n`);
}
