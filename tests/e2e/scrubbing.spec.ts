/** Dragging the timeline, and holding its keys. */
import { expect, type Page, test } from '@playwright/test';
import {
  advance,
  advanceUntil,
  collectErrors,
  consoleField,
  consoleText,
  holdClock,
  openHeld,
  run,
  startCommand,
} from './page.ts';

const sliderOf = (page: Page) => page.getByRole('slider', { name: 'Position on the timeline' });

async function moveTo(page: Page, end: 'start' | 'end'): Promise<void> {
  const { x = 0, y = 0, width = 0 } = (await sliderOf(page).boundingBox()) ?? {};
  await page.mouse.move(end === 'start' ? x + 7 : x + width - 7, y + 9, { steps: 4 });
}

test('a drag moves the picture and the console, and keeps the typed line and the scrollback', async ({
  page,
}) => {
  const errors = collectErrors(page);
  const deployment = page.locator('.stage .owner', { hasText: 'web' });
  await openHeld(page);
  await advance(page, 2_000);
  await run(page, 'kubectl create deployment web --image=nginx; seq 1000 1100');
  await advance(page, 10_000);
  await page.keyboard.insertText('kubectl get dep');

  await moveTo(page, 'end');
  await page.mouse.down();
  await moveTo(page, 'start');
  await expect(deployment).toHaveCount(0);
  await expect.poll(() => consoleText(page)).not.toContain('1100');
  await expect(page.locator('#announcements[aria-live=polite]')).toHaveCount(0);
  await moveTo(page, 'end');
  await expect(deployment).not.toHaveCount(0);
  await expect.poll(() => consoleText(page)).toMatch(/1100\s+\S+ kubectl get dep/);
  await page.mouse.up();
  await expect(page.locator('#announcements[aria-live=polite]')).toHaveCount(1);
  await expect(page.locator('.xterm-accessibility-tree')).toContainText('1100');
  await expect(async () => {
    await consoleField(page).press('Alt+ArrowUp');
    expect(await consoleText(page)).toContain('web created');
  }).toPass();

  // The line is entered without waiting for the world, and runs at the time that is shown.
  await sliderOf(page).press('Home');
  await startCommand(page, 'loyments');
  await advanceUntil(page, async () => (await consoleText(page)).includes('No resources found'));
  expect(errors).toEqual([]);
});

test('text from an input method arrives once while the console is being replaced @release', async ({
  page,
}) => {
  await openHeld(page);
  await advance(page, 2_000);
  await run(page, 'echo later');
  await moveTo(page, 'end');
  await page.mouse.down();
  await moveTo(page, 'start');
  await expect(page.locator('.xterm-accessibility-tree')).toHaveCount(0);
  await consoleField(page).focus();
  await page.keyboard.insertText('echo once');
  await page.keyboard.type(' only');
  await page.mouse.up();
  await expect.poll(() => consoleText(page)).toContain('only');
  expect(await consoleText(page)).toContain('$ echo once only');
});

test('a held key moves through time, and closes an editor only when it is released @release', async ({
  page,
}) => {
  const editor = page.locator('[data-editor-of]');
  await openHeld(page);
  await advance(page, 2_000);
  await startCommand(page, 'vim notes.txt');
  await advance(page, 3_000);
  await expect(editor.locator(':focus')).toBeAttached();

  await sliderOf(page).focus();
  for (let i = 0; i < 6; i += 1) await page.keyboard.down('ArrowLeft');
  await expect.poll(() => consoleText(page)).not.toContain('notes.txt');
  await holdClock(page);
  await expect(editor).toBeVisible();
  await page.keyboard.up('ArrowLeft');
  await expect(editor).toHaveCount(0);
});

test('a command a few seconds in the past keeps the events before it @release', async ({
  page,
}) => {
  await openHeld(page);
  await run(page, 'kubectl create configmap first');
  await advance(page, 20_000);
  await page.evaluate('kubarium.world.moveInTime("seek", kubarium.world.now - 10000)');
  await holdClock(page);
  await run(page, 'kubectl create configmap second');
  await page.getByRole('tab', { name: 'Events' }).click();
  const commands = page.getByRole('tabpanel', { name: 'Events' }).getByText('kubectl create');
  await expect(commands).toHaveText([/second/, /first/]);
});
