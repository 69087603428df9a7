/**
 * The queue between a cache and a controller. It holds each key at most once. A key that is added
 * while it is being processed runs again afterwards, and failed keys are retried with backoff.
 * Upstream: client-go/util/workqueue (queue.go, delaying_queue.go, default_rate_limiters.go).
 */
import {
  ChartGroup,
  type ChartInstance,
  type HoldableQueue,
  maxNamedItems,
  type QueueContents,
  type Site,
  type TimerHandle,
  assert,
} from '../../kernel/index.ts';
import { keyChart, type KeyEffect, type KeyEvent, type keyMachine } from './key-chart.ts';
import { TokenBucket } from './token-bucket.ts';

/** DefaultControllerRateLimiter: each key's own back-off, and one bucket for all. */
const firstBackoffMs = 5;
const maxBackoffMs = 1_000_000;
const overallQps = 10;
const overallBurst = 100;

type QueueEvent = { readonly type: 'work' } | { readonly type: 'due'; readonly key: string };

export interface WorkQueueOptions {
  /** The controller's name. */
  readonly name: string;
  /** How many keys may be processed at once. */
  readonly workers: number;
  /** Starts processing a key, and must call `done(key)` at the end. */
  work(key: string): void;
  /** Whether the caches are current for a key. If not, it waits for `resume(key)`. */
  isReady?(key: string): boolean;
}

type Key = ChartInstance<typeof keyMachine, string>;

export class WorkQueue implements HoldableQueue {
  private readonly site: Site;
  private readonly address: number;
  private readonly options: WorkQueueOptions;
  private readonly group: ChartGroup<typeof keyMachine, string>;
  private readonly keys = new Map<string, Key>();
  private readonly waiting: string[] = [];
  private readonly due = new Map<string, TimerHandle>();
  private readonly failures = new Map<string, number>();
  private readonly bucket = new TokenBucket(overallQps, overallBurst);
  private busyWorkers = 0;
  private isPumping = false;
  private isShutDown = false;

  constructor(site: Site, options: WorkQueueOptions) {
    this.site = site;
    this.options = options;
    this.address = site.register(this);
    this.group = new ChartGroup(site, {
      chart: keyChart,
      subject: `controller ${options.name}`,
      keeps: 64,
      perform: (effect, key) => this.perform(effect, key),
      timersOf: (key) => {
        const timer = this.due.get(key);
        return timer === undefined ? [] : [['due', timer.at]];
      },
    });
    site.holds.attach(options.name, this);
  }

  /** The number of keys that wait for a worker, excluding delayed keys. */
  get size(): number {
    return this.waiting.length;
  }

  /** @param detail what has changed, for display. */
  add(key: string, detail?: string): void {
    if (!this.isShutDown) this.chartOf(key).send({ type: 'add', detail });
  }

  /** Queues a key again if it waits for its caches. */
  resume(key: string): void {
    this.keys.get(key)?.send({ type: 'expectationsMet' });
  }

  /** Resumes every waiting key that is ready now. */
  resumeAll(): void {
    for (const key of this.keys.keys()) if (this.isReady(key)) this.resume(key);
  }

  /** Adds the key after `ms`. If it is already scheduled, the earlier time wins. */
  addAfter(key: string, ms: number): void {
    if (this.isShutDown) return;
    if (ms <= 0) return this.add(key);
    const known = this.due.get(key);
    if (known !== undefined) {
      if (known.at <= this.site.now + ms) return;
      this.site.cancel(known);
    }
    this.due.set(key, this.site.after(ms, this.address, { type: 'due', key }));
    this.chartOf(key).send({ type: 'addAfter', detail: `${ms} ms` });
  }

  /** Adds the key after its back-off: 5 ms, 10 ms, 20 ms… 1,000 s. */
  addRateLimited(key: string): void {
    const failures = this.failures.get(key) ?? 0;
    this.failures.set(key, failures + 1);
    const own = Math.min(maxBackoffMs, firstBackoffMs * 2 ** Math.min(failures, 30));
    this.addAfter(key, Math.max(own, this.bucket.reserve(this.site.now)));
  }

  /** Returns when a timer will add the key. */
  dueAt(key: string): number | undefined {
    return this.due.get(key)?.at;
  }

  /** Resets the key's backoff. */
  forget(key: string): void {
    this.failures.delete(key);
  }

  /** Returns the number of consecutive failures of a key. */
  retries(key: string): number {
    return this.failures.get(key) ?? 0;
  }

  /**
   * Marks a key as processed. If it was added in the meantime, it runs again.
   *
   * @param detail the outcome, for display.
   */
  done(key: string, detail?: string): void {
    const chart = this.chartOf(key);
    const event: KeyEvent = {
      type: 'done',
      isScheduled: this.due.has(key),
      failures: this.retries(key),
      detail,
    };
    assert(chart.send(event), 'only a key that is being processed can be done:', key);
    if (chart.isDone) this.keys.delete(key);
  }

  shutDown(): void {
    this.isShutDown = true;
    this.waiting.length = 0;
    this.site.holds.detach(this.options.name, this);
    this.group.stop();
    this.site.unregister(this.address);
  }

  contents(): QueueContents {
    return { size: this.size, items: this.waiting.slice(0, maxNamedItems) };
  }

  takeOne(): string | undefined {
    const key = this.busyWorkers < this.options.workers ? this.waiting.shift() : undefined;
    if (key === undefined) return undefined;
    this.busyWorkers += 1;
    this.chartOf(key).send({ type: 'get', isReady: this.isReady(key) });
    return key;
  }

  release(): void {
    this.pump();
  }

  /** Called by the kernel only. */
  receive(event: QueueEvent): void {
    if (event.type === 'due') {
      this.due.delete(event.key);
      const chart = this.chartOf(event.key);
      // A change may have queued the key before its timer. Then the timer counts as another change.
      const isOvertaken = chart.value === 'reconciling' || chart.value === 'waitingForExpectations';
      chart.send({ type: isOvertaken ? 'add' : 'due' });
      return;
    }
    this.isPumping = false;
    if (this.site.holds.has(this.options.name)) return;
    while (this.takeOne() !== undefined);
  }

  private isReady(key: string): boolean {
    return this.options.isReady?.(key) ?? true;
  }

  private chartOf(key: string): Key {
    let chart = this.keys.get(key);
    if (chart === undefined) this.keys.set(key, (chart = this.group.start(key, key, {})));
    return chart;
  }

  private perform({ type }: KeyEffect, key: string): void {
    if (type === 'reconcile') return this.options.work(key);
    if (type === 'enqueue') this.waiting.push(key);
    else this.busyWorkers -= 1;
    this.pump();
  }

  private pump(): void {
    const { holds } = this.site;
    if (holds.has(this.options.name)) return holds.noteChange(this.options.name);
    if (this.isPumping || this.isShutDown || this.waiting.length === 0) return;
    if (this.busyWorkers >= this.options.workers) return;
    this.isPumping = true;
    this.site.after(0, this.address, { type: 'work' });
  }
}
