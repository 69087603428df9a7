import { expect, test } from '@playwright/test';
import { advance, collectErrors, inClusterView, openHeld, run } from './page.ts';
import { expectShownWhole, laptop } from './shown-whole.ts';

test.use(laptop);

test("the scheduler's verdicts are on the nodes while the diagram is open", async ({ page }) => {
  const errors = collectErrors(page);
  await openHeld(page);
  await run(
    page,
    `kubectl run picky --image=nginx --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}'`,
  );
  await advance(page, 1_000);
  await inClusterView(page, /^Pod picky/)
    .first()
    .press('Enter');
  await page.getByRole('tab', { name: /^Diagram/ }).click();
  const panels = page.locator('.stage .annotation .figure');
  await expect(panels).toHaveCount(3);
  await expect(panels.last()).toContainText('Node selector');

  await run(page, 'kubectl label node worker-2 disk=ssd');
  await advance(page, 11_000);
  await expect(panels.last()).toContainText('Chosen');
  const legend = page.getByRole('region', { name: 'Diagram: Scheduling' });
  await expectShownWhole(legend.locator('.viewport'));
  expect((await legend.boundingBox())?.height).toBeLessThan(72);
  await page.getByRole('tab', { name: 'Nodes', exact: true }).click();
  await expect(panels).toHaveCount(0);
  expect(errors).toEqual([]);
});
