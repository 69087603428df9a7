/**
 * Runs a program's JavaScript in a process. The engine cannot pause, so each event is handled at once.
 * Its effects, such as output and responses, follow as the container gets the CPU time for that work.
 */
import { compute, stayBusy } from '../../host/cpu/compute.ts';
import { Inbox, type Process, select } from '../../host/index.ts';
import { showNote } from '../../host/notes/not-simulated.ts';
import { TaskGroup } from '../../host/processes/task-group.ts';
import { workCosts } from '../../host/cpu/work-budget.ts';
import { type Coroutine, roundTime } from '../../kernel/index.ts';
import { hasCorrection } from '../../lib/corrections.ts';
import { HostCallError, type HostCalls, type NodeHost, numberArgument } from './calls/host.ts';
import { machineCalls } from './calls/index.ts';
import { HaltError } from './engine/instance.ts';
import { earlierStackBytes, maxSteps, Sandbox, stackBytes } from './engine/sandbox.ts';
import { ExceptionReporter } from './exception-reporter.ts';
import { ProgramClock } from './program-clock.ts';
import { ProgramMemory, runtimeBytes } from './program-memory.ts';

interface ProgramEvent {
  readonly message: readonly unknown[];
  /** The visitor's call that has caused it, or 0. */
  readonly call: number;
}

interface Effect {
  readonly afterMs: number;
  readonly apply: () => void;
}

const stepsPerCall = 3_000;
const stepsPerTurn = 5_000;
const stepsPerCharacter = 4;
/** Less work than this waits for more. */
const minWorkMs = 0.5;
/** Each wait leaves its timeout in the kernel's queue until that is due. */
const maxWaitMs = 60_000;
/** An endless loop that has taken this much memory, and still takes more, is a leak. */
const leakBytes = 8 * 2 ** 20;

export class EventLoop implements NodeHost {
  readonly process: Process;
  readonly exceptions: ExceptionReporter;
  private readonly events = new Inbox<ProgramEvent>();
  private readonly tasks: TaskGroup;
  private readonly clock: ProgramClock;
  private readonly memory: ProgramMemory;
  private readonly sandbox: Sandbox;
  private readonly calls: ReadonlyMap<unknown, HostCalls[string]>;
  private readonly effects: Effect[] = [];
  /** The time of the program's next timer. */
  private alarmAt = Infinity;
  private stepsAtGrowth = 0;
  /** The CPU time that earlier turns have had. */
  private paidMs = 0;
  private exitCode = 0;

  constructor(process: Process) {
    this.process = process;
    this.exceptions = new ExceptionReporter(process);
    this.tasks = new TaskGroup(process);
    this.clock = new ProgramClock(process.site);
    this.memory = new ProgramMemory(process);
    this.calls = new Map(Object.entries({ ...machineCalls(this), ...this.ownCalls() }));
    this.sandbox = new Sandbox({
      readClock: () =>
        process.site.clock - Math.floor(process.site.now) + this.clock.read(this.sandbox.steps),
      call: (request) => this.answer(request),
      growHeap: (bytes) => {
        if (bytes > this.memory.maxBytes) throw new HaltError('memory');
        this.stepsAtGrowth = this.sandbox.steps;
      },
    });
    process.onExit(() => this.sandbox.release());
  }

  emit(name: string, ...args: readonly unknown[]): void {
    this.events.push({ message: [name, ...args], call: this.process.machine.calls.current });
  }

  defer(apply: () => void): void {
    this.effects.push({ afterMs: this.clock.workMs(this.sandbox.steps), apply });
  }

  start(task: Coroutine<unknown>): void {
    this.defer(() => this.tasks.start(task));
  }

  spend(steps: number): void {
    this.sandbox.spend(steps);
  }

  /** Handles events until the program exits. Returns its exit code. */
  *run(): Coroutine<number> {
    const { process, sandbox, memory } = this;
    memory.update(sandbox);
    while (process.isRunning) {
      const { message, call } = yield* this.nextEvent();
      const bytesBefore = sandbox.heapBytes;
      const stack = hasCorrection(process.machine, 'shallowStack') ? stackBytes : earlierStackBytes;
      const halt = this.forCall(call, () => sandbox.run(JSON.stringify(message), stack));
      if (halt === undefined) memory.update(sandbox);
      else {
        sandbox.release();
        this.events.close();
      }
      yield* this.applyEffects(call);
      if (halt !== undefined) return yield* this.end(halt, sandbox.heapBytes - bytesBefore);
    }
    return 137;
  }

  private *nextEvent(): Coroutine<ProgramEvent> {
    const { site } = this.process;
    while (site.now < roundTime(this.alarmAt)) {
      const waitMs =
        this.alarmAt === Infinity ? undefined : Math.min(this.alarmAt - site.now, maxWaitMs);
      const found = yield* select([this.events], waitMs);
      if (found !== undefined) return found.value as ProgramEvent;
    }
    // Events and timers take turns, so that neither keeps the other waiting.
    this.events.push({ message: ['alarm', this.alarmAt], call: 0 });
    this.alarmAt = Infinity;
    return this.events.take() as ProgramEvent;
  }

  private *applyEffects(call: number): Coroutine {
    const { process, clock } = this;
    const totalMs = clock.workMs(this.sandbox.steps + stepsPerTurn);
    process.charge(workCosts.javaScriptTurn + this.sandbox.steps * workCosts.javaScriptStep);
    let doneMs = 0;
    this.effects.push({ afterMs: totalMs, apply: () => undefined });
    for (const { afterMs, apply } of this.effects.splice(0)) {
      // A long turn has longer pieces, so that it makes few events.
      if (process.isRunning && afterMs - doneMs >= Math.max(minWorkMs, doneMs / 50)) {
        yield* compute(process, afterMs - doneMs);
        doneMs = afterMs;
      }
      if (process.isRunning) this.forCall(call, apply);
    }
    this.paidMs += doneMs;
    clock.endTurn(totalMs - doneMs);
  }

  private forCall<Result>(call: number, work: () => Result): Result {
    const { calls } = this.process.machine;
    const outer = calls.current;
    calls.current = call;
    try {
      return work();
    } finally {
      calls.current = outer;
    }
  }

  /**
   * Simplified (Node.js; note nodeEndless): Code that computes for about two simulated seconds without waiting counts
   * as an endless loop. The process then uses one CPU and handles nothing more.
   */
  private *end({ reason, message }: HaltError, grownBytes: number): Coroutine<number> {
    const { process } = this;
    if (reason === 'exit' || !process.isRunning) return this.exitCode;
    if (reason === 'stack' || reason === 'abort') {
      const cause = reason === 'stack' ? 'Maximum call stack size exceeded' : message;
      process.writeError(`FATAL ERROR: ${cause}\n`);
      return 134;
    }
    if (reason === 'memory' || (grownBytes > leakBytes && this.stepsAtGrowth > maxSteps / 2)) {
      this.memory.kill();
      return 137;
    }
    showNote(process, 'nodeEndless', { workload: process.workloadName });
    stayBusy(process);
    for (;;) yield* select([]);
  }

  private answer(request: string): string {
    this.spend(stepsPerCall + stepsPerCharacter * request.length);
    const parsed: unknown = JSON.parse(request);
    const [name, ...args] = Array.isArray(parsed) ? (parsed as unknown[]) : [];
    const call = this.calls.get(name);
    if (call === undefined) throw new HaltError('abort');
    try {
      const value = call(...args);
      // Writing to a volume in memory may have killed the container.
      if (!this.process.isRunning) throw new HaltError('exit');
      return JSON.stringify({ value });
    } catch (problem) {
      if (!(problem instanceof HostCallError)) throw problem;
      return JSON.stringify({ code: problem.code, message: problem.message });
    }
  }

  private ownCalls(): HostCalls {
    return {
      now: () => this.clock.read(this.sandbox.steps),
      setAlarm: (at) => void (this.alarmAt = at === null ? Infinity : numberArgument(at)),
      cpuMs: () => this.paidMs + this.clock.workMs(this.sandbox.steps),
      memoryUsage: () => {
        const { usedBytes } = this.sandbox;
        return { rss: runtimeBytes + usedBytes, heap: usedBytes };
      },
      exit: (code) => {
        this.exitCode = numberArgument(code) & 255;
        throw new HaltError('exit');
      },
    };
  }
}
