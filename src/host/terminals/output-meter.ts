/**
 * Makes sustained output take simulated time. Otherwise a program whose output returns as its input,
 * through a log or a connection, would stop the clock or use up the memory.
 *
 * Simplified (Linux): After a first burst, a program writes 5,000 to 50,000 lines a second, and at
 * most 4 MB, to a terminal or a log. It is killed if its output keeps multiplying in a feedback loop.
 */
import { LimitError } from '../../kernel/limits.ts';

/** The output that takes no time. Ordinary commands stay below this. */
const freeMs = 2_000;
const linesPerMs = 50;
const charactersPerMs = 4_000;
const writeMs = 0.2;
/** The cost of a burst, which is the output between two waits. */
const burstMs = 0.5;
/** Pipes and files are faster by this factor. */
const localSpeedup = 100;
/** The shortest pause. A few long pauses cost less than many short ones. */
export const minPauseMs = 20;

/** A pause counts as growth if it is longer than this, and twice as long as the last that counted. */
const longPauseMs = 250;
const maxDoublings = 3;

export class OutputMeter {
  /** The time by which the output so far would have been written. */
  private doneAt = 0;
  private isInBurst = false;
  private growthMs = longPauseMs;
  private doublings = 0;

  /** @param isLocal whether the text goes to a pipe or a file. */
  count(now: number, text: string, isLocal: boolean): void {
    // Output after a break is unrelated to the earlier output.
    if (this.doneAt < now) {
      this.growthMs = longPauseMs;
      this.doublings = 0;
    }
    const ms = Math.max(writeMs, text.length / charactersPerMs, estimateLines(text) / linesPerMs);
    this.doneAt = Math.max(this.doneAt, now) + (isLocal ? ms / localSpeedup : ms);
    if (!this.isInBurst) this.doneAt += burstMs;
    this.isInBurst = true;
  }

  /** Returns the pause before the program may continue. Throws if its pauses keep doubling. */
  endBurst(now: number): number {
    this.isInBurst = false;
    const ms = this.doneAt - now - freeMs;
    if (ms <= 0) return 0;
    if (ms > this.growthMs) {
      this.growthMs = 2 * ms;
      this.doublings += 1;
      if (this.doublings >= maxDoublings)
        throw new LimitError(maxDoublings, 'doublings of a large output (is it a feedback loop?)');
    }
    return Math.max(minPauseMs, Math.ceil(ms));
  }
}

/** Estimates the number of lines from the length of the first ones. */
function estimateLines(text: string): number {
  let [lines, end] = [0, 0];
  for (; lines < 32; lines += 1) {
    end = text.indexOf('\n', end) + 1;
    if (end === 0) return lines;
  }
  return (lines * text.length) / end;
}
