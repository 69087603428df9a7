/** The diagrams in the main pane. */
import { expect, test } from '@playwright/test';
import { advance, advanceUntil, collectErrors, inClusterView, openLesson, run } from './page.ts';
import { expectShownWhole, laptop } from './shown-whole.ts';

test.use(laptop);

test("a step's lanes follow the timeline, and a selection's diagram scrolls on a phone", async ({
  page,
}) => {
  const errors = collectErrors(page);
  await openLesson(page, 'probes');
  const probes = page.locator('.close-up .subject-picture');
  await expect(probes).toBeVisible();

  await run(page, 'kubectl exec deploy/web -- rm /usr/share/nginx/html/index.html');
  const failed = probes.getByText(/failureThreshold 3/).first();
  await advance(page, 10_000);
  await advanceUntil(page, failed, { step: 5_000 });
  await page.getByRole('button', { name: /^Undo/ }).click();
  await expect(failed).toHaveCount(0);

  await page.getByRole('tab', { name: 'Nodes', exact: true }).click();
  await inClusterView(page, /^worker-1/)
    .first()
    .press('Enter');
  await page.getByRole('tab', { name: /^Diagram/ }).click();
  const machine = page.getByRole('region', { name: 'Diagram: Inside a machine' });
  await machine.getByRole('button', { name: 'IaaS' }).click();
  await expect(machine).toContainText('the provider runs the hardware');
  await expectShownWhole(machine.locator('.picture-room'));

  // On a phone, the notice about the undo lies on the diagram, unless it has expired.
  await page
    .locator('.notice')
    .getByRole('button')
    .last()
    .evaluateAll(([close]) => close?.click());
  await page.setViewportSize({ width: 390, height: 640 });
  await expect(machine.locator('.picture-room')).toHaveClass(/scrolls/);
  await machine.getByRole('button', { name: 'Show as text' }).click();
  await machine.getByRole('button', { name: 'More' }).click();
  await expect
    .poll(() => machine.locator('.viewport').evaluate(({ scrollTop }) => scrollTop))
    .toBeGreaterThan(0);
  expect(errors).toEqual([]);
});
