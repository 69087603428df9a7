/** The writers that hold a stream open. */
export class WriterSet<Writer> {
  readonly members = new Set<Writer>();
  private listeners: (() => void)[] = [];

  /** Calls `listener` as soon as there is no writer, which may be at once. */
  whenNone(listener: () => void): void {
    if (this.members.size === 0) listener();
    else this.listeners.push(listener);
  }

  remove(writer: Writer): void {
    if (!this.members.delete(writer) || this.members.size > 0) return;
    for (const listener of this.listeners.splice(0)) listener();
  }
}
