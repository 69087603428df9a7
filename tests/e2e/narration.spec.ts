/** The narration under "What is happening", sentence by sentence. */
import { expect, test } from '@playwright/test';
import {
  advanceUntil,
  collectErrors,
  consoleField,
  consoleText,
  openHeld,
  openPage,
  run,
  startCommand,
} from './page.ts';

test.use({ reducedMotion: 'no-preference' });

test("a Pod's creation is narrated, and F8 steps through it from the console", async ({ page }) => {
  const errors = collectErrors(page);
  await openPage(page);
  const bar = page.getByRole('region', { name: 'Timeline' });
  await bar.getByRole('button', { name: 'Show everything that happened' }).click();
  const narration = bar.getByRole('list', { name: 'What is happening' });
  const newest = narration.locator('.newest');
  await startCommand(page, 'kubectl run web --image=nginx');
  await expect(narration).toContainText('You created the Pod web: it uses the image nginx.');
  // Rewind, then step one sentence at a time while the console has the focus.
  await page.getByRole('slider', { name: 'Position on the timeline' }).focus();
  await page.keyboard.press('Home');
  await expect(narration).toHaveText('No events yet.');
  await consoleField(page).focus();
  await page.keyboard.press('F8');
  await expect(newest).toContainText('You created the Pod web');
  await page.keyboard.press('F8');
  await expect(newest).toContainText('kube-scheduler assigned the Pod web to worker-2');
  await page.keyboard.press('Shift+F8');
  await expect(newest).toContainText('You created the Pod web');

  // Playback continues by itself, and the kubelet's actions are narrated too.
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(newest).toContainText('The kubelet on worker-2 reported the Pod web ready');
  await expect(narration).toContainText(
    /pause container.*pulling the image nginx.*started the container/s,
  );
  // Clicking a sentence opens its object in the inspector.
  await narration.getByText('You created the Pod web').click();
  await expect(page.getByRole('complementary', { name: 'Inspector' })).toContainText('web');
  expect(await consoleText(page)).not.toContain('~\n');
  expect(errors).toEqual([]);
});

test('the playback bar shows a whole sentence at any width, and keeps its height @release', async ({
  page,
}) => {
  await openHeld(page);
  const bar = page.getByRole('region', { name: 'Timeline' });
  const sentence = bar.locator('.line .sentence > span', { hasText: 'reported the Pod web ready' });
  await run(page, 'kubectl run web --image=nginx');
  await advanceUntil(page, sentence);
  for (const [width, height] of [
    [1920, 46],
    [1024, 46],
    [390, 56],
  ] as const) {
    await page.setViewportSize({ width, height: 750 });
    await expect(bar).toHaveCSS('height', `${height}px`);
    await expect(bar.getByRole('button', { name: 'Undo' })).toBeInViewport({ ratio: 1 });
    await expect
      .poll(() => sentence.evaluate((text) => text.scrollHeight - text.clientHeight))
      .toBeLessThan(4);
  }
  // On a phone, the list brings the buttons that have no room beside the sentence.
  await bar.getByRole('button', { name: 'Show everything that happened' }).click();
  await expect(bar.getByRole('list')).toContainText('You created the Pod web');
  await expect(bar.getByRole('button', { name: 'Stop when' })).toBeInViewport({ ratio: 1 });
  await expect(bar).toHaveCSS('height', '56px');
  await page.keyboard.press('Escape');
  await expect(bar.getByRole('list')).toHaveCount(0);
});
