import { expect, test } from '@playwright/test';
import {
  advance,
  collectErrors,
  inClusterView,
  openHeld,
  reloadHeld,
  run,
  waitUntilStored,
} from './page.ts';

test('a held scheduler takes one Pod, stays held after a reload, and a timer can be skipped', async ({
  page,
}) => {
  const errors = collectErrors(page);
  await openHeld(page);
  await inClusterView(page, /^kube-scheduler running/).press('Enter');
  await page.getByRole('button', { name: 'Hold kube-scheduler' }).click();
  await run(page, 'for p in one two; do kubectl run $p --image=busybox -- sleep 999; done');
  await advance(page, 1_000);
  const bar = page.getByRole('region', { name: 'Held components' });
  await expect(bar.getByRole('listitem')).toHaveText(['one', 'two']);
  await expect(page.locator('.component[data-state=held]')).toHaveCount(1);

  await bar.getByRole('button', { name: 'Take one' }).click();
  await advance(page, 10_000);
  await expect(bar.getByRole('listitem')).toHaveText(['two']);
  await run(page, 'kubectl delete pod one --wait=false');
  await waitUntilStored(page, 'delete pod one');
  await reloadHeld(page);
  await expect(bar.getByRole('listitem')).toHaveText(['two']);

  await advance(page, 1_000);
  await inClusterView(page, /^Pod one/).press('Enter');
  const grace = page.getByRole('button', { name: /^Grace period, then SIGKILL/ });
  await grace.click();
  await expect(grace).toHaveCount(0);
  await bar.getByRole('button', { name: 'Release' }).click();
  await advance(page, 3_000);
  await expect(bar).toHaveCount(0);
  await expect(inClusterView(page, /^Pod one/)).toHaveCount(0);
  expect(errors).toEqual([]);
});
