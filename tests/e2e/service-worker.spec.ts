/** The service worker's caches, with two copies of a small site on one host. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test } from '@playwright/test';
import { waitForServiceWorker } from './page.ts';

test.use({ serviceWorkers: 'allow' });

let server: Server | undefined;
test.afterEach(() => server?.close().closeAllConnections());

const workerOf = (version: string): string =>
  readFileSync('src/app/sw.js', 'utf8')
    .replace('__VERSION__', JSON.stringify(version))
    .replace('__FILES__', '["./"]');

test('an update leaves other copies of the site cached, and an emptied cache refills', async ({
  page,
}) => {
  const versions = { a: 'one', b: 'one' };
  let isUnreachable = false;
  server = createServer(({ url = '' }, out) => {
    if (isUnreachable) return void out.destroy();
    const [, folder, file] = url.split('/');
    const type = file === 'sw.js' ? 'text/javascript' : 'text/html';
    out.writeHead(200, { 'content-type': type, 'cache-control': 'no-store' });
    out.end(file === 'sw.js' ? workerOf(versions[folder]) : `${folder} ${versions[folder]}`);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const isCached = (url: string, cacheName?: string) =>
    page.evaluate(async (asked) => (await caches.match(asked.url, asked)) !== undefined, {
      url,
      cacheName,
    });
  async function expectOffline(folder: string): Promise<void> {
    isUnreachable = true;
    await page.goto(`${origin}/${folder}/`);
    await expect(page.locator('body')).toHaveText(`${folder} ${versions[folder]}`);
    isUnreachable = false;
  }

  for (const folder of ['b', 'a']) {
    await page.goto(`${origin}/${folder}/`);
    await page.evaluate(() => navigator.serviceWorker.register('sw.js'));
    await waitForServiceWorker(page);
  }
  // Copies of earlier releases shared one cache.
  await page.evaluate(async () => (await caches.open('kubarium-old')).addAll(['/a/', '/a/c/']));
  versions.a = 'two';
  await page.evaluate(async () => (await navigator.serviceWorker.ready).update());
  await expect(async () => {
    await page.evaluate(async () =>
      (await navigator.serviceWorker.ready).waiting?.postMessage('take over'),
    );
    expect(await isCached('/a/', 'kubarium-old')).toBe(false);
  }).toPass();
  expect(await isCached('/a/c/')).toBe(true);
  await expectOffline('a');
  await expectOffline('b');

  await page.evaluate(async () =>
    Promise.all((await caches.keys()).map((name) => caches.delete(name))),
  );
  await page.reload();
  await expect.poll(() => isCached('/b/')).toBe(true);
  await expectOffline('b');
});
