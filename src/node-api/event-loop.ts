/** Runs callbacks in Node's order, and ends the process when nothing keeps it alive. */
import { callHost, hooks, promiseResult, runJobs } from './engine.ts';
import { type Callback, checkCallback } from './errors.ts';

/** The parts of the loop that other files provide. */
export const loopHooks = {} as {
  /** Runs the immediates, and sets the alarm for the next timer. */
  afterEvent(): void;
  /** Called when no handle is left. Exits, unless the program starts more work. */
  onIdle(): void;
  onUncaught(error: unknown): void;
  onUnhandledRejection(reason: unknown, promise: Promise<unknown>): void;
};

type HostEventHandler = (...args: never[]) => void;

const handlers = new Map<string, HostEventHandler>();
const rejected = new Set<Promise<unknown>>();
let ticks: (() => void)[] = [];
let referencedHandles = 0;

/**
 * When an ES module throws, QuickJS also rejects a promise of its own, which nothing can handle. That
 * one is recognized by its reason.
 */
export const moduleLoading = { isActive: false, deliveredErrors: new Set<unknown>() };

/** Sets the one handler of an event that `images/node/calls` emits. */
export function onHostEvent(name: string, handler: HostEventHandler): void {
  handlers.set(name, handler);
}

export const isAlive = (): boolean => referencedHandles > 0;

/** Keeps the process alive from its construction until `unref` or `close`. */
export class Handle {
  #isReferenced = true;
  #isOpen = true;

  constructor() {
    referencedHandles += 1;
  }

  ref(): this {
    if (this.#isOpen && !this.#isReferenced) referencedHandles += 1;
    this.#isReferenced = true;
    return this;
  }

  unref(): this {
    if (this.#isOpen && this.#isReferenced) referencedHandles -= 1;
    this.#isReferenced = false;
    return this;
  }

  hasRef(): boolean {
    return this.#isReferenced;
  }

  close(): void {
    if (this.#isOpen && this.#isReferenced) referencedHandles -= 1;
    this.#isOpen = false;
  }

  protected reopen(): void {
    if (!this.#isOpen && this.#isReferenced) referencedHandles += 1;
    this.#isOpen = true;
  }
}

export function nextTick(callback: Callback, ...args: unknown[]): void {
  checkCallback(callback);
  ticks.push(args.length === 0 ? callback : () => callback(...args));
}

/** Returns whether the callback has ended without an exception. */
function attempt(callback: () => void): boolean {
  try {
    callback();
    return true;
  } catch (error) {
    loopHooks.onUncaught(error);
    return false;
  }
}

/** Runs a callback, and then the ticks and microtasks that it has caused. */
export function runTask(callback: () => void): void {
  attempt(callback);
  for (;;) {
    while (ticks.length > 0) {
      const due = ticks;
      ticks = [];
      due.forEach(attempt);
    }
    if (!attempt(runJobs) || ticks.length > 0) continue;
    if (rejected.size === 0) return;
    const unhandled = [...rejected];
    rejected.clear();
    for (const promise of unhandled)
      attempt(() => loopHooks.onUnhandledRejection(promiseResult(promise), promise));
  }
}

/** Returns the world's time in ms. */
export const now = (): number => callHost<number>('now');

hooks.onRejected = (promise) => {
  if (!moduleLoading.deliveredErrors.has(promiseResult(promise))) rejected.add(promise);
};
hooks.onHandled = (promise) => {
  if (!rejected.delete(promise) || !moduleLoading.isActive) return;
  for (const other of rejected)
    if (promiseResult(other) === promiseResult(promise)) rejected.delete(other);
};
hooks.onEvent = (name, args) => {
  runTask(() => handlers.get(name)?.(...(args as never[])));
  loopHooks.afterEvent();
  moduleLoading.isActive = false;
  while (!isAlive()) loopHooks.onIdle();
};
