import type { Process } from '../../host/index.ts';
import type { Coroutine, TimerHandle } from '../../kernel/index.ts';
import { waitFor } from './task.ts';

/** The event that a timer puts into the kernel's queue. Plain data. */
export interface DaemonTimerEvent {
  readonly type: 'alarm';
  readonly id: number;
  /** The timer's purpose, for anyone who inspects the queue. */
  readonly what: string;
}

interface Timer {
  readonly callback: () => void;
  readonly ticket: TimerHandle;
}

/** A daemon's timers. All are cancelled when its process ends. */
export class DaemonTimers {
  private readonly process: Process;
  private readonly timers = new Map<number, Timer>();
  private lastId = 0;

  constructor(process: Process) {
    this.process = process;
  }

  /** Calls `callback` after `ms`. Returns an ID for `cancel`. */
  after(ms: number, what: string, callback: () => void): number {
    this.lastId += 1;
    const event: DaemonTimerEvent = { type: 'alarm', id: this.lastId, what };
    this.timers.set(this.lastId, { callback, ticket: this.process.after(ms, event) });
    return this.lastId;
  }

  cancel(id: number | undefined): void {
    const timer = id === undefined ? undefined : this.timers.get(id);
    if (timer === undefined) return;
    this.process.cancel(timer.ticket);
    this.timers.delete(id as number);
  }

  /** Suspends a coroutine for `ms`. */
  *sleep(ms: number, what: string): Coroutine {
    yield* waitFor<undefined>((done) => this.after(ms, what, () => done(undefined)));
  }

  /** Fires a timer. The daemon calls this with the events of its process. */
  receive({ id }: DaemonTimerEvent): void {
    const timer = this.timers.get(id);
    if (timer === undefined) return;
    this.timers.delete(id);
    this.process.cancel(timer.ticket);
    timer.callback();
  }
}
