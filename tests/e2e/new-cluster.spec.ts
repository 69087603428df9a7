/** A session that keeps a rule of an earlier release says so once, and can continue in a new cluster. */
import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { earlierLink } from './earlier-link.ts';
import {
  collectErrors,
  consoleText,
  holdClock,
  inClusterView,
  openLesson,
  reloadHeld,
  run,
  waitUntilStored,
} from './page.ts';
import { restoreStorage } from './restore-storage.ts';

const keeps = 'keeps the earlier model of CPU and memory';

test('a sandbox takes its files and objects along, and stays stored', async ({ page }) => {
  const errors = collectErrors(page);
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
  const notice = page.locator('.notice');
  await page.goto(`./?lang=en${earlierLink('kubectl create deployment web --image=nginx')}`);
  await holdClock(page);
  await expect(notice).toContainText(keeps);
  await run(page, 'mkdir d; echo kept-$((6*7)) > d/g');
  await waitUntilStored(page, 'mkdir d');
  await reloadHeld(page);
  await button('Session').click();
  await button('Continue in a new cluster…').click();
  await expect(page.getByRole('dialog')).toContainText('Data in volumes');
  await expect(notice).toHaveCount(0);
  await button('Continue').click();
  await expect(notice).toContainText('You continue in a new cluster.');
  await holdClock(page);
  await expect(inClusterView(page, 'Deployment web')).toBeAttached();
  await run(page, 'cat d/g');
  await expect.poll(() => consoleText(page)).toContain('kept-42');
  await button('Session').click();
  await expect(button(/^mkdir d/)).toBeVisible();
  await expect(button('Continue in a new cluster…')).toHaveCount(0);
  expect(errors).toEqual([]);
});

test('a lesson is offered a working cluster', async ({ page }) => {
  const stores = readFileSync('tests/sessions/b20d641b/formats/browser-stores.json', 'utf8');
  await restoreStorage(page, JSON.parse(stores));
  await openLesson(page, 'persistent-volumes');
  await expect(page.locator('.notice')).toContainText(keeps);
  await page.getByRole('button', { name: 'New cluster…' }).click();
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await expect(page.locator('.notice')).toContainText('The step starts from a working cluster.');
  await expect.poll(() => page.evaluate('kubarium.world.playback.earlierRules')).toBeUndefined();
});
