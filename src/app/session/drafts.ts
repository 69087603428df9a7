/** The editor's unsaved texts in the database, by the key that the editor gives each file. */
import { fnv1a } from '../../kernel/fnv.ts';
import { storageKey } from '../storage/profile.ts';
import { parseStrings, StoredValue } from '../storage/stored-value.ts';
import { database } from './store.ts';

/** Pairs of key and text. A closing page may not finish a transaction, but local storage is written at once. */
const rescued = new StoredValue<readonly (readonly string[])[]>({
  key: () => storageKey('kubarium.rescued-drafts'),
  empty: [],
  parse: (json) => (Array.isArray(json) ? json.map((pair) => parseStrings(pair) ?? []) : undefined),
});

/** Stores a draft while the page closes. It moves to the database when the drafts are next used. */
export function rescueDraft(key: string, text: string): void {
  rescued.update((all) => [...all.filter(([other]) => other !== key), [key, text]]);
}

async function moveRescued(): Promise<void> {
  for (const [key, text] of rescued.read()) {
    if (key !== undefined && text !== undefined)
      await database.change('drafts', async (store) => void (await store.put(text, key)));
    rescued.update((all) => all.filter(([other]) => other !== key));
  }
}

export async function loadDrafts(): Promise<Map<string, string>> {
  await moveRescued().catch(console.warn);
  return database.read('drafts');
}

export const watchDrafts = (listener: () => void): (() => void) =>
  database.watch('drafts', listener);

/** Returns the key for a second draft of a file: `web.yaml` gives `web.copy-1x2y3z.yaml`. */
function keyOfCopy(key: string, text: string): string {
  const hash = (fnv1a(text) >>> 0).toString(36);
  return key.replace(/(\.\w+)?$/, `.copy-${hash}$1`);
}

/**
 * Stores a draft, or deletes it if `text` is undefined. Another tab's text is not deleted, and moves
 * to a copy before it is replaced.
 * @param expected the draft that this tab last read or wrote.
 */
export const saveDraft = (
  key: string,
  text: string | undefined,
  expected: string | undefined,
): Promise<void> =>
  database.change('drafts', async (store) => {
    const found = (await store.get(key)) as string | undefined;
    if (found !== undefined && found !== expected) {
      if (text === undefined) return;
      if (!text.startsWith(found)) await store.put(found, keyOfCopy(key, found));
    }
    await (text === undefined ? store.delete(key) : store.put(text, key));
  });

/** Adds drafts. One whose file already has another draft becomes a copy. */
export const addDrafts = (drafts: ReadonlyMap<string, string>): Promise<void> =>
  database.change('drafts', async (store) => {
    for (const [key, text] of drafts) {
      const isFree = ((await store.get(key)) ?? text) === text;
      await store.put(text, isFree ? key : keyOfCopy(key, text));
    }
  });

export async function removeDrafts(isRemoved: (key: string) => boolean): Promise<void> {
  await moveRescued();
  await database.change('drafts', async (store) => {
    const keys = (await store.getAllKeys()) as string[];
    await Promise.all(keys.filter(isRemoved).map((key) => store.delete(key)));
  });
}
