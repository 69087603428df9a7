/**
 * A store of a database as a reactive map. A change shows at once, and lasts as long as the page if
 * it cannot be written. If two tabs set one key, the later write wins.
 */
import type { Database } from './database.ts';

/** Another tab's changes are read at most this often, because the whole store is read. */
const rereadMs = 500;

export class StoredMap<Value> {
  readonly #database: Database;
  readonly #store: string;
  #all = $state.raw<ReadonlyMap<string, Value>>(new Map());
  #isUnsaved = $state(false);
  /** The changes that are not written yet. Undefined deletes. */
  readonly #pending = new Map<string, Value | undefined>();
  #writeCount = 0;
  /** The notifications to come that this tab's own writes cause. */
  #ownNotifications = 0;
  #willRead = false;
  #loaded: Promise<void> | undefined;

  constructor(database: Database, store: string) {
    this.#database = database;
    this.#store = store;
  }

  get all(): ReadonlyMap<string, Value> {
    return this.#all;
  }

  /** Whether the store could not be read, or lacks a change. */
  get isUnsaved(): boolean {
    return this.#isUnsaved;
  }

  /** Reads the store once, and then follows other tabs. */
  load(): Promise<void> {
    if (this.#loaded !== undefined) return this.#loaded;
    this.#database.watch(this.#store, () => {
      if (this.#ownNotifications > 0) this.#ownNotifications -= 1;
      else this.#readSoon();
    });
    return (this.#loaded = this.#read());
  }

  under(prefix: string): [string, Value][] {
    return [...this.#all].filter(([key]) => key.startsWith(prefix));
  }

  /** Sets values, and deletes those that are undefined. Returns false if that cannot be stored. */
  async set(changes: Iterable<readonly [string, Value | undefined]>): Promise<boolean> {
    for (const [key, value] of changes) this.#pending.set(key, value);
    if (this.#pending.size === 0) return true;
    this.#show(new Map(this.#all));
    const written = [...this.#pending];
    this.#ownNotifications += 1;
    try {
      await this.#database.change(this.#store, (store) =>
        Promise.all(
          written.map(([key, value]) =>
            value === undefined ? store.delete(key) : store.put(value, key),
          ),
        ),
      );
    } catch {
      this.#ownNotifications -= 1;
      this.#isUnsaved = true;
      return false;
    }
    this.#writeCount += 1;
    for (const [key, value] of written)
      if (this.#pending.get(key) === value) this.#pending.delete(key);
    this.#isUnsaved = false;
    return true;
  }

  deleteUnder(prefix: string): Promise<boolean> {
    return this.set(this.under(prefix).map(([key]) => [key, undefined]));
  }

  #show(all: Map<string, Value>): void {
    for (const [key, value] of this.#pending) {
      if (value === undefined) all.delete(key);
      else all.set(key, value);
    }
    this.#all = all;
  }

  #readSoon(): void {
    if (this.#willRead) return;
    this.#willRead = true;
    setTimeout(() => {
      this.#willRead = false;
      void this.#read();
    }, rereadMs);
  }

  async #read(): Promise<void> {
    const before = this.#writeCount;
    const stored = await this.#database.read<Value>(this.#store).catch(() => undefined);
    if (stored === undefined) this.#isUnsaved = true;
    else if (before === this.#writeCount) this.#show(stored);
    else await this.#read();
  }
}
