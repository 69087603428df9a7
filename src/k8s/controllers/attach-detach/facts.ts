/**
 * Facts about a volume, each with the time since which it has been true. No object records these
 * times. A fact lasts as long as each reconcile states it again. A restart forgets all of them.
 */
export class Facts {
  /** The time at which each fact of this reconcile was first stated. */
  readonly stated: Map<string, number> = new Map();
  private readonly earlier: ReadonlyMap<string, number> | undefined;
  private readonly nowMs: number;

  constructor(earlier: ReadonlyMap<string, number> | undefined, nowMs: number) {
    this.earlier = earlier;
    this.nowMs = nowMs;
  }

  /** Whether the previous reconcile stated a fact. */
  held(fact: string): boolean {
    return this.earlier?.has(fact) === true;
  }

  /** States a fact, and returns its age in ms. */
  state(fact: string): number {
    const since = this.earlier?.get(fact) ?? this.nowMs;
    this.stated.set(fact, since);
    return this.nowMs - since;
  }

  /** States a fact, and returns whether it is new. */
  isNew(fact: string): boolean {
    this.state(fact);
    return !this.held(fact);
  }
}
