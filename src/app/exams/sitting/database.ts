/** The browser's database of exams. Without storage, its values last as long as the page. */
import { Database, keysWithPrefix } from '../../storage/database.ts';
import { storageKey } from '../../storage/profile.ts';

/** `results` has the exams that were handed in, and `sessions` the tasks of those that are running. */
type StoreName = 'results' | 'sessions';

const database = new Database({
  isWork: true,
  name: () => storageKey('kubarium-exams'),
  stores: { results: {}, sessions: {} },
  // A busy computer can take many seconds.
  timeoutMs: 20_000,
});

export class Table<Value> {
  readonly #name: StoreName;
  /** The values that could not be stored. */
  readonly #unstored = new Map<string, Value>();

  constructor(name: StoreName) {
    this.#name = name;
  }

  /**
   * Returns the values whose keys start with a prefix, by the rest of their keys.
   * @param onError called if the database cannot be read. The result then has only what is in memory.
   */
  async read(prefix: string, onError?: () => void): Promise<Map<string, Value>> {
    const stored = await database.read<Value>(this.#name, prefix).catch(() => onError?.());
    const all = [...(stored ?? []), ...this.#unstored].filter(([key]) => key.startsWith(prefix));
    return new Map(all.map(([key, value]) => [key.slice(prefix.length), value]));
  }

  /** Changes the stored value. Returns false if it could not be stored. */
  async update(key: string, change: (stored: Value | undefined) => Value): Promise<boolean> {
    try {
      await database.change(this.#name, async (store) =>
        store.put(change((await store.get(key)) as Value | undefined), key),
      );
      this.#unstored.delete(key);
      return true;
    } catch {
      this.#unstored.set(key, change(this.#unstored.get(key)));
      return false;
    }
  }

  async deleteAll(prefix: string): Promise<void> {
    for (const key of this.#unstored.keys()) if (key.startsWith(prefix)) this.#unstored.delete(key);
    await database
      .change(this.#name, (store) => store.delete(keysWithPrefix(prefix)))
      .catch(() => undefined);
  }

  /** Calls `listener` after any tab has changed a value. Returns a function that stops this. */
  watch(listener: () => void): () => void {
    return database.watch(this.#name, listener);
  }
}
