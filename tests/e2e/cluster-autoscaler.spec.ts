/** The inspector explains the cluster autoscaler's decisions. */
import { expect, test } from '@playwright/test';
import { openHeld, run } from './page.ts';

test('Why? says why a Pending Pod gets no node', async ({ page }) => {
  await openHeld(page, '&world=cloud@1.37');
  await run(page, 'kubectl create deployment huge --image=nginx --replicas=0');
  await run(page, 'kubectl set resources deployment huge --requests=cpu=3');
  await run(page, 'kubectl scale deployment huge --replicas=1; sleep 12');
  await page.locator('g.pod', { hasText: 'huge' }).click();
  await page.getByRole('tab', { name: 'Why?' }).click();
  const why = page.locator('#inspector-panel');
  await expect(why).toContainText(/No node is added.*Insufficient cpu.*Deployment huge/s);
});
