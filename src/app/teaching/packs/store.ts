/** Keeps lesson packs in the browser, in a database of their own. Without storage, it keeps nothing. */
import { type DBSchema, type IDBPDatabase, openDB } from 'idb';

export interface StoredPack {
  /** The ids of its lessons, joined by commas. A new version of a pack replaces the old one. */
  readonly key: string;
  /** Real ms since 1970. */
  readonly savedAt: number;
  readonly text: string;
}

interface PackSchema extends DBSchema {
  packs: { key: string; value: StoredPack };
}

/** Some browsers never respond, as in private windows. A busy computer can take many seconds. */
const timeoutMs = 30_000;

async function inStore<Result>(
  run: (db: IDBPDatabase<PackSchema>) => Promise<Result>,
): Promise<Result | undefined> {
  const work = async (): Promise<Result> => {
    const db = await openDB<PackSchema>('kubarium-packs', 1, {
      upgrade: (created) => void created.createObjectStore('packs', { keyPath: 'key' }),
    });
    return await run(db).finally(() => db.close());
  };
  const late = new Promise<undefined>((resolve) => setTimeout(() => resolve(undefined), timeoutMs));
  return await Promise.race([work().catch(() => undefined), late]);
}

/** Returns the stored packs, oldest first. */
export async function loadPacks(): Promise<StoredPack[]> {
  const packs = (await inStore((db) => db.getAll('packs'))) ?? [];
  return packs.toSorted((a, b) => a.savedAt - b.savedAt);
}

export const savePack = (pack: StoredPack): Promise<unknown> =>
  inStore((db) => db.put('packs', pack));

export const deletePack = (key: string): Promise<unknown> =>
  inStore((db) => db.delete('packs', key));
