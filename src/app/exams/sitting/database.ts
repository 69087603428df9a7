/** The browser's database of exams. Without storage, its values last as long as the page. */
import { type DBSchema, type IDBPDatabase, openDB } from 'idb';
import type { ExamFile } from '../../../worker/for-lessons.ts';
import type { SessionFile } from '../../../worker/protocol.ts';
import { storageKey } from '../../state/page-mode.ts';

interface ExamSchema extends DBSchema {
  /** The exams that were handed in. */
  results: { key: string; value: ExamFile };
  /** The tasks of the exams that are running. */
  sessions: { key: string; value: SessionFile };
}

type StoreName = 'results' | 'sessions';

/** Some browsers never respond, as in private windows. A busy computer can take many seconds. */
const TIMEOUT_MS = 20_000;

let opening: Promise<IDBPDatabase<ExamSchema>> | undefined;

const open = async (): Promise<IDBPDatabase<ExamSchema>> =>
  await openDB<ExamSchema>(storageKey('kubarium-exams'), 1, {
    upgrade(db) {
      db.createObjectStore('results');
      db.createObjectStore('sessions');
    },
    // A later release in another tab wants to migrate the database.
    blocking: (_now, _wanted, event) => (event.target as IDBDatabase).close(),
  });

/** Runs an operation. Reopens and retries once, because a browser may close an idle connection. */
async function inDatabase<Result>(
  run: (db: IDBPDatabase<ExamSchema>) => Promise<Result>,
): Promise<Result> {
  const work = (opening ??= open()).then(run).catch(() => (opening = open()).then(run));
  const late = new Promise<never>((_, reject) => {
    setTimeout(() => reject(new Error('the browser’s store does not answer')), TIMEOUT_MS);
  });
  return await Promise.race([work, late]);
}

const rangeOf = (prefix: string): IDBKeyRange => IDBKeyRange.bound(prefix, `${prefix}\uffff`);

export class Table<Name extends StoreName, Value extends ExamSchema[Name]['value']> {
  /** Whether the last `read` got no answer from the database. */
  hasReadFailed = false;
  readonly #name: Name;
  /** The values that could not be stored. */
  readonly #unstored = new Map<string, Value>();

  constructor(name: Name) {
    this.#name = name;
  }

  /** Returns the values whose keys start with a prefix, by the rest of their keys. */
  async read(prefix: string): Promise<Map<string, Value>> {
    const stored = await inDatabase(async (db) => {
      const range = rangeOf(prefix);
      const { store } = db.transaction(this.#name);
      const [keys, values] = await Promise.all([store.getAllKeys(range), store.getAll(range)]);
      return keys.map((key, i): [string, Value] => [key, values[i] as Value]);
    }).catch(() => undefined);
    this.hasReadFailed = stored === undefined;
    const all = [...(stored ?? []), ...this.#unstored].filter(([key]) => key.startsWith(prefix));
    return new Map(all.map(([key, value]) => [key.slice(prefix.length), value]));
  }

  /** Returns false if the value could not be stored. */
  async write(key: string, value: Value): Promise<boolean> {
    try {
      await inDatabase((db) => db.put(this.#name, value, key));
      this.#unstored.delete(key);
      return true;
    } catch {
      this.#unstored.set(key, value);
      return false;
    }
  }

  async deleteAll(prefix: string): Promise<void> {
    for (const key of this.#unstored.keys()) if (key.startsWith(prefix)) this.#unstored.delete(key);
    await inDatabase((db) => db.delete(this.#name, rangeOf(prefix))).catch(() => undefined);
  }
}
