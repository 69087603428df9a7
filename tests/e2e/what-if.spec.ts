import { AxeBuilder } from '@axe-core/playwright';
import { expect, test } from '@playwright/test';
import { advance, collectErrors, openHeld, reloadHeld, run, waitUntilStored } from './page.ts';

test('What if? repeats a drain with a budget, and compares the branches', async ({ page }) => {
  const errors = collectErrors(page);
  const click = (name: string) => page.getByRole('button', { name, exact: true }).click();
  await openHeld(page, '&view=application');
  await run(
    page,
    'kubectl cordon worker-2; kubectl create deploy web --image=nginx; kubectl expose deploy web --port=80; sleep 20',
  );
  await page.locator('[data-shape=service]').click({ position: { x: 30, y: 10 } });
  await click('Send visitors');
  await advance(page, 6_000);
  await run(page, 'kubectl drain worker-1 --ignore-daemonsets');
  await advance(page, 8_000);

  const dialog = page.getByRole('dialog');
  await click('What if?');
  await dialog.getByRole('button', { name: /kubectl drain.*failed/ }).click();
  await expect(page.getByRole('button', { name: '1 later input' })).toBeVisible();
  await run(page, 'kubectl create pdb web --selector app=web --min-available 1');
  await waitUntilStored(page, 'create pdb');
  await reloadHeld(page);
  await click('Replay and compare');
  // On A, the evicted Pod's replacement stays Pending.
  const verdict = /so far: [1-9]\d* on A, and 0 on B/;
  await expect(dialog).toContainText(verdict, { timeout: 60_000 });
  await expect(dialog).toContainText('1 input no longer applied');
  await expect(dialog).toContainText("would violate the pod's disruption budget");
  await expect(dialog).toContainText('PodDisruptionBudget default/web');
  await expect(dialog.locator('.before-and-after .figure-failure').first()).toBeVisible();
  const { violations } = await new AxeBuilder({ page })
    .setLegacyMode()
    .include('dialog[open]')
    .analyze();
  expect(violations).toEqual([]);

  await reloadHeld(page);
  await click('Branches');
  await click('Compare branches');
  await expect(dialog).toContainText(verdict, { timeout: 60_000 });
  await dialog
    .getByRole('button', { name: /failed requests? (at|from)/ })
    .first()
    .press('Enter');
  await expect(page.getByText('You are on branch A.')).toBeVisible();
  await expect(page.getByRole('region', { name: 'Visitors', exact: true })).toContainText(
    /\s1 failed/,
  );
  expect(errors).toEqual([]);
});
