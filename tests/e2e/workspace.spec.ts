/** The panes on a common laptop: their sizes, dividers and maximising, and what is remembered. */
import { expect, type Page, test } from '@playwright/test';
import { editorShows } from './lesson-panel.ts';
import {
  collectErrors,
  consoleField,
  consoleText,
  openHeld,
  openLesson,
  reloadHeld,
  run,
} from './page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

const pane = (page: Page, name: string) => page.locator(`.pane[data-pane=${name}]`);
const rows = (page: Page) => page.locator('.xterm-rows > div');
const selectedTab = (page: Page) => page.locator('.pane-tabs [aria-selected=true]');

test('a step’s file gets the full height, and without it the console has 11 rows of 100 columns', async ({
  page,
}) => {
  const errors = collectErrors(page);
  await openLesson(page, 'your-first-manifest');
  await editorShows(page, 'web.yaml');
  expect((await pane(page, 'editor').boundingBox())?.height).toBeGreaterThan(600);
  await page.locator('#toggle-editor').click();
  await run(page, "printf '%0100d\\n' 7");
  await expect.poll(() => consoleText(page)).toMatch(/^0{99}7\s*$/m);
  await expect(rows(page)).toHaveCount(11);
  await expect(rows(page).last()).toBeInViewport({ ratio: 1 });
  await expect(pane(page, 'main')).toBeInViewport({ ratio: 1 });

  await test.step('Alt+M maximises the pane with the focus, and the task stays', async () => {
    await page.locator('#toggle-editor').click();
    await page.locator('.monaco-editor').first().click();
    await page.keyboard.press('Alt+m');
    await expect(pane(page, 'console')).toBeHidden();
    await expect(pane(page, 'panel')).toBeVisible();
    expect((await page.locator('.sheets').boundingBox())?.height).toBeGreaterThan(25 * 18);
    await page.keyboard.press('Alt+m');
    await expect(pane(page, 'console')).toBeVisible();
  });

  await test.step('a chosen view survives a reload, and another lesson opens its own', async () => {
    await page.locator('#tab-browser').click();
    await reloadHeld(page);
    await expect(selectedTab(page)).toHaveText('Browser');
    await page.getByRole('button', { name: 'Maximise the main pane' }).click();
    await page.evaluate(() => (location.hash = '#lesson=what-is-kubernetes'));
    await expect(selectedTab(page)).toHaveText('Close-up');
    await expect(pane(page, 'console')).toBeVisible();
    await expect(pane(page, 'editor')).toBeHidden();
  });
  expect(errors).toEqual([]);
});

test('sizes, the maximised pane and the view are remembered @release', async ({ page }) => {
  await openHeld(page);
  const divider = page.getByRole('separator', { name: 'Size of the console' });
  const { x, y, width } = (await divider.boundingBox())!;
  await page.mouse.move(x + width / 2, y + 3);
  await page.mouse.down();
  await page.mouse.move(x + width / 2, y + 3 - 4 * 18);
  await page.mouse.up();
  await expect(rows(page)).toHaveCount(16);
  await divider.press('ArrowUp');
  await expect(rows(page)).toHaveCount(18);
  await page.locator('#tab-application').click();
  await page.keyboard.press('Alt+m');
  await expect(pane(page, 'console')).toBeHidden();

  await reloadHeld(page);
  await expect(selectedTab(page)).toHaveText('Application');
  expect((await pane(page, 'main').boundingBox())?.width).toBe(1366);
  // Typing brings the console back, and loses no character.
  await expect(consoleField(page)).toBeAttached();
  await page.keyboard.type('echo back');
  await expect.poll(() => consoleText(page)).toContain('$ echo back');
  await expect(rows(page)).toHaveCount(18);
  await divider.dblclick();
  await expect(rows(page)).toHaveCount(12);
});

for (const [dockShare, count, outcome] of [
  [0.28, 12, 'dropped if it was the default'],
  [0.6, 21, 'kept'],
])
  test(`an earlier release's console height is ${outcome}`, async ({ page }) => {
    // An open page would take this write for another tab's, and put its own settings back.
    await page.addInitScript(
      (stored) => localStorage.setItem('kubarium.settings', stored),
      JSON.stringify({ dockShare, editorShare: 0.44 }),
    );
    await openHeld(page);
    await expect(rows(page)).toHaveCount(count);
  });
