/** An IndexedDB database that several tabs share. Each change reads and writes in one transaction. */
import { type IDBPDatabase, type IDBPObjectStore, openDB } from 'idb';
import { requestPersistence } from './persistence.ts';
import { reportWriteError } from './problems.ts';

export type WritableStore = IDBPObjectStore<unknown, [string], string, 'readwrite'>;

interface DatabaseOptions {
  /** Returns the database's name. Throws if the page may not store anything. */
  readonly name: () => string;
  readonly stores: Readonly<Record<string, IDBObjectStoreParameters>>;
  /** The time limit for opening. Some browsers never respond, as in private windows. */
  readonly timeoutMs: number;
  /** Whether every write is the user's work, which the browser is then asked to keep. */
  readonly isWork?: boolean;
}

export const keysWithPrefix = (prefix: string): IDBKeyRange =>
  IDBKeyRange.bound(prefix, `${prefix}\uffff`);

/** Returns the values whose keys start with a prefix. */
export async function readEntries<Value>(
  store: Pick<WritableStore, 'getAll' | 'getAllKeys'>,
  prefix = '',
): Promise<Map<string, Value>> {
  const range = keysWithPrefix(prefix);
  const [keys, values] = await Promise.all([store.getAllKeys(range), store.getAll(range)]);
  return new Map(keys.map((key, index) => [key as string, values[index] as Value]));
}

export class Database {
  readonly #options: DatabaseOptions;
  #opening: Promise<IDBPDatabase> | undefined;

  constructor(options: DatabaseOptions) {
    this.#options = options;
  }

  read<Value>(store: string, prefix = ''): Promise<Map<string, Value>> {
    return this.#run((db) => readEntries<Value>(db.transaction(store).store, prefix));
  }

  /**
   * Runs a transaction, and resolves when it is committed. A failure is reported, and rejects.
   * @param change may await only requests to the store, and may be called twice.
   */
  async change<Result>(
    store: string,
    change: (store: WritableStore) => Promise<Result>,
  ): Promise<Result> {
    try {
      const [result] = await this.#run((db) => {
        const transaction = db.transaction(store, 'readwrite');
        return Promise.all([change(transaction.store), transaction.done]);
      });
      if (this.#options.isWork) requestPersistence();
      const channel = this.#openChannel(store);
      channel?.postMessage('changed');
      channel?.close();
      return result;
    } catch (error) {
      reportWriteError(error);
      throw error;
    }
  }

  /** Calls `listener` after any tab has changed a store. Returns a function that stops this. */
  watch(store: string, listener: () => void): () => void {
    const channel = this.#openChannel(store);
    channel?.addEventListener('message', listener);
    return () => channel?.close();
  }

  #openChannel(store: string): BroadcastChannel | undefined {
    try {
      return new BroadcastChannel(`${this.#options.name()}:${store}`);
    } catch {
      return undefined;
    }
  }

  /** Reconnects and retries once, because a browser may close an idle connection, as iOS does. */
  async #run<Result>(run: (db: IDBPDatabase) => Promise<Result>): Promise<Result> {
    const db = await this.#connect();
    try {
      return await run(db);
    } catch {
      db.close();
      this.#opening = undefined;
      return run(await this.#connect());
    }
  }

  /** Opens the database once. After an error or a timeout, a later call may still succeed. */
  #connect(): Promise<IDBPDatabase> {
    const { name, stores, timeoutMs } = this.#options;
    const opening = (this.#opening ??= openDB(name(), 1, {
      upgrade(db) {
        for (const [store, options] of Object.entries(stores)) db.createObjectStore(store, options);
      },
      // A later release in another tab wants to migrate the database.
      blocking: (_now, _wanted, event) => (event.target as IDBDatabase).close(),
    }));
    opening.catch(() => (this.#opening = undefined));
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => reject(new Error('the database does not answer')), timeoutMs);
      void opening.then(resolve, reject).finally(() => clearTimeout(timer));
    });
  }
}
