/** Something that a coroutine can wait for. */
export interface Source<T = unknown> {
  /** Whether `take` has a value to return. */
  readonly isReady: boolean;
  take(): T;
  /** Registers a callback that is called once, when the source becomes ready. */
  onReady(wake: () => void): void;
  offReady(wake: () => void): void;
}

/** A FIFO queue that a coroutine can wait on. Once closed and empty, it yields `undefined`. */
export class Inbox<T> implements Source<T | undefined> {
  isClosed = false;
  private items: T[] = [];
  /** The index of the first item. Shifting the array on every `take` would be too slow. */
  private first = 0;
  private readonly waiting = new Set<() => void>();

  get isReady(): boolean {
    return this.size > 0 || this.isClosed;
  }

  get size(): number {
    return this.items.length - this.first;
  }

  /** The next item, without removing it. */
  get next(): T | undefined {
    return this.items[this.first];
  }

  take(): T | undefined {
    if (this.size === 0) return undefined;
    const item = this.items[this.first];
    this.items[this.first] = undefined as T;
    this.first += 1;
    if (this.first * 2 > this.items.length) {
      this.items = this.items.slice(this.first);
      this.first = 0;
    }
    return item;
  }

  push(item: T): void {
    if (this.isClosed) return;
    this.items.push(item);
    this.wake();
  }

  /** Puts an item back at the front of the queue. */
  putBack(item: T): void {
    if (this.first === 0) this.items.unshift(item);
    else this.items[(this.first -= 1)] = item;
    this.wake();
  }

  close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.wake();
  }

  onReady(wake: () => void): void {
    this.waiting.add(wake);
  }

  offReady(wake: () => void): void {
    this.waiting.delete(wake);
  }

  private wake(): void {
    const waiting = [...this.waiting];
    this.waiting.clear();
    for (const wake of waiting) wake();
  }
}
