/** Records the browser's storage after a user opens a link and types a command. */
import { chromium, type Page } from 'playwright';
import { preview } from 'vite';
import { CHROMIUM_ARGUMENTS, CHROMIUM_PATH } from '../../build/chromium.ts';

/** Everything that the page has stored. */
export interface BrowserStore {
  readonly version: number;
  /** The IndexedDB object stores, with their keys and values. */
  readonly stores: Readonly<
    Record<string, { readonly keys: readonly unknown[]; readonly values: readonly unknown[] }>
  >;
  readonly local: Readonly<Record<string, string>>;
}

const command = 'echo kept';

/** Opens a link in the built page of `checkout`, types a command and returns the storage. */
export async function recordBrowserStore(link: string, checkout: string): Promise<BrowserStore> {
  const server = await preview({
    root: checkout,
    configFile: false,
    preview: { host: '127.0.0.1', port: 0 },
  });
  const browser = await chromium.launch({
    executablePath: CHROMIUM_PATH,
    args: [...CHROMIUM_ARGUMENTS],
  });
  try {
    const page = await browser.newPage({ locale: 'en-US' });
    await page.goto(`${server.resolvedUrls?.local[0] ?? ''}?theme=chart&empty${link}`);
    await page.locator('.xterm-accessibility-tree', { hasText: '$' }).waitFor({ timeout: 0 });
    await page.locator('.xterm-helper-textarea').focus();
    await page.keyboard.type(`${command}\n`);
    return await waitForStore(page);
  } finally {
    await browser.close();
    await server.close();
  }
}

/** Waits until the typed command and the playback position have been stored, and returns the storage. */
async function waitForStore(page: Page): Promise<BrowserStore> {
  for (;;) {
    const found = await page.evaluate(readStore);
    const hasPosition = 'kubarium.moment' in found.local;
    if (hasPosition && JSON.stringify(found.stores).includes(command)) return found;
    await page.waitForTimeout(200);
  }
}

/** Runs in the page. */
async function readStore(): Promise<BrowserStore> {
  const resultOf = <T>(request: IDBRequest<T>): Promise<T> =>
    new Promise((resolve) => request.addEventListener('success', () => resolve(request.result)));
  const db = await resultOf(indexedDB.open('kubarium'));
  const stores: Record<string, { keys: unknown[]; values: unknown[] }> = {};
  for (const name of db.objectStoreNames) {
    const objectStore = db.transaction(name).objectStore(name);
    stores[name] = {
      keys: await resultOf(objectStore.getAllKeys()),
      values: await resultOf(objectStore.getAll()),
    };
  }
  db.close();
  return { version: db.version, stores, local: { ...localStorage } };
}
