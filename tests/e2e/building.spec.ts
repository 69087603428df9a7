/** The stage in worlds whose cluster is built by hand, or has three control planes. */
import { expect, test } from '@playwright/test';
import { complaints, onStage, openPage, startCommand, setSpeed } from './page.ts';

test('a phase of `kubeadm init` shows what it has made, and the node why it is NotReady', async ({
  page,
}) => {
  const heard = complaints(page);
  await openPage(page, '&world=prepared');
  const tank = page.locator('[data-key="state/control-plane"]');
  await expect(tank).toContainText('keeps restarting');
  await setSpeed(page, '10');
  await startCommand(page, 'ssh control-plane kubeadm init');
  await expect(onStage(page, 'show-join-command: done')).toBeAttached();
  await expect(tank).toHaveText('NotReady: no Pod network');
  await page.locator('[data-key="machine/control-plane/step/etcd"]').click();
  await expect(page.locator('[data-key="kubeadm"]')).toContainText('manifests/etcd.yaml');
  await expect(page.locator('.inspector')).toContainText('/etc/kubernetes/manifests/etcd.yaml');
  expect(heard).toEqual([]);
});

test('etcd elects another leader when the machine of its own is switched off', async ({ page }) => {
  await openPage(page, '&world=ha');
  await setSpeed(page, '2');
  const leader = page.locator('[data-key^="log/"]', { hasText: 'leader' });
  const name = (await leader.locator('text').first().textContent()) ?? '';
  await page.locator(`[data-tree="machine/${name}"]`).press('Enter');
  await page.getByRole('button', { name: 'Power off' }).click();
  await expect(page.locator('[data-key="quorum"]')).toContainText('2 of 3 online');
  await expect(leader.filter({ hasNotText: name })).toBeVisible();
  await expect(onStage(page, /^etcd: down/)).toHaveCount(1);
});
