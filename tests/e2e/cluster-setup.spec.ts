/** The cluster view for clusters that are built by hand or have three control plane nodes. */
import { expect, test } from '@playwright/test';
import { advanceUntil, collectErrors, inClusterView, openHeld, run } from './page.ts';

test('the view shows what each `kubeadm init` phase created, and why the node is NotReady', async ({
  page,
}) => {
  const errors = collectErrors(page);
  await openHeld(page, '&world=prepared');
  const machine = page.locator('[data-key="state/control-plane"]');
  await expect(machine).toContainText('keeps restarting');
  await run(page, 'ssh control-plane kubeadm init');
  await expect(inClusterView(page, 'show-join-command: done')).toBeAttached();
  await advanceUntil(page, machine.filter({ hasText: 'NotReady' }));
  await expect(machine).toHaveText('NotReady: no Pod network');
  await page.locator('[data-key="machine/control-plane/step/etcd"]').click();
  await expect(page.locator('[data-key="kubeadm"]')).toContainText('manifests/etcd.yaml');
  await expect(page.locator('.inspector')).toContainText('/etc/kubernetes/manifests/etcd.yaml');
  expect(errors).toEqual([]);
});

test("etcd elects a new leader when the leader's machine is powered off @release", async ({
  page,
}) => {
  await openHeld(page, '&world=ha');
  const leader = page.locator('[data-key^="log/"]', { hasText: 'leader' });
  const name = (await leader.locator('text').first().textContent()) ?? '';
  await page.locator(`[data-tree="machine/${name}"]`).press('Enter');
  await page.getByRole('button', { name: 'Power off' }).click();
  await advanceUntil(page, page.locator('[data-key="quorum"]', { hasText: '2 of 3 online' }));
  await advanceUntil(page, leader.filter({ hasNotText: name }));
  await expect(inClusterView(page, /^etcd: down/)).toHaveCount(1);
});
