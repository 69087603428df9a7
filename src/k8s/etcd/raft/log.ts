/** One member's log: the entries after its last snapshot. Upstream: etcd-io/raft, log.go. */
import type { Entry, Position } from './messages.ts';

export class RaftLog {
  /** The last index that is on disk. */
  stable: number;
  /** The last index that will be on disk when the current write completes. */
  written: number;
  /** The position of the last compacted entry. */
  private base: Position;
  private entries: Entry[] = [];

  constructor(base: Position) {
    this.base = base;
    this.stable = base.index;
    this.written = base.index;
  }

  get last(): Position {
    return this.entries.at(-1) ?? this.base;
  }

  at(index: number): Entry | undefined {
    return index > this.base.index ? this.entries[index - this.base.index - 1] : undefined;
  }

  /** Returns undefined if the index is compacted or beyond the end of the log. */
  termAt(index: number): number | undefined {
    return index === this.base.index ? this.base.term : this.at(index)?.term;
  }

  matchTerm({ index, term }: Position): boolean {
    return this.termAt(index) === term;
  }

  /** Returns all entries after an index, which must be in the log. */
  after(index: number): readonly Entry[] {
    return this.entries.slice(index - this.base.index);
  }

  /** Stores an entry at its index. Removes a conflicting entry and all entries after it. */
  put(entry: Entry): void {
    if (this.matchTerm(entry)) return;
    this.truncate(entry.index - 1);
    this.entries.push(entry);
  }

  /** Removes the entries after an index. */
  truncate(index: number): void {
    if (index < this.last.index) this.entries.length = index - this.base.index;
    this.stable = Math.min(this.stable, index);
    this.written = Math.min(this.written, index);
  }

  /** Discards the entries up to an index, which must have been applied. */
  compact(index: number): void {
    const term = this.termAt(index);
    if (term === undefined) return;
    this.entries = this.entries.slice(index - this.base.index);
    this.base = { index, term };
  }

  /** Empties the log, which then continues after a snapshot's position. */
  reset({ index, term }: Position): void {
    this.base = { index, term };
    this.entries = [];
    this.stable = index;
    this.written = index;
  }
}
