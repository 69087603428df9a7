import type { Ms } from './time.ts';

/**
 * A scheduled event. It is data, never a closure, so that it can be inspected. Events are ordered
 * by (at, origin, seq): time, then the site that scheduled them, then that site's counter. This
 * order depends only on the history, never on which shard runs which site.
 */
export interface ScheduledEvent {
  readonly at: Ms;
  /** The index of the site that scheduled the event, or -1 for an external input. */
  readonly origin: number;
  readonly seq: number;
  /** The index of the site where the event is delivered. */
  readonly site: number;
  /** The address of the receiver on that site, or `cancelled`. */
  to: number;
  readonly event: unknown;
}

/** The address of a cancelled event. No receiver has it. */
export const cancelled = -1;

/** A binary heap of pending events, earliest first. */
export class EventQueue {
  private readonly heap: ScheduledEvent[] = [];

  get size(): number {
    return this.heap.length;
  }

  /** The time of the earliest event that is not cancelled, or Infinity if there is none. */
  get nextAt(): Ms {
    for (;;) {
      const first = this.heap[0];
      if (first === undefined) return Infinity;
      if (first.to !== cancelled) return first.at;
      this.pop();
    }
  }

  push(item: ScheduledEvent): void {
    const heap = this.heap;
    let i = heap.length;
    heap.push(item);
    while (i > 0) {
      const parent = (i - 1) >> 1;
      const above = heap[parent] as ScheduledEvent;
      if (!isBefore(item, above)) break;
      heap[i] = above;
      i = parent;
    }
    heap[i] = item;
  }

  pop(): ScheduledEvent | undefined {
    const heap = this.heap;
    const first = heap[0];
    const last = heap.pop();
    if (first === undefined || last === undefined || heap.length === 0) return first;
    let i = 0;
    const half = heap.length >> 1;
    while (i < half) {
      let child = 2 * i + 1;
      let least = heap[child] as ScheduledEvent;
      const right = heap[child + 1];
      if (right !== undefined && isBefore(right, least)) {
        child += 1;
        least = right;
      }
      if (!isBefore(least, last)) break;
      heap[i] = least;
      i = child;
    }
    heap[i] = last;
    return first;
  }

  /** Removes all events that fail the predicate. Handles of the remaining events stay valid. */
  retain(isKept: (item: ScheduledEvent) => boolean): void {
    const kept = this.items.filter(isKept);
    this.heap.length = 0;
    for (const item of kept) this.push(item);
  }

  /** All events that are not cancelled, unordered. For inspection. */
  get items(): readonly ScheduledEvent[] {
    return this.heap.filter((item) => item.to !== cancelled);
  }
}

const isBefore = (a: ScheduledEvent, b: ScheduledEvent): boolean =>
  a.at < b.at ||
  (a.at === b.at && (a.origin < b.origin || (a.origin === b.origin && a.seq < b.seq)));
