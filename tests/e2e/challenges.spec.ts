/** A challenge, from its address to its tick in the catalogue. tests/lessons proves that each can be solved. */
import { expect, test } from '@playwright/test';
import {
  advanceUntil,
  collectErrors,
  openLesson,
  reloadHeld,
  run,
  waitUntilStored,
} from './page.ts';

test('a solved challenge is ticked in the catalogue, and Surprise me opens another @release', async ({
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

test('the review names a side effect, also after a drag and a reload, until it is undone', async ({
  page,
}) => {
  const errors = collectErrors(page);
  const review = page.getByRole('group', { name: 'Review of your work' });
  const expectReview = (text: string) => expect(review).toContainText(text, { timeout: 120_000 });
  await openLesson(page, 'never-heard-of-it');
  await run(page, 'kubectl cordon worker-2; kubectl set image deployment/web ngnix=nginx:1.30');
  await advanceUntil(page, review);
  await expectReview('Node/worker-2 is cordoned');

  const { x, y, width, height } = (await page.getByRole('slider').first().boundingBox())!;
  await page.mouse.move(x + width - 7, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + 7, y + height / 2, { steps: 3 });
  await page.mouse.up();
  await expect(review).toBeHidden();
  await page.getByRole('button', { name: 'Back to now' }).first().click();
  await expectReview('Node/worker-2 is cordoned');
  await waitUntilStored(page, 'cordon worker-2');
  await reloadHeld(page);
  await advanceUntil(page, review);
  await expectReview('Node/worker-2 is cordoned');

  await run(page, 'kubectl uncordon worker-2');
  await review.getByRole('button', { name: 'Review again' }).click();
  await expectReview('A complete repair.');
  expect(errors).toEqual([]);
});
