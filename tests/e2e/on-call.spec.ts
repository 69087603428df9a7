import { expect, test } from '@playwright/test';
import { button } from './classroom.ts';
import { advance, advanceUntil, collectErrors, holdClock, reloadHeld, run } from './page.ts';

test('an incident from a link is repaired, and its report is there after a reload', async ({
  page,
}) => {
  const errors = collectErrors(page);
  await page.goto('./?lang=en#incident=42).');
  await holdClock(page);
  await expect(page).toHaveURL(/#incident=42$/);
  await advance(page, 3_000);
  await run(page, 'kubectl get pods');
  await run(page, 'kubectl set env deployment/payments BIND-');
  await advanceUntil(page, button(page, 'Open the report'), { step: 5_000 });

  await button(page, 'On call').click();
  await expect(page.locator('#catalogue-on-call li')).toHaveText(/Incident 42\s+Resolved in 0:/);
  await expect(page.locator('#catalogue-challenges .aside')).toContainText(/^0 of/);
  await page.getByRole('link', { name: 'Incident 42' }).click();
  await reloadHeld(page);
  await button(page, 'Open the report').click();
  const report = page.getByRole('dialog', { name: 'Report on incident 42' });
  await expect(report).toContainText('payments listened only on 127.0.0.1');
  await expect(report.locator('li.changing')).toContainText('kubectl set env');
  await button(page, 'Show the first').first().click();
  await expect(page.locator('.reader .past')).toBeVisible();
  await button(page, 'Open the report').click();
  await expect(report).toBeVisible();

  await page.evaluate(() => (location.hash = '#incident=42.9'));
  await expect(page.locator('.notice')).toContainText('This link names no incident');
  expect(errors).toEqual([]);
});
