/** Tracks the running seek. Seeks take time, and a new one cancels the previous one. */
import type { ReplayProgress } from '../protocol.ts';

export class Seek {
  /** Increases with each seek, so that older work can detect that it is stale. */
  private generation = 0;
  private running: Promise<void> | undefined;
  private lastProgress: ReplayProgress | undefined;
  private delayed: { readonly until: number; readonly resume: () => void } | undefined;

  get isRunning(): boolean {
    return this.running !== undefined;
  }

  /** The progress of the running seek, once it has reported any. */
  get progress(): ReplayProgress | undefined {
    return this.isRunning ? this.lastProgress : undefined;
  }

  /** Reports the progress of the running seek. */
  reportProgress(progress: ReplayProgress): void {
    this.lastProgress = progress;
  }

  /** Returns a function that checks that no other seek has started since this call. */
  currentCheck(): () => boolean {
    const { generation } = this;
    return () => this.generation === generation;
  }

  /** Starts a seek. `task` should poll `isCurrent` and stop when it returns false. */
  async run(task: (isCurrent: () => boolean) => Promise<void>): Promise<void> {
    this.generation += 1;
    this.resume();
    this.lastProgress = undefined;
    const isCurrent = this.currentCheck();
    const running = task(isCurrent);
    this.running = running;
    await running;
    if (isCurrent()) this.running = undefined;
  }

  /** Lets the running seek wait for a real time, for `resume`, or for the seek that cancels it. */
  delay(until: number): Promise<void> {
    return new Promise((resume) => (this.delayed = { until, resume }));
  }

  /** Ends the delay. With a real time, ends it only if it is over. */
  resume(real = Infinity): void {
    if (this.delayed === undefined || real < this.delayed.until) return;
    this.delayed.resume();
    this.delayed = undefined;
  }

  /** Resolves when no seek is running. */
  async whenIdle(): Promise<void> {
    while (this.running !== undefined) await this.running;
  }
}
