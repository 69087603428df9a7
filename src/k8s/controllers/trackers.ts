/**
 * Keeps what a reconciler has already worked out about an object, so that the next reconcile reads
 * only what has changed. A tracker is only a cache: a new one leads to the same writes.
 */
import type { ReconcileView } from '../client/index.ts';

interface Entry<T> {
  readonly basis: readonly unknown[];
  readonly tracker: T;
  usedAt: number;
}

export class Trackers<T> {
  /** Each run of a controller has its own view. */
  private readonly byView = new WeakMap<ReconcileView, Map<string, Entry<T>>>();

  /**
   * Returns the tracker of a key. Creates a new one if an item of `basis` is not the same, or if the
   * clock was set back, because available Pods may then be unavailable again.
   */
  of(view: ReconcileView, key: string, basis: readonly unknown[], create: () => T): T {
    let entries = this.byView.get(view);
    if (entries === undefined) this.byView.set(view, (entries = new Map()));
    let entry = entries.get(key);
    if (!entry?.basis.every((item, index) => item === basis[index]) || view.nowMs < entry.usedAt)
      entries.set(key, (entry = { basis, tracker: create(), usedAt: 0 }));
    entry.usedAt = view.nowMs;
    return entry.tracker;
  }

  forget(view: ReconcileView, key: string): void {
    this.byView.get(view)?.delete(key);
  }
}
