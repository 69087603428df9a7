/** The views of an unbroken span of one history, as frames of changes. */
import { type Ms, timeResolution } from '../../kernel/index.ts';
import { isSameEntry, type TimelineEntry } from '../../session/timeline-entry.ts';
import { applyChanges, type CellChange, type Cells, mergeChanges } from './cells.ts';

export interface Frame {
  /** The views held at both times and in between. From then to the next frame, they are unknown. */
  readonly from: Ms;
  until: Ms;
  /** The changes since the previous frame. The first frame has all cells. */
  changes: readonly CellChange[];
  bytes: number;
}

/** The inputs and choices that determine a history within one session. */
export interface HistoryKey {
  readonly inputs: readonly TimelineEntry[];
  /** The JSON of its recorded random choices. */
  readonly book: string;
}

const frameBytes = 150;
const maxKeyFrames = 16;
const minKeyFrameDistance = 32;

const bytesOf = (changes: readonly CellChange[]): number =>
  changes.reduce((sum, { bytes }) => sum + bytes, frameBytes);

export class Recording implements HistoryKey {
  inputs: TimelineEntry[];
  readonly book: string;
  readonly from: Ms;
  /** How far the history has been recorded. */
  until: Ms;
  frames: Frame[] = [];
  bytes = 0;
  /** All cells at evenly spaced frames. They share the frames' values, and are made when needed. */
  private keyFrames: { readonly distance: number; readonly list: Cells[] } | undefined;

  constructor({ inputs, book }: HistoryKey, from: Ms) {
    this.inputs = [...inputs];
    this.book = book;
    this.from = this.until = from;
  }

  add(from: Ms, changes: readonly CellChange[]): Frame {
    const frame = { from, until: from, changes, bytes: bytesOf(changes) };
    this.frames.push(frame);
    this.bytes += frame.bytes;
    return frame;
  }

  /** Returns the last recorded time that another history shares. It is before `from` if there is none. */
  sharedUntil({ inputs, book }: HistoryKey): Ms {
    if (book !== this.book) return -Infinity;
    for (let i = 0; ; i++) {
      const [own, other] = [this.inputs[i], inputs[i]];
      const at = Math.min(own?.at ?? Infinity, other?.at ?? Infinity);
      if (at > this.until) return this.until;
      if (other === undefined || !isSameEntry(other, own)) return at - timeResolution;
      // Identical entries are quick to compare the next time.
      this.inputs[i] = other;
    }
  }

  /** Returns the index of the last frame that starts at or before a time, or -1. */
  indexAt(at: Ms): number {
    let [low, high] = [0, this.frames.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.frames[middle] as Frame).from <= at) low = middle + 1;
      else high = middle;
    }
    return low - 1;
  }

  /** Returns all cells at a frame. */
  cellsAt(index: number): Cells {
    const { frames } = this;
    let distance = minKeyFrameDistance;
    while (distance * maxKeyFrames < frames.length) distance *= 2;
    if (this.keyFrames?.distance !== distance) this.keyFrames = { distance, list: [new Map()] };
    const { list } = this.keyFrames;
    const nearest = Math.min(list.length - 1, Math.floor(index / distance));
    const cells: Cells = new Map(list[nearest]);
    for (let i = nearest * distance; i <= index; i++) {
      if (i === list.length * distance) list.push(new Map(cells));
      applyChanges(cells, (frames[i] as Frame).changes);
    }
    return cells;
  }

  dropKeyFrames(): void {
    this.keyFrames = undefined;
  }

  /** Merges each of these frames into the next one. */
  remove(removed: ReadonlySet<Frame>): void {
    this.frames = this.frames.filter((frame, i, frames) => {
      const next = frames[i + 1];
      if (next === undefined || !removed.has(frame)) return true;
      next.changes = mergeChanges(frame.changes, next.changes);
      next.bytes = bytesOf(next.changes);
      return false;
    });
    this.bytes = this.frames.reduce((sum, { bytes }) => sum + bytes, 0);
    this.dropKeyFrames();
  }
}
