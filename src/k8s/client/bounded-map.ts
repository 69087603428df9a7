/** A map that drops its oldest entry when it is full. */
export class BoundedMap<T> extends Map<string, T> {
  private readonly limit: number;
  /** One iterator serves all evictions: a new one would first step over every deleted entry. */
  private oldest: Iterator<string> | undefined;

  constructor(limit: number) {
    super();
    this.limit = limit;
  }

  override set(key: string, value: T): this {
    if (this.size >= this.limit && !this.has(key))
      this.delete((this.oldest ??= this.keys()).next().value as string);
    return super.set(key, value);
  }
}
