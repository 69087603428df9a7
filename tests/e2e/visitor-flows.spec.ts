/** Visitors in both views, and the way to a failed request and back. */
import { expect, test } from '@playwright/test';
import { coveredTexts } from './covered-texts.ts';
import { advance, collectErrors, openHeld, run } from './page.ts';

test("a Service's button starts visitors, and a failure leads to its cause", async ({ page }) => {
  const errors = collectErrors(page);
  await openHeld(page);
  await run(
    page,
    'kubectl create deployment web --image=nginx --replicas=2; kubectl expose deployment web --port=80; sleep 15',
  );
  const button = page.getByRole('switch', { name: 'Visitors to Service web' });
  await button.press('Space');
  await advance(page, 4_000);
  await expect(button).toBeChecked();
  await expect(page.locator('[data-flow="served"]')).toHaveCount(2);

  await page.getByRole('tab', { name: 'Application' }).click();
  await expect(page.getByRole('img', { name: /^Requests a second to web-/ })).toHaveCount(2);
  await run(page, 'kubectl set selector service web app=wbe; sleep 5');
  await page.getByRole('button', { name: /failed at web\./ }).click();
  const card = page.getByRole('dialog', { name: /^Failed request/ });
  await expect(card).toContainText('has no ready endpoint');
  await expect(card).toContainText('app=wbe');
  await card.getByRole('button', { name: 'Back to now' }).click();
  await expect(card).toBeHidden();

  await button.click();
  await advance(page, 8_000);
  await expect(button).not.toBeChecked();
  await expect(page.locator('.flow-counts')).toHaveCount(0);
  expect(errors).toEqual([]);
});

test('traffic covers no text in either view, and Pods have their version’s colour @release', async ({
  page,
}) => {
  await openHeld(page);
  await run(
    page,
    'kubectl create deployment web --image=nginx --replicas=4; kubectl expose deployment web --port=80; sleep 15',
  );
  await page.getByRole('switch', { name: 'Visitors to Service web' }).press('Space');
  await advance(page, 2_000);
  await run(page, 'ssh worker-2 sudo poweroff; sleep 5');
  for (const name of ['Nodes', 'Application']) {
    await page.getByRole('tab', { name }).click();
    await expect(page.locator('.tint:visible')).toHaveCount(4);
    for (const width of [1366, 600, 390]) {
      await page.setViewportSize({ width, height: 650 });
      await expect(page.locator('.flow-failures').first()).toBeVisible();
      await expect.poll(() => coveredTexts(page)).toEqual([]);
    }
  }
});
