/** The snapshots of the last sessions and of a running exam's paper. They are only a cache, so errors are ignored. */
import { type IDBPDatabase, openDB } from 'idb';
import { storageKey } from '../storage/profile.ts';

const STORE = 'snapshots';
const COUNT_MAX = 30;
/** A session does not wait longer for its snapshot. Some browsers never open a database. */
const READ_LIMIT_MS = 1_000;

let opening: Promise<IDBPDatabase> | undefined;

async function run<Result>(
  use: (db: IDBPDatabase) => Promise<Result>,
): Promise<Result | undefined> {
  try {
    opening ??= openDB(storageKey('kubarium.snapshots'), 1, {
      upgrade: (db) => void db.createObjectStore(STORE).createIndex('savedAt', 'savedAt'),
      blocking: (_now, _wanted, event) => (event.target as IDBDatabase).close(),
    });
    return await use(await opening);
  } catch {
    opening = undefined;
    return undefined;
  }
}

export const loadSnapshot = (key: string): Promise<unknown> =>
  Promise.race([
    run(async (db) => ((await db.get(STORE, key)) as { value: unknown } | undefined)?.value),
    new Promise((resolve) => setTimeout(resolve, READ_LIMIT_MS)),
  ]);

export const storeSnapshot = (key: string, value: unknown): Promise<unknown> =>
  run(async (db) => {
    const transaction = db.transaction(STORE, 'readwrite');
    const put = transaction.store.put({ savedAt: Date.now(), value }, key);
    // A closing page would not get to the automatic commit.
    transaction.commit();
    await Promise.all([put, transaction.done]);
    await removeSnapshots((await db.getAllKeysFromIndex(STORE, 'savedAt')).slice(0, -COUNT_MAX));
  });

export const removeSnapshots = (keys: readonly IDBValidKey[]): Promise<unknown> =>
  run((db) => Promise.all(keys.map((key) => db.delete(STORE, key))));
