/** The diagrams beside the cluster view. */
import { expect, test } from '@playwright/test';
import { advance, advanceUntil, collectErrors, inClusterView, openLesson, run } from './page.ts';

test("a step's diagram follows the timeline, gives way to a selection, and can be closed", async ({
  page,
}) => {
  const errors = collectErrors(page);
  await openLesson(page, 'probes');
  const probes = page.getByRole('region', { name: 'Diagram: Probes' });
  await expect(probes).toBeVisible();
  const [diagram, stage] = [await probes.boundingBox(), await page.locator('.stage').boundingBox()];
  expect((diagram?.x ?? 0) + (diagram?.width ?? Infinity)).toBeLessThanOrEqual((stage?.x ?? 0) + 1);

  await run(page, 'kubectl exec deploy/web -- rm /usr/share/nginx/html/index.html');
  const failed = probes.getByRole('listitem').filter({ hasText: 'no traffic from Services' });
  await advance(page, 10_000);
  await advanceUntil(page, failed, { step: 5_000 });
  await page.getByRole('button', { name: /^Undo/ }).click();
  await expect(failed).toHaveCount(0);

  await inClusterView(page, /^worker-1/)
    .first()
    .press('Enter');
  const machine = page.getByRole('region', { name: 'Diagram: Inside a machine' });
  await machine.getByRole('button', { name: 'IaaS' }).click();
  await expect(machine).toContainText('the provider runs the hardware');
  // After a click the console takes the focus, until the user presses Tab or F6.
  await page.keyboard.press('F6');
  await machine.getByRole('button', { name: 'Close the diagram' }).press('Enter');
  await expect(page.getByRole('button', { name: 'Diagram: Inside a machine' })).toBeFocused();
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Diagram: Probes' }).click();
  await expect(probes).toBeVisible();
  expect(errors).toEqual([]);
});
