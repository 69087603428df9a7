/**
 * The main parts of the page work in Firefox, and its engine simulates the same history as Node's.
 * Puppeteer drives it, because Playwright needs a patched Firefox.
 */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { type Browser, launch } from 'puppeteer-core';
import { findBrowser } from '../../tools/browsers.mjs';
import { consoleText, waitUntilStored } from './page.ts';

let firefox: Browser | undefined;
test.afterEach(() => firefox?.close());

test('a lesson runs in Firefox, survives a reload, and replays in Node to the same hash', async ({
  baseURL,
}) => {
  firefox = await launch({
    browser: 'firefox',
    executablePath: findBrowser('firefox'),
    defaultViewport: { width: 1440, height: 900 },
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

  const session = await page.evaluate('kubarium.world.director.export().then(JSON.stringify)');
  const file = test.info().outputPath('session.json');
  writeFileSync(file, session);
  const { at, hash } = JSON.parse(session).record.mark;
  const replay = ['bin/kubarium.js', 'replay', file, '--until', String(at)];
  expect(execFileSync(process.execPath, replay, { encoding: 'utf8' })).toContain(`\n${hash}\n`);
});
