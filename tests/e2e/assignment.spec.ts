/** A teacher makes an assignment on the page, and a learner opens its link. */
import { expect, test } from '@playwright/test';
import { atStep, finishStep, inPanel } from './lesson-panel.ts';
import { collectErrors, holdClock, openHeld, run } from './page.ts';

test('an assignment is made from a session, checked, and opened by its link @stored', async ({
  page,
}) => {
  const errors = collectErrors(page);
  await openHeld(page);
  await run(page, 'kubectl create configmap page --from-literal=colour=red');
  await run(page, `kubectl patch configmap page -p '{"data":{"colour":"blue"}}'`);
  const dialog = page.locator('dialog.assignment');
  await page.getByRole('button', { name: 'Session' }).click();
  await page.getByRole('button', { name: 'Make an assignment…' }).click();
  await expect(dialog.getByLabel('Sentence of goal 1')).toHaveValue(
    /`colour` with the value `blue`/,
  );
  await dialog.getByLabel('Title').fill('Blue <b> #1');
  await dialog.getByLabel('Task').fill('把 {colour} 改为 `blue`');
  await dialog.getByRole('button', { name: 'Check' }).click();
  await expect(dialog.getByRole('status')).toContainText('It works');
  await dialog.getByRole('button', { name: 'Copy a link' }).click();
  await expect(dialog.getByRole('status')).toContainText('The link is copied');

  const link = await page.evaluate(() => {
    indexedDB.deleteDatabase('kubarium-packs');
    return navigator.clipboard.readText();
  });
  await page.goto('about:blank');
  await page.goto(link);
  await expect(page).toHaveURL(/#lesson=assignment-\w+$/);
  await page.reload();
  await holdClock(page);
  await atStep(page, 0);
  await expect(page).toHaveTitle(/^Blue <b> #1/);
  await expect(page.locator('.reader').getByText('把 {colour} 改为 blue')).toBeVisible();
  await run(page, 'kubectl get cm page -o yaml | sed s/red/blue/ | kubectl replace -f -');
  await finishStep(page);
  await expect(inPanel(page, '.banner')).toBeVisible();
  expect(await page.evaluate(() => localStorage['kubarium-assignment'])).toContain('Blue <b> #1');
  expect(errors).toEqual([]);
});
