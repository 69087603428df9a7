/** Keeps lesson packs in a database of their own. They are not a learner's work, so all profiles share them. */
import { Database } from '../../storage/database.ts';

export interface StoredPack {
  /** The ids of its lessons, joined by commas, or `plan:ID`. A new version of a pack replaces the old one. */
  readonly key: string;
  /** Real ms since 1970. */
  readonly savedAt: number;
  readonly text: string;
  /** That of its plan. A lower one never replaces a higher one. */
  readonly revision?: number | undefined;
}

const database = new Database({
  isWork: true,
  name: () => 'kubarium-packs',
  stores: { packs: { keyPath: 'key' } },
  // A busy computer can take many seconds.
  timeoutMs: 30_000,
});

/** Returns the stored packs, oldest first. Calls `onError`, and returns none, if they cannot be read. */
export async function loadPacks(onError?: () => void): Promise<StoredPack[]> {
  const packs = await database.read<StoredPack>('packs').catch(() => onError?.());
  return [...(packs?.values() ?? [])].toSorted((a, b) => a.savedAt - b.savedAt);
}

/** Stores a pack, and deletes the older ones whose lessons it has all. Returns false if that fails. */
export function savePack(pack: StoredPack): Promise<boolean> {
  const covers = (a: StoredPack, b: StoredPack): boolean =>
    b.key.split(',').every((id) => a.key.split(',').includes(id));
  const isNewer = (a: StoredPack, b: StoredPack): boolean =>
    ((a.revision ?? 0) - (b.revision ?? 0) || a.savedAt - b.savedAt) > 0;
  const saved = database.change('packs', async (store) => {
    const all = (await store.getAll()) as StoredPack[];
    if (all.some((other) => isNewer(other, pack) && covers(other, pack))) return;
    for (const other of all) {
      if (!isNewer(other, pack) && covers(pack, other)) await store.delete(other.key);
    }
    await store.put(pack);
  });
  return saved.then(
    () => true,
    () => false,
  );
}

export const deletePack = (key: string): Promise<void> =>
  database.change('packs', (store) => store.delete(key)).catch(() => undefined);

export const watchPacks = (listener: () => void): (() => void) => database.watch('packs', listener);
