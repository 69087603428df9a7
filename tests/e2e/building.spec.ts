/** The stage in worlds whose cluster is built by hand, or has three control planes. */
import { expect, test } from '@playwright/test';
import { advanceUntil, complaints, onStage, openHeld, run } from './page.ts';

test('a phase of `kubeadm init` shows what it has made, and the node why it is NotReady', async ({
  page,
}) => {
  const heard = complaints(page);
  await openHeld(page, '&world=prepared');
  const tank = page.locator('[data-key="state/control-plane"]');
  await expect(tank).toContainText('keeps restarting');
  await run(page, 'ssh control-plane kubeadm init');
  await expect(onStage(page, 'show-join-command: done')).toBeAttached();
  await advanceUntil(page, tank.filter({ hasText: 'NotReady' }));
  await expect(tank).toHaveText('NotReady: no Pod network');
  await page.locator('[data-key="machine/control-plane/step/etcd"]').click();
  await expect(page.locator('[data-key="kubeadm"]')).toContainText('manifests/etcd.yaml');
  await expect(page.locator('.inspector')).toContainText('/etc/kubernetes/manifests/etcd.yaml');
  expect(heard).toEqual([]);
});

test('etcd elects another leader when the machine of its own is switched off', async ({ page }) => {
  await openHeld(page, '&world=ha');
  const leader = page.locator('[data-key^="log/"]', { hasText: 'leader' });
  const name = (await leader.locator('text').first().textContent()) ?? '';
  await page.locator(`[data-tree="machine/${name}"]`).press('Enter');
  await page.getByRole('button', { name: 'Power off' }).click();
  await advanceUntil(page, page.locator('[data-key="quorum"]', { hasText: '2 of 3 online' }));
  await advanceUntil(page, leader.filter({ hasNotText: name }));
  await expect(onStage(page, /^etcd: down/)).toHaveCount(1);
});
