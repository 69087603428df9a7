/** A learner's best result, other people's sessions, exams in two tabs, and the progress file. */
import { readFileSync } from 'node:fs';
import { expect, type Locator, type Page, test } from '@playwright/test';
import { toFragment } from '../../src/app/session/share.ts';
import { atStep, chooseInMenu, finishStep, inPanel } from './lesson-panel.ts';
import {
  collectErrors,
  consoleText,
  holdClock,
  openLesson,
  reloadHeld,
  run,
  showAllControls,
  storeText,
  waitUntilStored,
} from './page.ts';

const lesson = 'what-is-kubernetes';
const button = (page: Page, name: string): Locator =>
  page.getByRole('button', { name, exact: true });
const banner = (page: Page): Locator => inPanel(page, '.session-banner');
const storedProgress = (page: Page) => page.evaluate(() => localStorage['kubarium.progress'] ?? '');

async function downloadBy(page: Page, name: string): Promise<any> {
  const download = page.waitForEvent('download');
  await button(page, name).click();
  return JSON.parse(readFileSync(await (await download).path(), 'utf8'));
}

async function handIn(page: Page): Promise<any> {
  await chooseInMenu(page, 'Hand in');
  await page.getByLabel('Your name').fill('Ada');
  const file = await downloadBy(page, 'Save as a file');
  await page.keyboard.press('Escape');
  return file;
}

async function solveFirstStep(page: Page): Promise<void> {
  await openLesson(page, lesson);
  await atStep(page, 0);
  await run(page, 'kubectl get nodes');
  await finishStep(page);
  await atStep(page, 1);
}

test('the best result survives a reset of the lesson, is handed in, and can be reopened', async ({
  page,
}) => {
  const errors = collectErrors(page);
  await solveFirstStep(page);
  await expect(banner(page)).toHaveCount(0);
  await page.getByRole('link', { name: 'Lessons', exact: true }).click();
  await expect(page.locator('.storage-warning')).toContainText('7 days');
  await button(page, 'Reset the open lesson').click();
  await expect(page.locator('.notice')).toContainText('restarted');
  await page.goBack();
  await expect(banner(page)).toContainText('Your best result: 1 of 6');
  await run(page, 'echo practice');
  const file = await handIn(page);
  expect(file.result.reached).toHaveLength(1);
  expect(JSON.stringify(file.inputs)).toContain('kubectl get nodes');

  await button(page, 'Open it').click();
  await atStep(page, 1);
  await button(page, 'Session').click();
  await button(page, 'Stored work…').click();
  const practice = page.getByRole('dialog').locator('li', { hasText: 'echo practice' });
  await practice.getByRole('button', { name: 'Delete' }).click();
  await expect.poll(() => storeText(page)).not.toContain('echo practice');
  await practice.getByRole('button', { name: 'Undo' }).click();
  await practice.getByRole('button', { name: 'Open' }).click();
  await expect.poll(() => consoleText(page)).toContain('echo practice');
  expect(errors).toEqual([]);
});

test('on plain HTTP, two tabs share their progress, and the lesson opens where the learner worked @release', async ({
  page,
  context,
  baseURL,
}) => {
  await showAllControls(page.context());
  // This address is no secure context. playwright.config.ts maps it to the test's own server.
  const address = `${baseURL?.replace('127.0.0.1', '0.0.0.0')}/?lang=en#lesson=${lesson}`;
  const other = await context.newPage();
  for (const tab of [page, other]) {
    await tab.goto(address);
    await holdClock(tab);
    await atStep(tab, 0);
  }
  expect(await page.evaluate(() => 'locks' in navigator)).toBe(false);
  await run(page, 'echo first tab');
  await waitUntilStored(page, 'echo first tab');
  await run(other, 'kubectl get nodes');
  await expect(banner(page)).toContainText('Your best result: 1 of 6');
  await other.close();

  // Handing in writes this tab's progress, and leaving the lesson saves its session.
  expect((await handIn(page)).result.reached).toHaveLength(1);
  expect(await storedProgress(page)).toContain(lesson);
  await page.evaluate(() => (location.hash = ''));
  await expect.poll(() => consoleText(page)).not.toContain('first tab');
  await page.goto(address);
  await expect.poll(() => consoleText(page)).toContain('kubectl get nodes');
  expect(await storeText(page)).toContain('echo first tab');
});

test('a link earns nothing in another browser, and is its author’s own work', async ({
  page,
  browser,
}) => {
  await solveFirstStep(page);
  const link = `./?lang=en${toFragment(await handIn(page))}`;
  await page.goto(link);
  await atStep(page, 1);
  await expect(banner(page)).toHaveCount(0);
  await page.close();

  const other = await browser.newPage();
  await openLesson(other, lesson);
  await run(other, 'echo my own');
  await waitUntilStored(other, 'echo my own');
  await other.goto(link);
  await holdClock(other);
  await run(other, 'echo one more');
  await waitUntilStored(other, 'echo one more');
  await reloadHeld(other);
  await atStep(other, 1);
  await expect(banner(other)).toContainText('do not count as your work');
  await chooseInMenu(other, 'Hand in');
  await other.getByLabel('Your name').fill('Bo');
  await expect(other.getByRole('dialog')).toContainText('0 of 6');
  await expect(button(other, 'Save as a file')).toBeDisabled();
  await other.keyboard.press('Escape');
  await button(other, 'Go to my own session').click();
  await expect.poll(() => consoleText(other)).toContain('echo my own');
  expect((await handIn(other)).result.reached).toEqual([]);
  expect(await storedProgress(other)).not.toContain(lesson);
  await other.close();
});

test('a full store says so, and the progress file has the unsaved work', async ({ page }) => {
  await page.addInitScript(() => {
    IDBObjectStore.prototype.put = () => {
      throw new DOMException('', 'QuotaExceededError');
    };
  });
  await solveFirstStep(page);
  await expect(page.locator('.notice')).toContainText('storage is full');
  const { sessions } = await downloadBy(page, 'Export progress');
  expect(sessions[`lesson/${lesson}/best`].reached).toHaveLength(1);
});

test('an exam moves between two tabs with its answers, and is handed in once @release', async ({
  page,
  context,
}) => {
  await page.goto('./?lang=en#exam=kcna&seed=3');
  await button(page, 'Start the exam').click();
  await expect(page.getByRole('timer')).toBeVisible();
  await page.getByRole('radio').first().check();
  const other = await context.newPage();
  await other.goto(page.url());
  // A tab that has not read the clock for a while loses the exam without a question.
  await other.addLocatorHandler(button(other, 'Continue here'), (offer) => offer.click());
  await expect(other.getByRole('radio').first()).toBeChecked();
  await button(other, 'Next').click();
  await other.getByRole('radio').first().check();
  await other.removeLocatorHandler(button(other, 'Continue here'));
  await button(page, 'Continue here').click();
  await button(page, 'Hand in').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Hand in' }).click();
  await expect(page.locator('.exam-review')).toBeVisible();

  await other.goto('./?lang=en#lessons');
  const { exams, runningExams } = await downloadBy(other, 'Export progress');
  expect(exams.map(({ answers }: { answers: object }) => Object.keys(answers).length)).toEqual([2]);
  expect(runningExams).toEqual([]);
});
