/** The editor checks JavaScript, and marks the line of the last exception. */
import { expect, type Page, test } from '@playwright/test';
import { editorShows } from './lesson-panel.ts';
import {
  advanceUntil,
  collectErrors,
  consoleText,
  openLesson,
  reloadHeld,
  run,
  waitUntilStored,
} from './page.ts';

const lineWith = (page: Page, text: string) => page.locator('.view-line', { hasText: text });

/** Returns how far the mark is from the line with a text, in pixels. */
async function distanceOfMark(page: Page, text: string): Promise<number> {
  const mark = await page.locator('.exception-line').first().boundingBox();
  const line = await lineWith(page, text).boundingBox();
  return Math.abs((mark?.y ?? NaN) - (line?.y ?? NaN));
}

test('an unknown name is underlined, and its exception in a Pod is marked and quoted', async ({
  page,
}) => {
  const errors = collectErrors(page);
  const [underline, mark] = [page.locator('.squiggly-error'), page.locator('.exception-line')];
  const quote = page.getByRole('button', { name: /^Last exception/ });
  const message = page.locator('.help-message');
  await openLesson(page, 'own-controller');
  await editorShows(page, 'controller.mjs');
  await expect(lineWith(page, 'import')).toBeVisible();

  await run(page, "sed -i 's/^watch(sites/watch(sties/' controller.mjs");
  await expect(underline).toHaveCount(1);
  await expect(message).toContainText('sties is not defined here. Did you mean sites?');
  await run(page, 'sh run.sh');
  await expect(quote).toContainText('line 8: ReferenceError: sties is not defined');
  await expect.poll(() => distanceOfMark(page, 'sties')).toBe(0);

  // The mark belongs to the history.
  await waitUntilStored(page, 'sh run.sh');
  await reloadHeld(page);
  await expect(quote).toContainText('line 8');
  await page.getByRole('slider', { name: 'Position on the timeline' }).press('Home');
  await expect(quote).toBeHidden();
  await page.keyboard.press('End');
  await expect(quote).toContainText('line 8');

  // It moves with its line, and goes when that changes.
  await lineWith(page, 'sties').click();
  await page.keyboard.press('Home');
  await page.keyboard.press('Enter');
  await expect(quote).toContainText('line 9');
  await expect.poll(() => distanceOfMark(page, 'sties')).toBe(0);
  await page.keyboard.press('Shift+End');
  await page.keyboard.type('watch(sites.url.trim(), reconcile);');
  await expect(mark).toHaveCount(0);
  await expect(underline).toHaveCount(0);

  // No parser finds this error, so the lesson's hint quotes it.
  await run(page, 'sh run.sh');
  await advanceUntil(page, message.getByText('Your program exits'));
  await expect(message).toContainText('controller.mjs:9: TypeError: Cannot read properties');
  expect(await consoleText(page)).not.toContain('timed out');

  await run(page, "sed -i 's/replicas: 1,/replicas: 1/' controller.mjs");
  await expect(message).toContainText('Line 26 of the file: Syntax error at selector');
  expect(errors).toEqual([]);
});
