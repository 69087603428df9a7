/**
 * Holds back trace entries that would start a new narration sentence until the previous sentence
 * has been read.
 */
import type { TraceEntry } from '../../kernel/index.ts';
import type { Narrator } from '../../views/observer/narrator.ts';

export class NarrationBuffer {
  /** Whether the next entry that starts a sentence is held back. */
  private holdsNextSentence = false;
  private held: TraceEntry[] = [];

  /** Whether any entries are being held back. */
  get isHolding(): boolean {
    return this.held.length > 0;
  }

  /** Buffers the entry if it must wait. Returns true if it was buffered. */
  hold(entry: TraceEntry, narrator: Narrator): boolean {
    if (!this.isHolding && !(this.holdsNextSentence && narrator.startsSentence(entry)))
      return false;
    this.held.push(entry);
    return true;
  }

  /** Returns the buffered entries and empties the buffer. */
  flush(holdsNextSentence: boolean): readonly TraceEntry[] {
    const { held } = this;
    this.holdsNextSentence = holdsNextSentence;
    this.held = [];
    return held;
  }
}
