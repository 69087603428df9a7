import { expect, test } from '@playwright/test';
import { advanceUntil, collectErrors, inClusterView, openHeld, run } from './page.ts';

test('hollow nodes and their Pods are selected by mouse and keyboard, and a zone fails', async ({
  page,
}) => {
  const errors = collectErrors(page);
  await openHeld(page, '&world=fleet-10');
  await expect(page.locator('.stage')).toContainText('A cluster with 11 nodes.');
  await run(page, 'kubectl create deployment web --image=nginx --replicas=10');
  const zone = inClusterView(page, /^zone-b, 5 hollow nodes, all Ready, [1-9]\d* Pods Ready$/);
  await advanceUntil(page, zone);

  const inspector = page.getByRole('complementary', { name: 'Inspector' });
  const heading = inspector.getByRole('heading', { level: 2 });
  await zone.press('Enter');
  await expect(zone).toHaveAttribute('aria-expanded', 'true');
  await inClusterView(page, /^hollow-\d+, hollow node, Ready, [1-9]/)
    .first()
    .press('Enter');
  await expect(inspector).toContainText('a Node object without a machine');
  await inspector.getByRole('button', { name: /^web-/ }).first().press('Enter');
  await expect(inspector).toContainText('This Pod is on a hollow node');
  await expect(heading).toBeFocused();

  const squares = await page.locator('[data-key="squares/zone-b"] .node').boundingBox();
  await page.mouse.click(squares!.x + 2, squares!.y + 2);
  await expect(heading).toHaveText('hollow-4');
  await inspector.getByRole('button', { name: 'Power off all of zone-b' }).click();
  await advanceUntil(page, page.locator('g.zone', { hasText: '5 powered off' }));
  expect(errors).toEqual([]);
});
