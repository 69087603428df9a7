/** Runs several coroutines in one process, like goroutines. They end when the process does. */
import { blocked, type Coroutine, CoroutineRunner } from '../../kernel/index.ts';
import { firstReady, type Process } from './process.ts';
import type { HostRequest } from './program.ts';

export class TaskGroup {
  private readonly process: Process;
  private readonly address: number;
  private readonly runners = new Set<CoroutineRunner>();
  /** The functions that resume the waiting tasks, by the id of the wait. */
  private readonly waits = new Map<number, () => void>();
  private lastWait = 0;

  constructor(process: Process) {
    this.process = process;
    this.address = process.site.register(this);
    process.onExit(() => {
      process.site.unregister(this.address);
      for (const runner of this.runners) runner.cancel();
    });
  }

  /** Runs a task until its first wait, and the rest of it in later events. */
  start(task: Coroutine<unknown>): void {
    const runner: CoroutineRunner = new CoroutineRunner(
      task,
      (request) => this.wait(request as HostRequest, runner),
      () => this.runners.delete(runner),
    );
    this.runners.add(runner);
    runner.start();
  }

  /** Called by the kernel only. */
  receive({ wait }: { readonly wait: number }): void {
    this.waits.get(wait)?.();
  }

  private wait(request: HostRequest, runner: CoroutineRunner): unknown {
    const sources = request.op === 'select' ? request.sources : [];
    const ready = firstReady(sources);
    if (ready !== undefined) return ready;
    const { site, machine } = this.process;
    const call = machine.calls.current;
    const event = { wait: (this.lastWait += 1) };
    const ms = request.op === 'select' ? request.timeoutMs : request.ms;
    const timer = ms === undefined ? undefined : site.after(Math.max(0, ms), this.address, event);
    const wake = (): void => void site.after(0, this.address, event);
    const listen = (): void => {
      for (const source of sources) source.onReady(wake);
    };
    listen();
    this.waits.set(event.wait, () => {
      const result = firstReady(sources);
      // Another task took the value first.
      if (result === undefined && site.now < (timer?.at ?? Infinity)) return listen();
      this.waits.delete(event.wait);
      if (timer !== undefined) site.cancel(timer);
      for (const source of sources) source.offReady(wake);
      // The task goes on answering the same visitor.
      machine.calls.current = call;
      runner.resume(result);
      machine.calls.current = 0;
    });
    return blocked;
  }
}
