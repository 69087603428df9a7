/** The diagram of an image's layers. */
import { expect, test } from '@playwright/test';
import { openLesson, run } from './page.ts';
import { expectShownWhole, laptop } from './shown-whole.ts';

test.use(laptop);

test("a build's layers appear in the lesson's diagram, and Undo removes them", async ({ page }) => {
  await openLesson(page, 'images-and-dockerfile');
  const diagram = page.getByRole('region', { name: 'Diagram: Image layers' });
  await expect(diagram).toContainText('No image has been built yet');
  await run(page, 'docker build -t learner/site:v1 site');
  await expect(diagram.getByRole('tree')).toContainText(/1 COPY index.html .* built/);
  await expectShownWhole(diagram.locator('.picture-room'));
  await page.getByRole('button', { name: 'Editor', exact: true }).click();
  await expect
    .poll(async () => (await page.locator('.diagram').boundingBox())?.width)
    .toBeLessThan(700);
  await expectShownWhole(diagram.locator('.picture-room'));
  await page.getByRole('button', { name: /^Undo/ }).click();
  await expect(diagram).toContainText('No image has been built yet');
});
