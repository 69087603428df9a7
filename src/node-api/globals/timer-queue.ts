/** A binary heap from which any timer can be removed. */

export interface QueuedTimer {
  readonly run: () => void;
  readonly dueAt: number;
  /** The time by which it is sorted. `sequence` breaks ties. */
  readonly rank: number;
  readonly sequence: number;
  index: number;
}

const isBefore = (a: QueuedTimer, b: QueuedTimer): boolean =>
  a.rank === b.rank ? a.sequence < b.sequence : a.rank < b.rank;

export class TimerQueue {
  private readonly timers: QueuedTimer[] = [];

  get first(): QueuedTimer | undefined {
    return this.timers[0];
  }

  add(timer: QueuedTimer): void {
    timer.index = this.timers.push(timer) - 1;
    this.settle(timer);
  }

  remove(timer: QueuedTimer): void {
    const last = this.timers.pop();
    if (last === undefined || last === timer) return;
    this.timers[(last.index = timer.index)] = last;
    this.settle(last);
  }

  private settle(timer: QueuedTimer): void {
    const { timers } = this;
    for (;;) {
      const { index } = timer;
      let other = index > 0 ? timers[(index - 1) >> 1] : undefined;
      if (other === undefined || isBefore(other, timer)) {
        const left = timers[2 * index + 1];
        const right = timers[2 * index + 2];
        other = left && right && isBefore(right, left) ? right : left;
        if (other === undefined || isBefore(timer, other)) return;
      }
      timers[(timer.index = other.index)] = timer;
      timers[(other.index = index)] = other;
    }
  }
}
