import { expect, type Page, test } from '@playwright/test';
import { advanceUntil, collectErrors, consoleText, openHeld, run } from './page.ts';

/** Types keys, and advances simulated time until the console's text matches. */
async function typeUntil(page: Page, keys: string, pattern: RegExp): Promise<void> {
  await page.keyboard.type(keys);
  await advanceUntil(page, async () => pattern.test(await consoleText(page)));
}

test('less takes keys typed ahead, gives the screen back, and stops a watch', async ({ page }) => {
  const errors = collectErrors(page);
  await openHeld(page);
  await run(page, 'seq 500 > f');
  await typeUntil(page, 'less f\n/^25.\nn', /^251\s+252/);
  await typeUntil(page, 'qwc -l !$\n', /\$ less f\s+\S+ wc -l !\$\s+wc -l f\s+500 f/);
  await page.keyboard.type('head -1 ');
  await page.keyboard.press('Alt+.');
  await typeUntil(page, '\n', /head -1 f\s+1\s/);
  await typeUntil(page, 'kubectl get nodes -w | less\n', /^NAME[^]*lines 1-/);
  await page.getByRole('button', { name: 'Quit', exact: true }).click();
  await typeUntil(page, 'echo after\n', /\nafter\s/);
  expect(errors).toEqual([]);
});
