/** What stays in view in a laptop's window. */
import { expect, test } from '@playwright/test';
import { atStep } from './lesson-panel.ts';
import { advanceUntil, consoleText, openHeld, openLesson, run } from './page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

test('the console has eight rows below a close-up and the chart, and the values that the step names', async ({
  page,
}) => {
  await openLesson(page, 'traffic-spike');
  await atStep(page, 0);
  await run(page, 'hey -z 10s -c 4 http://worker-1:30080');
  await expect(page.locator('.traffic-chart')).toBeVisible();
  await expect(page.locator('.named-lines')).toHaveText(/Average: [\d.]+ secs.*Requests\/sec: \d/);
  await expect(page.locator('.named-lines')).toBeInViewport({ ratio: 1 });
  expect(await page.locator('.xterm-rows > div').count()).toBeGreaterThanOrEqual(8);
  await expect(page.locator('.picture-room')).not.toHaveClass(/scrolls/);
  await page.locator('.named-lines').click();
  await expect.poll(() => consoleText(page)).toContain('Summary:');
});

test('a diagnosis leaves the narration a whole sentence @release', async ({ page }) => {
  await openHeld(page, '#start=shop');
  await run(page, 'kubectl create deploy bad --image=nginx:nope');
  await advanceUntil(page, () => page.locator('.try', { hasText: 'Diagnosis' }).isVisible());
  await expect(page.locator('.reader .story .newest')).toBeInViewport({ ratio: 0.99 });
});
