import type { Page } from '@playwright/test';
import type { BrowserStore } from '../../tools/sessions/browser-store.ts';

interface RecordedDatabase {
  readonly version: number;
  readonly stores: Readonly<
    Record<string, BrowserStore['stores'][string] & IDBObjectStoreParameters>
  >;
}

interface RecordedStorage extends Pick<BrowserStore, 'local'> {
  readonly session?: BrowserStore['local'];
  readonly databases: Readonly<Record<string, RecordedDatabase>>;
}

/**
 * Writes recorded data to local storage, session storage and IndexedDB, from an empty page.
 * `{"$map": entries}` stands for a Map.
 */
export async function restoreStorage(page: Page, storage: RecordedStorage): Promise<void> {
  await page.route('**/before', (route) => route.fulfill({ contentType: 'text/html', body: '' }));
  await page.goto('./before');
  await page.evaluate(async ({ databases, local, session = {} }) => {
    const withMaps = (value: unknown): unknown =>
      JSON.parse(JSON.stringify(value), (_, each) => (each?.$map ? new Map(each.$map) : each));
    for (const [key, value] of Object.entries(local)) localStorage.setItem(key, value);
    for (const [key, value] of Object.entries(session)) sessionStorage.setItem(key, value);
    for (const [database, { version, stores }] of Object.entries(databases)) {
      const request = indexedDB.open(database, version);
      request.addEventListener('upgradeneeded', () => {
        for (const [name, { keyPath, keys, values }] of Object.entries(stores)) {
          const store = request.result.createObjectStore(name, { keyPath });
          for (const [i, key] of keys.entries())
            store.put(withMaps(values[i]), keyPath ? undefined : (key as string));
        }
      });
      await new Promise((resolve) => request.addEventListener('success', resolve));
      request.result.close();
    }
  }, storage);
}
