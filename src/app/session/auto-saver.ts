/** Saves the session shortly after each change, with a debounce. */

const AFTER_MS = 400;

export class AutoSaver {
  private readonly save: () => Promise<void>;
  private readonly failed: () => void;
  private waiting: ReturnType<typeof setTimeout> | undefined;
  /** The number of consecutive failures. */
  private failures = 0;

  /** @param failed called once if a retry also fails. */
  constructor(save: () => Promise<void>, failed: () => void) {
    this.save = save;
    this.failed = failed;
  }

  schedule(): void {
    clearTimeout(this.waiting);
    this.waiting = setTimeout(() => void this.saveNow(), AFTER_MS);
  }

  async saveNow(): Promise<void> {
    clearTimeout(this.waiting);
    try {
      await this.save();
      this.failures = 0;
    } catch {
      this.failures += 1;
      if (this.failures === 1) this.schedule();
      if (this.failures === 2) this.failed();
    }
  }
}
