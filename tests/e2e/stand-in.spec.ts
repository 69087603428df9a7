/** The side panel offers a stand-in for an image that cannot be pulled. */
import { expect, test } from '@playwright/test';
import {
  advance,
  advanceUntil,
  consoleText,
  openHeld,
  readyPods,
  run,
  untilFinished,
} from './page.ts';

test('one click types standin, and the Pod starts with a mark', async ({ page }) => {
  await openHeld(page);
  await run(page, 'kubectl run shop --image=jane/shop:1.0');
  await advance(page, 15_000);
  const offer = page
    .getByRole('region', { name: 'Lesson' })
    .getByRole('button', { name: 'standin jane/shop:1.0' });
  await advanceUntil(page, offer);
  await expect(page.locator('g.stand-in')).toHaveCount(0);
  await untilFinished(page, () => offer.click());
  await expect.poll(() => consoleText(page)).toContain('$ standin jane/shop:1.0');
  await advanceUntil(page, readyPods(page, 'shop'));
  await expect(page.locator('g.stand-in')).toHaveText('stand-in');
  await page.locator('g.pod', { hasText: 'shop' }).click();
  await expect(page.locator('span.stand-in')).toHaveText('stand-in');
});
