/** The main process of a stand-in. It follows the options that `standin` publishes for its image. */
import { type Daemon, type Process, type Program, type Signal } from '../../host/index.ts';
import {
  type StandInOptions,
  type StandInRun,
  onStandInOptions,
  standInOptionsOf,
  standInRuns,
} from '../../host/runtime/stand-ins.ts';
import type { TimerHandle } from '../../kernel/index.ts';
import { formatGoDuration } from '../../lib/go/duration.ts';
import { slashTime } from '../log-times.ts';
import { listenOnPorts } from './server.ts';

export const idleMemoryBytes = 1_000_000;
/** The time that a stand-in takes to complete, as an init container or in a Job. */
const workMs = 1_000;

type StandInEvent = { readonly type: 'started' | 'completed' | 'crashed' };

class StandIn implements Daemon {
  private readonly process: Process;
  private readonly run: StandInRun;
  private readonly unsubscribe: (() => void) | undefined;
  private options: StandInOptions = {};
  private crashTimer: TimerHandle | undefined;

  constructor(process: Process, run: StandInRun) {
    this.process = process;
    this.run = run;
    const { machine } = process;
    const { image, plan } = run;
    this.log(`This is a stand-in for ${image}. The real application does not run.`);
    if (plan.command.length > 0) this.log(`Not running the command: ${summarize(plan.command)}`);
    const options = standInOptionsOf(machine, image) ?? {};
    const { startDelayMs = 0 } = options;
    if (startDelayMs > 0) this.log(`Starting in ${formatGoDuration(startDelayMs)} (--start-delay)`);
    process.after(startDelayMs, { type: 'started' } satisfies StandInEvent);
    this.apply(options);
    // A container of a removed stand-in keeps its last options.
    if (process.isRunning)
      this.unsubscribe = onStandInOptions(machine, image, (changed) => this.apply(changed));
  }

  receive({ type }: StandInEvent): void {
    const { process, run } = this;
    if (type === 'crashed') return this.exit(1, 'Crashing with exit code 1 (--crash)');
    if (type === 'completed') {
      if (this.crashTimer === undefined) this.exit(0, 'Completed');
      else process.after(workMs, { type } satisfies StandInEvent);
      return;
    }
    run.isStarted = true;
    if (run.plan.completes) process.after(workMs, { type: 'completed' } satisfies StandInEvent);
    else listenOnPorts(process, run, this.options.ports ?? [], this.log);
  }

  signal(signal: Signal): boolean {
    if (signal !== 'SIGTERM' && signal !== 'SIGINT' && signal !== 'SIGQUIT') return false;
    this.exit(0, `Stopping on ${signal}`);
    return true;
  }

  ended(): void {
    this.unsubscribe?.();
  }

  private apply(options: StandInOptions): void {
    const { process, run } = this;
    const { crashAfterMs, isNotReady = false, memoryBytes } = options;
    const before = this.options;
    this.options = options;
    if (this.crashTimer !== undefined) process.cancel(this.crashTimer);
    this.crashTimer =
      crashAfterMs === undefined
        ? undefined
        : process.after(Math.max(0, process.startedAt + crashAfterMs - process.site.now), {
            type: 'crashed',
          } satisfies StandInEvent);
    if (isNotReady !== run.isNotReady)
      this.log(isNotReady ? 'Failing readiness probes (--not-ready)' : 'Passing readiness probes');
    run.isNotReady = isNotReady;
    if (memoryBytes === before.memoryBytes) return;
    const bytes = memoryBytes ?? idleMemoryBytes;
    this.log(`Using ${bytes} bytes of memory${memoryBytes === undefined ? '' : ' (--memory)'}`);
    process.cgroup?.memory.use(process, bytes);
  }

  private exit(code: number, message: string): void {
    this.log(message);
    this.process.end(code);
  }

  private readonly log = (text: string): void =>
    this.process.print(`${slashTime(this.process.site.clock)} [stand-in] ${text}\n`);
}

/** Returns a command as one line of at most 200 characters. */
function summarize(command: readonly string[]): string {
  const line = command.join(' ').replace(/\s+/g, ' ').trim();
  return line.length > 200 ? `${line.slice(0, 197)}...` : line;
}

export const standInProgram: Program = {
  name: 'stand-in',
  onSigterm: 'handler',
  start(process) {
    const run = standInRuns.get(process);
    if (run !== undefined) return new StandIn(process, run);
    process.printError('stand-in: this program runs only as the main process of a container\n');
    process.end(1);
    return {};
  },
};
