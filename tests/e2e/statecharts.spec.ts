import { expect, test } from '@playwright/test';
import {
  advance,
  collectErrors,
  inClusterView,
  openHeld,
  openLesson,
  startCommand,
} from './page.ts';
import { expectShownWhole, laptop } from './shown-whole.ts';

test.use(laptop);

test("arming a state of the scheduler's chart pauses when a Pod enters it", async ({ page }) => {
  const errors = collectErrors(page);
  await openHeld(page);
  await inClusterView(page, /^kube-scheduler running/).press('Enter');
  await page.getByRole('tab', { name: 'State diagram' }).click();
  const scoring = page.getByRole('button', { name: /^Scoring:/ });
  await scoring.press('Enter');
  await expect(scoring).toHaveAttribute('aria-pressed', 'true');

  await page.getByRole('tab', { name: 'Summary' }).click();
  await startCommand(page, 'kubectl run web --image=nginx');
  await advance(page, 5_000);
  const chart = page.locator('[data-chart=scheduler-pod]');
  await expect(chart.getByRole('status')).toHaveText(
    'Paused: default/web entered “Scoring”. It went on to “Binding” in the same instant.',
  );
  await expect(scoring).toHaveAttribute('aria-current', 'true');
  await expect(scoring).toHaveAttribute('aria-pressed', 'false');
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  expect(errors).toEqual([]);
});

test('a lesson shows the tallest chart whole, also beside the editor @release', async ({
  page,
}) => {
  await openLesson(page, 'api-request');
  const viewport = page.locator('[data-diagram=statechart] .viewport').first();
  await expect(viewport.locator('[data-state=answered]')).toBeInViewport({ ratio: 0.999 });
  await expectShownWhole(viewport);
  await page.getByRole('button', { name: 'Editor', exact: true }).click();
  await expect
    .poll(async () => (await page.locator('.diagram').boundingBox())?.width)
    .toBeLessThan(700);
  await expectShownWhole(viewport);
});
