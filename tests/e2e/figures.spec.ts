import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { AxeBuilder } from '@axe-core/playwright';
import { expect, test } from '@playwright/test';
import { findAssets } from './assets.ts';
import { collectErrors, openHeld, run } from './page.ts';

test('Share makes a figure with a live preview, and a failed command says so', async ({ page }) => {
  const errors = collectErrors(page);
  const click = (name: string) => page.getByRole('button', { name, exact: true }).click();
  await openHeld(page);
  await run(page, 'kubectl create deployment notes --image=nginx:1.30');
  await click('Share');
  await click('Make a figure…');
  for (const name of ['Scale notes up', 'Power off worker-1', 'Your own command or fault']) {
    await click('Add a button…');
    await click(name);
  }
  await expect(page.getByRole('button', { name: 'Add a button…' })).toBeHidden();
  await expect(page.getByRole('button', { name: 'Copy the link' })).toBeDisabled();
  await page.getByRole('combobox', { name: 'View' }).selectOption('application');
  await page.getByLabel('Label of button 3').fill('<b>Look</b>');
  await page.getByLabel('Command or fault of button 3').fill('kubectl get pod nope');

  const preview = page.frameLocator('dialog iframe');
  await preview.getByRole('button', { name: '<b>Look</b>' }).click();
  await expect(preview.getByRole('alert')).toContainText('“<b>Look</b>” failed. Error from server');
  await expect(preview.locator('.application')).toContainText('notes');
  // A figure is part of an article, which has the main heading.
  const { violations } = await new AxeBuilder({ page })
    .include('dialog[open]')
    .disableRules('page-has-heading-one')
    .analyze();
  expect(violations).toEqual([]);
  await click('Copy the HTML code');
  await expect(page.getByText('Copied. Paste')).toBeVisible();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(
    /^<iframe .* src="http.*\/\?figure&amp;lang=en&amp;theme=abyss#figure=1[\w-]+"><\/iframe>$/,
  );
  expect(errors).toEqual([]);
});

test('a sandboxed figure of another origin runs only in view, and stores nothing', async ({
  page,
  baseURL,
}) => {
  const recorded = readFileSync(new URL('../figures/link-v1.txt', import.meta.url), 'utf8').trim();
  const frameOf = (id: string, fragment: string): string =>
    `<iframe id="${id}" width="640" height="360" sandbox="allow-scripts allow-same-origin allow-popups"
      src="${baseURL}/?figure&amp;lang=en${fragment}"></iframe><p style="height:300vh"></p>`;
  const article = `<!doctype html><input>${frameOf('cut', recorded.slice(0, -9))}${frameOf('whole', recorded)}`;
  const server = createServer((_, out) => out.setHeader('content-type', 'text/html').end(article));
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url()));
  await page
    .goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`)
    .finally(() => server.close());
  await page.locator('input').focus();

  const figure = page.frameLocator('#whole').locator('.figure');
  const click = (name: string) => figure.getByRole('button', { name }).click();
  const scrollToFigure = () => page.locator('#whole').scrollIntoViewIfNeeded();
  const ready = figure.locator('[data-tree]', { hasText: /^\s*Pod web.*1\/1 Running/ });
  await expect(page.frameLocator('#cut').getByRole('alert')).toContainText('damaged or cut off');
  await expect(figure).toHaveAttribute('data-state', 'waiting');
  expect(requested.filter((url) => url.includes('director.worker'))).toEqual([]);

  await scrollToFigure();
  await expect(figure).toHaveAttribute('data-state', 'playing');
  await expect(ready).toHaveCount(3);
  await expect(page.locator('input')).toBeFocused();
  await click('Scale web up');
  await expect(figure.getByRole('status')).toHaveText('deployment.apps/web scaled');
  await expect(ready).toHaveCount(4);

  await page.locator('#whole').hover();
  await page.mouse.wheel(0, 1_500);
  await expect(figure).toHaveAttribute('data-state', 'paused');
  await scrollToFigure();
  await expect(figure).toHaveAttribute('data-state', 'playing');
  await click('Pause');
  await expect(figure).toHaveAttribute('data-state', 'paused');
  await click('Start again');
  await expect(ready).toHaveCount(3);
  await click('Power off worker-1');
  await expect(figure.locator('[data-tree="machine/worker-1"]')).toContainText('powered off');
  await expect(figure.getByRole('status')).toContainText(' · ');

  expect(page.workers()).toHaveLength(1);
  // A figure needs no editor, console or service worker.
  const unused = [...[/^monaco-/, /^console-/, /Console/].flatMap(findAssets), 'sw.js'];
  expect(requested.filter((url) => unused.some((file) => url.endsWith(file)))).toEqual([]);
  const stored = await figure.evaluate(async () => [
    ...Object.keys(localStorage),
    ...Object.keys(sessionStorage),
    ...(await indexedDB.databases()),
  ]);
  expect(stored).toEqual([]);

  const opened = page.context().waitForEvent('page');
  await figure.getByRole('link', { name: 'Open in Kubarium' }).click();
  await expect((await opened).locator('[data-tree="machine/worker-1"]')).toContainText(
    'powered off',
  );
});
