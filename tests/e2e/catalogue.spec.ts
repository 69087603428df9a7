/** The catalogue and the cheat sheet. Ranking and ordering are tested in src/app/learning/catalogue. */
import { readFileSync } from 'node:fs';
import { AxeBuilder } from '@axe-core/playwright';
import { expect, type Locator, type Page, test } from '@playwright/test';
import { collectErrors, holdClock, inClusterView, openHeld, reloadHeld, run } from './page.ts';

const entryOf = (page: Page, id: string): Locator =>
  page.locator(`li.entry:has(a.title[href="#lesson=${id}"])`);

async function violations(page: Page): Promise<string[]> {
  const axe = new AxeBuilder({ page }).setLegacyMode().options({ resultTypes: ['violations'] });
  const found = await axe.analyze();
  return found.violations.flatMap(({ id, nodes }) => nodes.map((one) => `${id}: ${one.target}`));
}

test('links, Escape, Back, Forward and reload move between cluster, catalogue and lesson', async ({
  page,
}) => {
  const errors = collectErrors(page);
  await openHeld(page);
  await run(page, 'kubectl create deployment mine --image=nginx:1.27');
  const mine = inClusterView(page, /^Deployment mine/);
  const lessons = page.getByRole('link', { name: 'Lessons', exact: true });
  const field = page.getByRole('searchbox');

  // Keys do not reach the session behind the catalogue.
  await lessons.press('Enter');
  await expect(page).toHaveTitle('Catalogue · Kubarium');
  await expect(field).toBeVisible();
  await page.keyboard.press('ControlOrMeta+z');
  await page.keyboard.press('/');
  await page.keyboard.type('zzz');
  await expect(page.getByText('Nothing matches')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(field).toHaveValue('');
  await page.keyboard.press('Escape');
  await expect(lessons).toBeFocused();
  await expect(mine).toBeAttached();

  await lessons.click();
  await field.fill('ＰＯＤＳ');
  await field.press('ArrowDown');
  await expect(page.locator('a.title').first()).toBeFocused();
  await page.keyboard.press('ArrowUp');
  await expect(field).toBeFocused();
  const link = entryOf(page, 'your-first-pod').locator('a.title');
  const title = `${(await link.innerText()).trim()} · Kubarium`;
  await link.click();
  await expect(page).toHaveTitle(title);
  await expect(mine).toHaveCount(0);
  await page.goBack();
  await expect(field).toHaveValue('ＰＯＤＳ');
  await page.goBack();
  await expect(mine).toBeAttached();
  await expect(page).toHaveTitle('Kubarium');
  await page.goForward();
  await page.goForward();
  await expect(page).toHaveTitle(title);
  await reloadHeld(page);
  await expect(page).toHaveTitle(title);

  await page.evaluate(() => (location.hash = 'lesson=100%'));
  await expect(page.locator('.notice')).toContainText('There is no lesson “100%”');
  await expect(page).toHaveURL(/#lesson=your-first-pod$/);
  await page.getByRole('button', { name: 'See all lessons' }).click();
  await expect(page.getByRole('region', { name: 'Continue here' })).toContainText(
    title.replace(' · Kubarium', ''),
  );
  // The lesson panel's styles are loaded by now, and must not reach the catalogue's buttons.
  const card = page.getByRole('region', { name: 'Continue here' });
  expect(await card.evaluate((each) => each.scrollWidth - each.clientWidth)).toBe(0);
  expect(errors).toEqual([]);
});

test('progress of an earlier release fills the cheat sheet, and survives export, reset and import', async ({
  page,
}) => {
  const errors = collectErrors(page);
  // As release cd656bc stored it: the steps of finished lessons may be missing.
  await page.addInitScript(() => {
    localStorage.setItem('kubarium.finished', '["your-first-pod","pull-the-plug"]');
    localStorage.setItem('kubarium.progress', '{"name":"","steps":{"not-ready":["let-me-in"]}}');
  });
  await page.goto('./?lang=en#lessons');
  await holdClock(page);
  const finished = entryOf(page, 'your-first-pod');
  await expect(finished).toContainText(/Finished\s+\d new step/);
  await expect(page.getByRole('link', { name: 'Continue' })).toHaveAttribute(
    'href',
    '#lesson=not-ready',
  );

  await page.getByRole('searchbox').fill('节点');
  await page.getByRole('button', { name: 'Cluster admin' }).click();
  await expect(entryOf(page, 'not-ready').locator('mark').first()).toHaveText('节点');
  await expect(finished).toHaveCount(0);
  expect(await violations(page)).toEqual([]);

  await page.getByRole('link', { name: 'Cheat sheet' }).click();
  await expect(page.getByRole('article')).toHaveCount(2);
  expect(await violations(page)).toEqual([]);
  await page.getByRole('searchbox').fill('k logs');
  await expect(page.getByRole('article')).toHaveCount(1);
  await page
    .getByRole('button', { name: /^Copy kubectl logs/ })
    .first()
    .click();
  await expect
    .poll(() => page.evaluate(() => navigator.clipboard.readText()))
    .toMatch(/^kubectl logs[^#]*$/);

  await page.getByRole('link', { name: 'Catalogue' }).click();
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Export progress' }).click();
  const buffer = readFileSync(await (await download).path());
  await page.getByRole('button', { name: 'Reset all progress' }).click();
  await expect(finished.getByText('Finished', { exact: true })).toHaveCount(0);
  await page.getByRole('link', { name: 'Cheat sheet' }).click();
  await expect(page.getByText('Your cheat sheet is still empty')).toBeVisible();
  await page.goBack();
  await page
    .getByLabel('Import progress')
    .setInputFiles({ name: 'progress.json', mimeType: 'application/json', buffer });
  await expect(finished.getByText('Finished', { exact: true })).toBeVisible();
  expect(errors).toEqual([]);
});

test('the catalogue opens with one next step, which follows the chosen path @release', async ({
  page,
}) => {
  const errors = collectErrors(page);
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto('./?lang=en#lessons');
  await holdClock(page);
  const next = page.locator('.catalogue .strong');
  const paths = page.getByRole('navigation', { name: 'Choose a path' });
  await expect(next).toHaveAttribute('href', '#lesson=what-is-kubernetes');
  await expect(paths.getByRole('link')).toHaveCount(5);
  const cards = page.getByRole('region', { name: 'Courses' }).getByRole('button');
  await expect(cards.first()).toBeInViewport({ ratio: 1 });
  await expect(cards.first().locator('svg')).toContainText('ClusterIP');
  await cards.filter({ hasText: 'Follow a packet' }).click();
  await expect(page.getByRole('heading', { name: 'Follow a packet' })).toBeInViewport();

  await paths.getByRole('link', { name: 'Run clusters' }).press('Enter');
  await expect(page).toHaveTitle('Run clusters · Kubarium');
  await page.getByRole('button', { name: 'Follow this path' }).click();
  await page.goBack();
  await paths.getByRole('link', { name: 'Teach' }).click();
  await expect(page.getByText('npx kubarium classroom')).toBeVisible();
  expect(await violations(page)).toEqual([]);

  await page.evaluate(() => (location.hash = 'path=nowhere'));
  await expect(page.getByRole('heading', { name: 'There is no such path' })).toBeVisible();
  await page.getByRole('link', { name: 'All courses and paths' }).click();
  await page.setViewportSize({ width: 390, height: 750 });
  await page.reload();
  await expect(next).toHaveAttribute('href', '#lesson=only-a-computer');
  await expect(cards.first()).toBeInViewport({ ratio: 1 });
  expect(errors).toEqual([]);
});
