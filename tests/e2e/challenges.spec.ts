/** A challenge, from its address to its tick in the catalogue. tests/lessons proves that each can be solved. */
import { expect, test } from '@playwright/test';
import { advanceUntil, collectErrors, openLesson, run } from './page.ts';

test('a solved challenge is ticked in the catalogue, and Surprise me opens another', async ({
  page,
}) => {
  const errors = collectErrors(page);
  await openLesson(page, 'never-heard-of-it');
  await expect(page.locator('.reader').getByRole('listitem').getByText(/nginx/)).toBeVisible();
  await run(page, 'kubectl set image deployment/web ngnix=nginx:1.30');
  const more = page.getByRole('button', { name: 'More challenges' });
  await advanceUntil(page, more);
  await more.click();
  await expect(page.getByText(/^1 of \d+ solved$/)).toBeInViewport();
  const entry = page.locator('li.entry:has(a.title[href="#lesson=never-heard-of-it"])');
  await expect(entry).toContainText('Solved');
  await expect(entry).not.toContainText('In progress');
  await page.getByRole('button', { name: 'Surprise me' }).click();
  await expect(page).toHaveURL(/#lesson=(?!never-heard-of-it)/);
  await expect(page.locator('.reader').getByRole('button', { name: 'I’m stuck' })).toBeVisible();
  expect(errors).toEqual([]);
});
