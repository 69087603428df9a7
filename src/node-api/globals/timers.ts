/** Timers and immediates. The host has one alarm, which is set for the earliest of them. */
import { callHost } from '../engine.ts';
import { type Callback, checkCallback } from '../errors.ts';
import { Handle, isAlive, loopHooks, now, onHostEvent, runTask } from '../event-loop.ts';
import { type QueuedTimer, TimerQueue } from './timer-queue.ts';

const maxDelayMs = 2 ** 31 - 1;
/** V8 does this much of QuickJS's work in no time, so timers set within it are sorted by delay alone. */
const sameMomentMs = 30;

const queue = new TimerQueue();
const timeoutsById = new Map<number, Timeout>();
const immediates: Immediate[] = [];
const completions: Immediate[] = [];
let sequence = 0;
let moment = -Infinity;
let alarmAt = Infinity;
let rungAt: number | undefined;
let isFirstTurn = true;

class Timeout extends Handle {
  readonly #id = (sequence += 1);
  readonly #delayMs: number;
  readonly #args: unknown[];
  readonly #repeats: boolean;
  #callback: Callback | undefined;
  #queued: QueuedTimer | undefined;

  constructor(callback: Callback, delayMs: number, args: unknown[], repeats: boolean) {
    super();
    this.#callback = callback;
    this.#delayMs = delayMs >= 1 && delayMs <= maxDelayMs ? Math.trunc(delayMs) : 1;
    this.#args = args;
    this.#repeats = repeats;
    this.refresh();
  }

  refresh(): this {
    if (this.#callback === undefined) return this;
    if (this.#queued) queue.remove(this.#queued);
    const time = now();
    if (time - moment > sameMomentMs) moment = time;
    this.#queued = {
      run: () => this.#run(),
      dueAt: time + this.#delayMs,
      rank: moment + this.#delayMs,
      sequence: (sequence += 1),
      index: 0,
    };
    queue.add(this.#queued);
    this.reopen();
    return this;
  }

  override close(): void {
    this.#callback = undefined;
    this.#stop();
  }

  [Symbol.toPrimitive](): number {
    if (this.#queued) timeoutsById.set(this.#id, this);
    return this.#id;
  }

  #stop(): void {
    if (this.#queued) queue.remove(this.#queued);
    this.#queued = undefined;
    timeoutsById.delete(this.#id);
    super.close();
  }

  #run(): void {
    if (this.#repeats) this.refresh();
    else this.#stop();
    this.#callback?.apply(this, this.#args);
  }
}

class Immediate extends Handle {
  #callback: (() => void) | undefined;

  constructor(callback: () => void) {
    super();
    this.#callback = callback;
  }

  override close(): void {
    this.#callback = undefined;
    super.close();
  }

  static runAll(waiting: Immediate[]): void {
    if (waiting.length === 0) return;
    for (const immediate of waiting.splice(0)) {
      const callback = immediate.#callback;
      immediate.close();
      if (callback) runTask(callback);
    }
  }
}

/** Calls back as the end of a file operation does: after the immediates that are waiting. */
export function completeLater(callback: () => void): void {
  completions.push(new Immediate(callback));
}

function clearTimeout(timeout: unknown): void {
  if (timeout instanceof Timeout) timeout.close();
  else if (timeout) timeoutsById.get(Number(timeout))?.close();
}

export const timers = {
  setTimeout: (callback: Callback, ms?: unknown, ...args: unknown[]): Handle =>
    new Timeout(checkCallback(callback), Number(ms), args, false),
  setInterval: (callback: Callback, ms?: unknown, ...args: unknown[]): Handle =>
    new Timeout(checkCallback(callback), Number(ms), args, true),
  setImmediate(callback: Callback, ...args: unknown[]): Handle {
    checkCallback(callback);
    const immediate = new Immediate(() => callback(...args));
    immediates.push(immediate);
    return immediate;
  },
  clearTimeout,
  clearInterval: clearTimeout,
  clearImmediate(immediate: unknown): void {
    if (immediate instanceof Immediate) immediate.close();
  },
};

function runTimers(time: number): void {
  for (let timer = queue.first; timer && timer.dueAt <= time; timer = queue.first)
    runTask(timer.run);
}

function runPhases(): void {
  if (rungAt !== undefined) runTimers(Math.max(rungAt, now()));
  rungAt = undefined;
  Immediate.runAll(immediates);
  if (completions.length === 0) return;
  Immediate.runAll(completions);
  Immediate.runAll(immediates);
}

onHostEvent('alarm', (at: number) => {
  rungAt = at;
  alarmAt = Infinity;
});

loopHooks.afterEvent = () => {
  if (!isFirstTurn && isAlive()) runPhases();
  let next = queue.first?.dueAt ?? Infinity;
  // After the main module, a timeout of 0 comes before an immediate.
  if (immediates.length + completions.length > 0) next = isFirstTurn ? now() + 1 : 0;
  isFirstTurn = false;
  moment = -Infinity;
  if (next < alarmAt) callHost('setAlarm', (alarmAt = next));
};
