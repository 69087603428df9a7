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

/** The span of time whose events are sorted together, in ms. */
const windowMs = 8;
/** The smallest heap from which cancelled events are removed before they are due. */
const minSweepSize = 1_024;

/**
 * The pending events, earliest first. Most events are packets, which are due at once, and most
 * timers are timeouts, which are cancelled at once. So the events before `horizon` have their own
 * small heap, and a later one is sorted only if it is still wanted when that heap is empty.
 */
export class EventQueue {
  private readonly soon: ScheduledEvent[] = [];
  private readonly later: ScheduledEvent[] = [];
  private readonly unsorted: ScheduledEvent[] = [];
  private horizon = -Infinity;
  private sweepSize = minSweepSize;

  get size(): number {
    return this.soon.length + this.later.length + this.unsorted.length;
  }

  /** The time of the earliest event that is not cancelled, or Infinity if there is none. */
  get nextAt(): Ms {
    return this.peek()?.at ?? Infinity;
  }

  push(item: ScheduledEvent): void {
    if (item.at < this.horizon) heapPush(this.soon, item);
    else this.unsorted.push(item);
  }

  /** Removes and returns the earliest event that is not cancelled, if it is before `limit`. */
  pop(limit: Ms = Infinity): ScheduledEvent | undefined {
    const first = this.peek();
    return first !== undefined && first.at < limit ? heapPop(this.soon) : undefined;
  }

  /** Removes all events that fail the predicate. Handles of the remaining events stay valid. */
  retain(isKept: (item: ScheduledEvent) => boolean): void {
    const kept = this.items.filter(isKept);
    this.soon.length = this.later.length = this.unsorted.length = 0;
    for (const item of kept) this.push(item);
  }

  /** All events that are not cancelled, unordered. For inspection. */
  get items(): readonly ScheduledEvent[] {
    return [...this.soon, ...this.later, ...this.unsorted].filter(({ to }) => to !== cancelled);
  }

  private peek(): ScheduledEvent | undefined {
    const { soon } = this;
    while (soon.length > 0 || this.advanceHorizon()) {
      const first = soon[0] as ScheduledEvent;
      if (first.to !== cancelled) return first;
      heapPop(soon);
    }
    return undefined;
  }

  /** Removes the cancelled events from `later`. A connection's keep-alive timer would stay for hours. */
  private sweep(): void {
    const { later } = this;
    for (const item of later.splice(0)) if (item.to !== cancelled) heapPush(later, item);
    this.sweepSize = Math.max(minSweepSize, 2 * later.length);
  }

  /** Moves the next window's events to `soon`. Returns false if there are none. */
  private advanceHorizon(): boolean {
    const { soon, later, unsorted } = this;
    for (let item = unsorted.pop(); item !== undefined; item = unsorted.pop())
      if (item.to !== cancelled) heapPush(later, item);
    if (later.length > this.sweepSize) this.sweep();
    if (later.length === 0) return false;
    this.horizon = (later[0] as ScheduledEvent).at + windowMs;
    // A sorted array is a heap.
    do soon.push(heapPop(later));
    while (later.length > 0 && (later[0] as ScheduledEvent).at < this.horizon);
    return true;
  }
}

function heapPush(heap: ScheduledEvent[], item: ScheduledEvent): void {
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

/** Removes and returns the earliest event of a binary heap that is not empty. */
function heapPop(heap: ScheduledEvent[]): ScheduledEvent {
  const first = heap[0] as ScheduledEvent;
  const last = heap.pop() as ScheduledEvent;
  const { length } = heap;
  if (length === 0) return first;
  let i = 0;
  for (let child = 1; child < length; child = 2 * i + 1) {
    let least = heap[child] as ScheduledEvent;
    if (child + 1 < length && isBefore(heap[child + 1] as ScheduledEvent, least))
      least = heap[++child] as ScheduledEvent;
    if (!isBefore(least, last)) break;
    heap[i] = least;
    i = child;
  }
  heap[i] = last;
  return first;
}

const isBefore = (a: ScheduledEvent, b: ScheduledEvent): boolean =>
  a.at < b.at ||
  (a.at === b.at && (a.origin < b.origin || (a.origin === b.origin && a.seq < b.seq)));
