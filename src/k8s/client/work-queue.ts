/**
 * The queue between a cache and a controller. It holds each key at most once. A key that is added
 * while it is being processed runs again afterwards, and failed keys are retried with backoff.
 * Upstream: client-go/util/workqueue (queue.go, delaying_queue.go, default_rate_limiters.go).
 */
import { type Site, type TimerHandle, assert } from '../../kernel/index.ts';
import { TokenBucket } from './token-bucket.ts';

/** DefaultControllerRateLimiter: each key's own back-off, and one bucket for all. */
const firstBackoffMs = 5;
const maxBackoffMs = 1_000_000;
const overallQps = 10;
const overallBurst = 100;

type QueueEvent = { readonly type: 'work' } | { readonly type: 'due'; readonly key: string };

export class WorkQueue {
  private readonly site: Site;
  private readonly address: number;
  private readonly workers: number;
  private readonly work: (key: string) => void;
  private readonly waiting: string[] = [];
  private readonly dirty = new Set<string>();
  private readonly processing = new Set<string>();
  private readonly due = new Map<string, TimerHandle>();
  private readonly failures = new Map<string, number>();
  private readonly bucket = new TokenBucket(overallQps, overallBurst);
  private isPumping = false;
  private isShutDown = false;

  /**
   * Creates a queue.
   *
   * @param workers how many keys may be processed at once.
   * @param work starts processing a key, and must call `done(key)` at the end.
   */
  constructor(site: Site, workers: number, work: (key: string) => void) {
    this.site = site;
    this.workers = workers;
    this.work = work;
    this.address = site.register(this);
  }

  /** The number of keys that wait for a worker, excluding delayed keys. */
  get size(): number {
    return this.waiting.length;
  }

  add(key: string): void {
    if (this.isShutDown || this.dirty.has(key)) return;
    this.dirty.add(key);
    if (this.processing.has(key)) return;
    this.waiting.push(key);
    this.pump();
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
  }

  /** Adds the key after its back-off: 5 ms, 10 ms, 20 ms… 1,000 s. */
  addRateLimited(key: string): void {
    const failures = this.failures.get(key) ?? 0;
    this.failures.set(key, failures + 1);
    const own = Math.min(maxBackoffMs, firstBackoffMs * 2 ** Math.min(failures, 30));
    this.addAfter(key, Math.max(own, this.bucket.reserve(this.site.now)));
  }

  /** Resets the key's backoff. */
  forget(key: string): void {
    this.failures.delete(key);
  }

  /** Returns the number of consecutive failures of a key. */
  retries(key: string): number {
    return this.failures.get(key) ?? 0;
  }

  /** Marks a key as processed. If it was added in the meantime, it runs again. */
  done(key: string): void {
    assert(this.processing.delete(key), 'only what is in work can be done:', key);
    if (this.dirty.has(key)) this.waiting.push(key);
    this.pump();
  }

  shutDown(): void {
    this.isShutDown = true;
    this.waiting.length = 0;
    this.site.unregister(this.address);
  }

  /** Called by the kernel only. */
  receive(event: QueueEvent): void {
    if (event.type === 'due') {
      this.due.delete(event.key);
      this.add(event.key);
      return;
    }
    this.isPumping = false;
    while (this.processing.size < this.workers) {
      const key = this.waiting.shift();
      if (key === undefined) return;
      this.dirty.delete(key);
      this.processing.add(key);
      this.work(key);
    }
  }

  private pump(): void {
    if (this.isPumping || this.isShutDown || this.waiting.length === 0) return;
    if (this.processing.size >= this.workers) return;
    this.isPumping = true;
    this.site.after(0, this.address, { type: 'work' });
  }
}
