/** The daily review, with whichever drills the lessons have. */
import { readFileSync } from 'node:fs';
import { AxeBuilder } from '@axe-core/playwright';
import { expect, type Page, test } from '@playwright/test';
import { readerOf } from '../../src/cli/lesson/folder.ts';
import { parseTaskName } from '../../src/lesson/exam/exam.ts';
import { readTask } from '../../src/lesson/exam/read/read-task.ts';
import { inPanel, readToEnd } from './lesson-panel.ts';
import { collectErrors, holdClock, reloadHeld, run, storeText, waitUntilStored } from './page.ts';

const FINISHED = ['what-is-kubernetes'];

async function violations(page: Page): Promise<string[]> {
  const axe = new AxeBuilder({ page }).setLegacyMode().options({ resultTypes: ['violations'] });
  const found = await axe.analyze();
  return found.violations.flatMap(({ id, nodes }) => nodes.map((one) => `${id}: ${one.target}`));
}

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

/** Waits until this drill of the round can be checked, and returns its lesson id. */
async function atDrill(page: Page, number: number): Promise<string> {
  await expect(inPanel(page, '.head')).toContainText(`Drill ${number} of`);
  await expect(button(page, 'Check')).toBeEnabled();
  await holdClock(page);
  return page.url().split('#lesson=')[1] ?? '';
}

async function solve(page: Page, id: string): Promise<void> {
  const name = parseTaskName(id);
  const source = name && readTask(readerOf('lessons'), name).value;
  for (const action of source?.solutions[0]?.actions ?? []) {
    if ('command' in action) await run(page, action.command);
  }
}

test('a review rates its drills, survives a reload, and is part of the progress', async ({
  page,
}) => {
  const errors = collectErrors(page);
  await page.goto('./?lang=en#review');
  await holdClock(page);
  await expect(page.getByRole('heading', { name: 'Finish a lesson first' })).toBeVisible();

  // A progress file from before the daily review.
  const earlier = { format: 'kubarium-progress', version: 1, steps: {}, finished: FINISHED };
  const importProgress = (buffer: Buffer): Promise<void> =>
    page
      .getByLabel('Import progress')
      .setInputFiles({ name: 'progress.json', mimeType: 'application/json', buffer });
  await page.getByRole('link', { name: 'Catalogue' }).click();
  await importProgress(Buffer.from(JSON.stringify(earlier)));
  await page.locator('.catalogue .hero a[href="#review"]').click();
  await expect(page.getByText(/^\d drills, about [2-5] minutes$/)).toBeVisible();
  const count = await page.locator('.daily li').count();
  await button(page, 'Start').click();

  const first = await atDrill(page, 1);
  await button(page, 'Check').click();
  await expect(inPanel(page, '.result')).toContainText('Not yet');
  expect(await violations(page)).toEqual([]);
  await waitUntilStored(page, first);
  await reloadHeld(page);
  expect(await atDrill(page, 1)).toBe(first);
  await solve(page, first);
  await page.keyboard.press('F9');
  await expect(inPanel(page, '.result')).toContainText('Explanation');
  await readToEnd(page);
  await button(page, 'Next drill').click();
  for (let number = 2; number <= count; number++) {
    await expect(inPanel(page, '.head')).toContainText(`Drill ${number} of`);
    await button(page, 'Skip').click();
  }
  await expect(page.getByText('The next review is tomorrow')).toBeVisible();
  await holdClock(page);
  await expect(page.getByText('Right at a later check')).toBeVisible();
  expect(await violations(page)).toEqual([]);

  await page.getByRole('link', { name: 'Catalogue' }).click();
  const download = page.waitForEvent('download');
  await button(page, 'Export progress').click();
  const exported = readFileSync(await (await download).path());
  const stored = () => page.evaluate(() => localStorage.getItem('kubarium.reviews'));
  await button(page, 'Reset all progress').click();
  await expect.poll(stored).not.toContain('corrected');
  await page.locator('.notice').getByRole('button', { name: 'Undo' }).click();
  await expect.poll(stored).toContain('corrected');
  const renamed = String(exported).replace(`"${parseTaskName(first)?.id}"`, '"a-later-drill"');
  await importProgress(Buffer.from(renamed));
  await expect.poll(stored).toContain('a-later-drill');
  await waitUntilStored(page, first);

  // The next round deletes the sessions of this one.
  await page.getByRole('link', { name: 'Daily review' }).first().click();
  await button(page, 'Practise five more minutes').click();
  await atDrill(page, 1);
  await expect.poll(() => storeText(page)).not.toContain(first);
  expect(errors).toEqual([]);
});
