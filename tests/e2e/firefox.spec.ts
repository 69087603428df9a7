/**
 * The main parts of the page work in Firefox, and its engine simulates the same history as Node's.
 * Puppeteer drives it, because Playwright needs a patched Firefox.
 */
import { expect, test } from '@playwright/test';
import { type Browser, launch } from 'puppeteer-core';
import { findBrowser } from '../../tools/browsers.mjs';
import { consoleText, waitUntilStored } from './page.ts';
import { expectSameHistoryInNode, expectSameNodePods, unusualTimeZone } from './same-history.ts';

let firefox: Browser | undefined;
test.afterEach(() => firefox?.close());

test('a lesson runs in Firefox, survives a reload, and replays in Node to the same hash @release', async ({
  baseURL,
}) => {
  firefox = await launch({
    browser: 'firefox',
    executablePath: findBrowser('firefox'),
    defaultViewport: { width: 1440, height: 900 },
    env: { ...process.env, TZ: unusualTimeZone },
    timeout: 120_000,
  });
  const page = await firefox.newPage();
  page.setDefaultTimeout(120_000);
  const errors: unknown[] = [];
  page.on('pageerror', (error) => errors.push(error));

  await page.goto(`${baseURL}/?lang=en#lesson=your-first-manifest`);
  await page.waitForSelector('.monaco-editor .view-lines ::-p-text(Deployment)');
  await page.locator('[aria-label="More controls"]').click();
  await page.locator('.floating button.item').click();
  await page.select('.pace select', '10');
  await page.locator('.editor .apply').click();
  await page.waitForSelector('.reader .outcome');
  await page.type('.xterm-helper-textarea', 'kubectl get pods -o name\n');
  await expect.poll(() => consoleText(page)).toMatch(/pod\/web-\w+/);
  await waitUntilStored(page, 'kubectl get pods -o name');

  await page.reload();
  await page.waitForSelector('[data-open=true]');
  await page.waitForSelector('.reader .outcome');
  await expect.poll(() => consoleText(page)).toMatch(/pod\/web-\w+/);
  expect(errors).toEqual([]);

  await expectSameHistoryInNode(page);
  await expectSameNodePods(page);
});
