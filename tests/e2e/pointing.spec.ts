/** Words, YAML lines and shapes highlight each other. matches.test.ts has the rules. */
import { expect, type Locator, type Page, test } from '@playwright/test';
import { apply, editorLines, editorShows, guess, inPanel } from './lesson-panel.ts';
import { advanceUntil, collectErrors, openHeld, run, untilFinished } from './page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

const shapes = (page: Page, selector: string): Locator =>
  page.locator(`.subject-picture ${selector}`);

/** Returns the marked words in an element. */
const marked = (element: Locator): Promise<string[]> =>
  element.evaluate((root) =>
    [...(CSS.highlights.get('pointed') ?? [])]
      .filter(({ startContainer }) => root.contains(startContainer))
      .map(String),
  );

test('a name and a numbered item highlight their shapes, and the reverse', async ({ page }) => {
  const errors = collectErrors(page);
  await openHeld(page, '#lesson=your-first-pod');
  await guess(page);
  await run(page, 'kubectl run mypod --image=nginx');
  await run(page, 'kubectl get pods -o wide');
  const item = inPanel(page, '.moment-list li').nth(1);
  await advanceUntil(page, item);
  await item.hover({ position: { x: 10, y: 10 } });
  await expect(shapes(page, '.is-badge.is-highlighted').first()).toHaveText('2');
  await shapes(page, '.is-badge').getByText('3').first().hover();
  await expect(inPanel(page, 'li[data-pointed]')).toHaveAttribute('data-number', '3');

  await shapes(page, '.style-name').getByText('mypod').first().hover();
  await expect(inPanel(page, '.term[data-pointed]').first()).toHaveText('Pod');
  await expect.poll(() => marked(page.locator('.xterm-rows'))).toContain('pod/mypod');
  await page.mouse.move(1, 1);
  await expect(shapes(page, '.is-highlighted')).toHaveCount(0);

  await inPanel(page, '.scroller').press('ArrowRight');
  await expect(shapes(page, '.is-highlighted')).not.toHaveCount(0);
  await inPanel(page, '.scroller').blur();
  await expect(shapes(page, '.is-highlighted')).toHaveCount(0);
  expect(errors).toEqual([]);
});

test('a field in the text and its line in the editor highlight each other @release', async ({
  page,
}) => {
  const errors = collectErrors(page);
  await openHeld(page, '#lesson=your-first-manifest');
  await editorShows(page, 'web.yaml');
  expect(await apply(page)).toContain('created');
  const field = 'replicas: 2';
  const word = inPanel(page, 'code').filter({ hasText: field }).first();
  const line = editorLines(page).locator('.view-line', { hasText: 'replicas:' });
  await word.hover();
  const mark = await page.locator('.pointed-line').boundingBox();
  expect(mark?.y).toBe((await line.boundingBox())?.y);
  // After a click beside the line's text, only the cursor points.
  await line.click({ position: { x: 270, y: 9 } });
  await expect.poll(() => marked(page.locator('.reader'))).toContain(field);
  await expect(shapes(page, '.is-highlighted')).not.toHaveCount(0);
  await page.keyboard.press('ControlOrMeta+Home');
  await expect.poll(() => marked(page.locator('.reader'))).not.toContain(field);
  await line.getByText('replicas').hover();
  await expect.poll(() => marked(page.locator('.reader'))).toContain(field);

  // An error's line comes into view, and only the console has the error.
  await page.keyboard.press('ControlOrMeta+End');
  await page.keyboard.insertText(`${'\n'.repeat(40)}mine: 1`);
  await page.keyboard.press('ControlOrMeta+Home');
  await untilFinished(page, () => page.locator('.editor .apply').click());
  await expect(page.locator('.error-line')).toBeInViewport();
  await expect(editorLines(page)).toContainText('mine');
  await expect(page.locator('.editor .answer')).toHaveCount(0);
  expect(errors).toEqual([]);
});
