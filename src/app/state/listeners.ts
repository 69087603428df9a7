/** The listeners of one event, called in the order in which they were added. */
export class Listeners<Event = void> {
  readonly #all = new Set<(event: Event) => void>();

  /** Returns a function that removes the listener. */
  add(listener: (event: Event) => void): () => void {
    this.#all.add(listener);
    return () => this.#all.delete(listener);
  }

  emit(event: Event): void {
    for (const listener of this.#all) listener(event);
  }
}
