/** Saves the session shortly after each change, with a debounce, and again after a failure. */

const AFTER_MS = 400;
const RETRY_MS = 10_000;

export class AutoSaver {
  private readonly save: () => Promise<boolean>;
  private waiting: ReturnType<typeof setTimeout> | undefined;

  /** @param save returns false if something is still unsaved. */
  constructor(save: () => Promise<boolean>) {
    this.save = save;
  }

  schedule(afterMs = AFTER_MS): void {
    clearTimeout(this.waiting);
    this.waiting = setTimeout(() => void this.saveNow(), afterMs);
  }

  async saveNow(): Promise<void> {
    clearTimeout(this.waiting);
    this.waiting = undefined;
    const isSaved = await this.save().catch(() => false);
    if (!isSaved && this.waiting === undefined) this.schedule(RETRY_MS);
  }

  /** Saves at once if a save is scheduled. */
  flush(): void {
    if (this.waiting !== undefined) void this.saveNow();
  }
}
