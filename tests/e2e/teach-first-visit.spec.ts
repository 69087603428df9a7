/** A teacher's and a learner's first steps with a plan, where the page has done something by itself. */
import { expect, test } from '@playwright/test';
import { advance, holdClock, openHeld, run } from './page.ts';

test("an assignment can start from a cluster that has the page's visitors @release", async ({
  page,
}) => {
  await page.goto('./?lang=en#start=web');
  await holdClock(page);
  await run(page, 'kubectl create configmap answer');
  await page.getByRole('button', { name: 'Session' }).click();
  await page.getByText('Make an assignment…').click();
  const form = page.getByRole('dialog');
  await expect(form).toContainText('an assignment has no visitors: left out', { timeout: 60_000 });
  await form.getByLabel('Title').fill('A ConfigMap');
  await form.getByRole('textbox', { name: /^Task/ }).fill('Create it.');
  await form.getByRole('button', { name: 'Check' }).click();
  await expect(form.getByRole('button', { name: 'Copy a link' })).toBeEnabled({ timeout: 90_000 });
});

test('Hand in warns while Pods start, and when the saved file lacks points', async ({ page }) => {
  await openHeld(page, '#lesson=run-a-web-server');
  await expect(page.locator('.reader')).toContainText('has 3 ready Pods');
  await run(page, 'kubectl create deployment web --image=nginx:1.30 --replicas=3');
  await advance(page, 200);
  await page.getByRole('button', { name: 'Hand in' }).click();
  const dialog = page.getByRole('dialog');
  await expect(dialog).toContainText('Pods are still starting');
  await dialog.getByLabel('Your name').fill('Ada');
  await dialog.getByRole('button', { name: 'Save as a file' }).click();
  await expect(dialog).toContainText('Saved as');
  await advance(page, 20_000);
  await expect(dialog).toContainText('The saved file lacks your latest work');
  await expect(dialog).not.toContainText('Pods are still starting');
});
