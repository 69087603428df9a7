/** The site that `kubarium site` writes, served from a folder of a host. */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { AxeBuilder } from '@axe-core/playwright';
import { expect, test } from '@playwright/test';
import { sendFile } from '../../src/cli/bridge/static-files.ts';
import { waitForServiceWorker } from './page.ts';

test.use({ serviceWorkers: 'allow' });

let root: string;
const server = createServer(({ url = '' }, out) => void sendFile(root, url, out));
test.beforeEach(() => void (root = mkdtempSync(join(tmpdir(), 'kubarium-site-'))));
test.afterEach(() => {
  server.close().closeAllConnections();
  rmSync(root, { recursive: true });
});

test("a lesson's page is found without scripts, and starts the cached application", async ({
  browser,
  page,
}) => {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const site = `http://127.0.0.1:${(server.address() as AddressInfo).port}/k`;
  execFileSync(process.execPath, ['bin/kubarium.js', 'site', join(root, 'k'), '--url', site]);

  const crawler = await browser.newPage({ javaScriptEnabled: false });
  await crawler.goto(`${site}/`);
  await crawler.locator('a[hreflang=en]').click();
  await expect(crawler).toHaveURL(`${site}/learn/en/`);
  await crawler.close();

  await page.goto(`${site}/learn/en/`);
  await page.evaluate(() => navigator.serviceWorker.register('../../sw.js'));
  await waitForServiceWorker(page);
  await page.getByRole('link', { name: /^Manifests:/ }).click();
  await page.getByRole('link', { name: '中文' }).click();
  await expect(page.getByRole('heading', { name: '小结' })).toBeVisible();
  await page.waitForLoadState();
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
  const title = await page.locator('h1').innerText();

  server.close().closeAllConnections();
  await page.getByRole('link', { name: '开始学习' }).click();
  await expect(page.locator('#app').getByRole('heading', { name: title })).toBeVisible();
});
