/** The shell's indexed arrays and associative arrays (`declare -A`). */
export class ShellArrays {
  private readonly lists = new Map<string, Map<string, string>>();
  /** A cache of the index after each array's last element. */
  private readonly ends = new WeakMap<object, number>();
  private readonly associative = new Set<string>();

  has(name: string): boolean {
    return this.lists.has(name);
  }

  names(): Iterable<string> {
    return this.lists.keys();
  }

  isAssociative(name: string): boolean {
    return this.associative.has(name);
  }

  /** Creates an empty array. */
  create(name: string, isAssociative: boolean): void {
    this.lists.set(name, new Map());
    if (isAssociative) this.associative.add(name);
    else this.associative.delete(name);
  }

  get(name: string, key: string): string | undefined {
    return this.lists.get(name)?.get(key);
  }

  set(name: string, key: string, value: string): void {
    if (!this.lists.has(name)) this.create(name, false);
    const list = this.lists.get(name) as Map<string, string>;
    const end = this.isAssociative(name) ? 0 : this.nextIndex(name);
    const isLast = list.has(key) || this.isAssociative(name) || Number(key) >= end;
    list.set(key, value);
    this.ends.set(list, Math.max(end, Number(key) + 1));
    if (isLast) return;
    const sorted = [...list].sort(([a], [b]) => Number(a) - Number(b));
    this.lists.set(name, new Map(sorted));
  }

  /** Returns the index after the last element. */
  nextIndex(name: string): number {
    const list = this.lists.get(name);
    if (list === undefined) return 0;
    return this.ends.get(list) ?? Number([...list.keys()].at(-1) ?? -1) + 1;
  }

  keys(name: string): readonly string[] {
    return [...(this.lists.get(name)?.keys() ?? [])];
  }

  values(name: string): readonly string[] {
    return [...(this.lists.get(name)?.values() ?? [])];
  }

  /** Deletes one element, or the whole array if there is no key. */
  delete(name: string, key?: string): void {
    const list = this.lists.get(name);
    if (list !== undefined) this.ends.delete(list);
    if (key !== undefined) list?.delete(key);
    else {
      this.lists.delete(name);
      this.associative.delete(name);
    }
  }

  /** Copies all arrays of another shell, for a subshell. */
  copyFrom(other: ShellArrays): void {
    other.lists.forEach((list, name) => this.lists.set(name, new Map(list)));
    other.associative.forEach((name) => this.associative.add(name));
  }

  /** Removes an array, for `local`. Returns a function that restores it. */
  shadow(name: string): (() => void) | undefined {
    const list = this.lists.get(name);
    const isAssociative = this.isAssociative(name);
    this.delete(name);
    if (list === undefined) return undefined;
    return () => {
      this.lists.set(name, list);
      if (isAssociative) this.associative.add(name);
    };
  }
}
