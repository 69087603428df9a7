/**
 * The format version of the page's local storage (settings, console history, playback position).
 * Sessions and the IndexedDB store have their own versions.
 */
const KEY = 'kubarium.format';

/** Migrates one format to the next. The first goes from 1 (commit 37c7164) to 2. */
export type Migration = (storage: Storage) => void;

const migrations: readonly Migration[] = [];

/**
 * Migrates an earlier release's data to the current format. Leaves a later release's data alone.
 */
export function migrateStorage(storage: Storage, all = migrations): void {
  const found = Number(storage.getItem(KEY) ?? 1);
  for (const migrate of all.slice(found - 1)) migrate(storage);
  if (found <= all.length) storage.setItem(KEY, String(all.length + 1));
}
