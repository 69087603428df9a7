/** A learner follows a course plan, and hands in one file. */
import { readFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { packText } from '../../src/app/session/share.ts';
import { parseSubmission } from '../../src/lesson/plan/read-submission.ts';
import { collectErrors, holdClock, importFile, openHeld, run } from './page.ts';
import { bytesOf, packOfPlan, samplePlan, tasks } from './sample-plan.ts';

async function openPlan(page: Page, plan: object = samplePlan): Promise<void> {
  await page.goto(`./?lang=en&theme=abyss&empty#pack=${packText(packOfPlan(plan))}`);
  await expect(page.getByRole('heading', { level: 1, name: samplePlan.title })).toBeVisible();
}

const rowOf = (page: Page, title: string) => page.locator('.weeks li', { hasText: title });
const showPlan = (page: Page) => page.getByRole('link', { name: 'My plan' }).last().click();

async function saveFile(page: Page): Promise<string> {
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save the file' }).click();
  const text = String(await bytesOf(download));
  await expect(page.getByRole('dialog')).toContainText('Nothing was sent');
  await page.keyboard.press('Escape');
  return text;
}

async function listNodes(page: Page): Promise<void> {
  await rowOf(page, 'Lesson').getByRole('link').click();
  await expect(page.locator('.reader li.here')).toBeAttached();
  await holdClock(page);
  await run(page, 'kubectl get nodes');
  await expect(page.locator('.reader li.solved')).toHaveCount(1);
}

async function sitExam(page: Page): Promise<void> {
  await rowOf(page, 'Mock exam').getByRole('link').click();
  await page.getByRole('button', { name: 'Start the exam' }).click();
  await page.getByRole('button', { name: 'Hand in' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Hand in' }).click();
  await expect(page.locator('.exam-review')).toContainText('Not passed');
  await showPlan(page);
}

test('a learner hands in partial work in one file, and restores it elsewhere', async ({
  page,
  browser,
  baseURL,
}) => {
  const errors = collectErrors(page);
  await openPlan(page);
  await expect(page.getByRole('region', { name: 'Overdue' })).toContainText('1 task overdue');
  await listNodes(page);
  await showPlan(page);
  await expect(rowOf(page, 'Lesson')).toContainText('1 of 6 points');

  const next = page.getByRole('region', { name: 'Next' });
  await expect(next).toContainText('Run a web server');
  await next.getByRole('link', { name: 'Start' }).click();
  await expect(page.locator('.reader')).toContainText('has 3 ready Pods');
  await run(page, 'kubectl create deployment web --image=nginx:1.30');
  await showPlan(page);
  await expect(rowOf(page, 'Run a web server')).toContainText('6 of 20 points');
  await sitExam(page);
  await sitExam(page);

  await page.getByRole('button', { name: 'Hand in' }).click();
  const dialog = page.getByRole('dialog');
  await expect(dialog).toContainText('first of 2 attempts');
  await expect(dialog.getByRole('group')).toContainText(/Missing: 1 task\s+On call/);
  await dialog.getByRole('button', { name: 'Save the file' }).click();
  await expect(dialog).toContainText('Enter your name');
  await dialog.getByLabel('Your name').fill('Ada L.');
  await dialog.getByLabel('Student number').fill('007');
  const text = await saveFile(page);
  expect(parseSubmission(text)).toMatchObject({
    name: 'Ada L.',
    learnerId: '007',
    work: [
      { lesson: 'what-is-kubernetes' },
      { lesson: 'run-a-web-server', text: expect.stringContaining('"points":3,"maxPoints":10') },
      { lesson: 'kcna', seed: 7, attempt: { number: 1, count: 2 } },
    ],
  });
  await page.reload();
  await expect(page.locator('#hand-in-note')).toContainText('has all your work');
  await sitExam(page);
  await expect(page.locator('#hand-in-note')).toContainText('New work on 1 task');
  expect(errors).toEqual([]);

  const elsewhere = await (
    await browser.newContext({ baseURL, serviceWorkers: 'block' })
  ).newPage();
  await openHeld(elsewhere);
  await importFile(elsewhere, text);
  await elsewhere.getByRole('button', { name: 'It is my work' }).click();
  await expect(elsewhere.getByText('Open your teacher’s link')).toBeVisible();
  await openPlan(elsewhere);
  await expect(elsewhere.locator('.hero')).toContainText('1 of 4 tasks done · 7 of 66 points');
  await elsewhere.context().close();
});

test('the tab of a plan leaves room for the way back on a small laptop @release', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1024, height: 700 });
  await openPlan(page);
  await expect(page.getByRole('link', { name: 'Marks' })).toBeInViewport({ ratio: 1 });
  await page.getByRole('button', { name: 'Back to the cluster' }).click();
  await expect(page.locator('.catalogue')).toHaveCount(0);
});

test('a new revision names its changes, and keeps the work on a removed task @release', async ({
  page,
}) => {
  await openPlan(page);
  await listNodes(page);
  const [first, second] = samplePlan.weeks;
  const weeks = [
    { ...first, tasks: [] },
    { ...second, due: '2099-04-01' },
  ];
  const revised = { ...samplePlan, revision: 2, weeks, retired: [tasks.lesson] };
  await openPlan(page, revised);
  const changes = page.getByRole('region', { name: 'Your teacher has changed' });
  await expect(changes.getByRole('listitem')).toHaveText([/now due .*Apr 1/, /Removed/, /Removed/]);
  await changes.getByRole('button').click();
  await expect(changes).toBeHidden();

  await page.getByRole('button', { name: 'Remove this plan' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Remove this plan' }).click();
  await expect(page.getByRole('link', { name: 'My plan' })).toHaveCount(0);
  await page.evaluate(() => (location.hash = '#plan=sample'));
  await expect(page.getByText('does not have that course plan')).toBeVisible();

  await openPlan(page, revised);
  await page.getByRole('region', { name: 'No longer in the plan' }).getByRole('link').click();
  await page.locator('.reader').getByRole('button', { name: 'Hand in' }).click();
  await page.getByLabel('Your name').fill('Bo');
  expect(parseSubmission(await saveFile(page))).toMatchObject({
    plan: { revision: 2 },
    work: [{ lesson: 'what-is-kubernetes' }],
  });
});

test("a session from someone else's link is not handed in", async ({ page }) => {
  const lesson = { id: 't', kind: 'lesson', lesson: 'helm', points: 5 };
  await openPlan(page, { ...samplePlan, weeks: [{ ...samplePlan.weeks[0], tasks: [lesson] }] });
  const { result: _, ...session } = JSON.parse(
    readFileSync('tests/sessions/63f09cf5/formats/helm-lesson.result.json', 'utf8'),
  );
  await page.evaluate((hash) => (location.hash = hash), `#s=${packText(JSON.stringify(session))}`);
  await expect(page.locator('.session-banner')).toBeVisible();
  await page.locator('.reader').getByRole('button', { name: 'Hand in' }).click();
  await expect(page.getByRole('dialog')).toContainText('There is nothing to hand in yet');
  await expect(page.getByRole('dialog')).toContainText('Only your own work is handed in');
});
