/** The close-up in the page. tests/pictures has the content of each form. */
import { AxeBuilder } from '@axe-core/playwright';
import { expect, type Locator, type Page, test } from '@playwright/test';
import { pictureRooms } from '../../src/lib/picture/rooms.ts';
import { atStep, finishStep, inPanel, press } from './lesson-panel.ts';
import {
  advance,
  advanceToCount,
  collectErrors,
  inClusterView,
  openHeld,
  openLesson,
  readyPods,
  reloadHeld,
  run,
  waitUntilStored,
} from './page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

const button = (page: Page, name: string): Locator =>
  page.getByRole('button', { name, exact: true });

async function expectAccessible(page: Page): Promise<void> {
  const { violations } = await new AxeBuilder({ page })
    .setLegacyMode()
    .include('.close-up')
    .analyze();
  expect(violations).toEqual([]);
}

test('an object’s close-up replays an action, and outlasts the inspector, a reload and the object', async ({
  page,
}) => {
  const errors = collectErrors(page);
  const closeUp = page.locator('.close-up[aria-busy=false]');
  const drawing = closeUp.locator('.subject-picture');
  await openHeld(page);
  await run(page, 'kubectl create deployment web --image=nginx:1.27');
  await advanceToCount(page, readyPods(page, 'web'), 1);
  await inClusterView(page, /^Deployment web/).press('Enter');
  await button(page, 'Close-up').click();
  await button(page, 'Close').click();
  await run(page, 'kubectl scale deployment web --replicas=2');
  await advanceToCount(page, drawing.locator('.frame-pod'), 2);
  await advance(page, 20_000);
  await expectAccessible(page);

  await test.step('the replay reveals the numbers one by one, each with its sentence', async () => {
    const sentence = (await closeUp.getByRole('listitem').first().textContent())!.slice(1).trim();
    await button(page, 'Play again').click();
    await button(page, 'Show number 1').click();
    await expect(closeUp.locator('.moment-caption')).toHaveText(sentence);
    const second = drawing.locator('.is-badge', { hasText: '2' }).first();
    await expect(second).toHaveCSS('opacity', '0');
    await button(page, 'Stop the replay').click();
    await expect(second).toHaveCSS('opacity', '1');
  });

  await test.step('the whole cluster marks the subject, and the same button leads back', async () => {
    await page.keyboard.press('F6');
    await button(page, 'Whole cluster').press('Enter');
    await expect(page.locator('.stage [data-key^="cued "]').nth(2)).toBeVisible();
    await expect(button(page, 'Back to the close-up')).toBeFocused();
    await page.keyboard.press('Enter');
    await inClusterView(page, /^Pod web/)
      .first()
      .press('Enter');
    await expect(page.locator('.inspector h2')).toContainText('web-');
    await expect(drawing.locator('.frame-pod.is-selected')).toBeVisible();
    await page.keyboard.press('Escape');
  });

  await closeUp.getByRole('combobox').selectOption('labels');
  await button(page, 'Show the browser beside the close-up').click();
  await waitUntilStored(page, '--replicas=2');
  await reloadHeld(page);
  await expect(closeUp).toHaveAttribute('data-form', 'labels');
  await expect(page.locator('.browser')).toBeVisible();
  await run(page, 'kubectl delete deployment web');
  await advance(page, 5_000);
  await expect(drawing).toContainText('deleted');
  await page.locator('.timeline [role=slider]').press('Home');
  await expect(closeUp).toContainText('nothing to show of web at this time.');
  await button(page, 'Close this close-up').click();
  await expect(page.locator('.stage')).toBeVisible();
  expect(errors).toEqual([]);
});

async function expectRoom(page: Page, room: keyof typeof pictureRooms): Promise<void> {
  const { width, height } = (await page.locator('.picture-room').boundingBox())!;
  expect(width).toBeGreaterThanOrEqual(pictureRooms[room].width);
  expect(height).toBeGreaterThanOrEqual(pictureRooms[room].height);
}

test('choosing a moment of the lanes moves the cluster there, and the picture stays', async ({
  page,
}) => {
  const errors = collectErrors(page);
  const closeUp = page.locator('.close-up[aria-busy=false]');
  const clock = page.getByLabel('Simulated time').locator('b');
  const cursor = closeUp.locator('.time-cursor');
  await openHeld(page);
  await run(page, 'kubectl create deployment web --image=nginx:1.27');
  await advance(page, 20_000);
  await inClusterView(page, /^Deployment web/).press('Enter');
  await button(page, 'Close-up').click();
  await button(page, 'Close').click();
  await closeUp.getByRole('combobox').selectOption('lanes');
  const ready = closeUp.getByRole('treeitem', { name: /: ready$/i }).first();
  await expect(ready).toBeAttached();
  const present = await clock.textContent();

  await closeUp.locator('.figure-event').first().click();
  await expect(cursor).toBeVisible();
  await expect(clock).not.toHaveText(present!);
  const { x } = (await cursor.boundingBox())!;
  // The Pod is not ready yet at that time.
  await ready.press('Enter');
  await expect.poll(async () => (await cursor.boundingBox())?.x).toBeGreaterThan(x + 10);
  await expect(ready).toBeFocused();
  await expectAccessible(page);

  await button(page, 'Back to the present').click();
  await expect(clock).toHaveText(present!);
  await expect(cursor).toBeHidden();
  await expect(button(page, 'Back to the present')).toBeHidden();
  expect(errors).toEqual([]);
});

test('a step’s picture takes a guess, stays beside the browser, and becomes a figure', async ({
  page,
}) => {
  const errors = collectErrors(page);
  await openLesson(page, 'what-is-kubernetes');
  await expectRoom(page, 'full');
  await run(page, 'kubectl get nodes');
  await finishStep(page);
  await expect(page.locator('.other-picks [data-pick]')).toHaveText(['On every node']);
  await expectAccessible(page);
  await page.locator('.picture-room [data-pick=laptop]').press('Enter');
  await expect(inPanel(page, '.guess')).toContainText('On your laptop');
  await expect(page.locator('[data-pick]')).toHaveCount(0);
  await run(page, 'kubectl run web --image=nginx; kubectl get pods');
  await finishStep(page);
  await atStep(page, 2);
  await press(page, '.task .visit');
  await advance(page, 2_000);
  await expect(page.locator('.browser iframe')).toBeVisible();
  await expectRoom(page, 'shared');
  const website = page.frameLocator('.browser iframe').locator('html');
  await expect(website).toContainText('Welcome to nginx!');
  expect(await website.evaluate((html) => html.scrollWidth - html.clientWidth)).toBe(0);

  await button(page, 'Share').click();
  await button(page, 'Make a figure…').click();
  await expect(
    page.frameLocator('dialog iframe').locator('.subject-picture .frame-pod'),
  ).toHaveCount(1);
  expect(errors).toEqual([]);
});
