import { expect, test } from '@playwright/test';
import { advance, collectErrors, inClusterView, openHeld, run } from './page.ts';
import { expectShownWhole, laptop } from './shown-whole.ts';

test.use(laptop);

test("the scheduler's verdicts follow its decisions while the diagram is open", async ({
  page,
}) => {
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
  const diagram = page.getByRole('region', { name: 'Diagram: Scheduling' });
  const nodes = diagram.getByRole('treeitem', { name: /^node / });
  await expect(nodes).toHaveCount(3);
  await expect(nodes.filter({ hasText: 'worker-2' })).toContainText('Node selector');

  await run(page, 'kubectl label node worker-2 disk=ssd');
  await advance(page, 11_000);
  await expect(nodes.filter({ hasText: 'worker-2' })).toContainText('Chosen');
  const room = diagram.locator('.picture-room');
  await expectShownWhole(room);
  // A click beside the objects keeps the selection.
  await room.click({ position: { x: 20, y: 2 } });
  await expect(nodes).toHaveCount(3);
  await page.getByRole('tab', { name: 'Nodes', exact: true }).click();
  await expect(diagram).toBeHidden();
  expect(errors).toEqual([]);
});
