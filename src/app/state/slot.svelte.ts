/** A place that a lower layer declares, and a higher layer fills. */
export class Slot<Value> {
  #value = $state.raw<Value>();
  readonly #fallback: Value | undefined;

  /** Without a fallback, the slot must be filled before it is read. */
  constructor(fallback?: Value) {
    this.#fallback = fallback;
  }

  get current(): Value {
    const value = this.#value ?? this.#fallback;
    if (value === undefined) throw new Error('a part of the page was used before it was provided');
    return value;
  }

  /** Fills the slot, or empties it with undefined. */
  provide(value: Value | undefined): void {
    this.#value = value;
  }
}
