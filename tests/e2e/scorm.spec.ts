/** A SCORM package of the built page, in the SCORM 1.2 runtime of scorm-again. */
import { readFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { pressNext } from './lesson-panel.ts';
import { scormFiles } from '../../src/cli/lesson/scorm-package.ts';
import { cmiOf, launchItem, leave, startPlatform } from './mock-platform.ts';

const launchPage = 'launch-what-is-kubernetes.html';
const examPage = 'launch-kcna.html';

async function launch(page: Page, student: string, stored?: object) {
  const lesson = await launchItem(page, launchPage, student, stored);
  await expect(lesson.locator('.reader li.here')).toBeAttached();
  return lesson;
}

/** Serves the launch pages of a package, and opens the platform. Returns the page's errors. */
async function openPlatform(page: Page, ids: string[], seed?: number): Promise<string[]> {
  const options = { built: 'dist', bundled: 'lessons', folder: 'lessons', seed };
  const files = scormFiles(ids, options);
  for (const item of ids.map((id) => `launch-${id}.html`)) {
    const body = Buffer.from(files[item]);
    await page.route(`**/${item}`, (route) => route.fulfill({ contentType: 'text/html', body }));
  }
  // A second course has the same package in a folder of its own.
  await page.route('**/course-2/**', async (route) => {
    const url = route.request().url().replace('course-2/', '');
    if (url.includes('/launch-')) return route.fallback();
    await route.fulfill({ response: await route.fetch({ url }) });
  });
  return startPlatform(page);
}

test('a SCORM package reports the score, resumes, and keeps learners apart', async ({ page }) => {
  const errors = await openPlatform(page, ['what-is-kubernetes', 'kcna']);
  const first = await launch(page, 'ada');
  await first.locator('.xterm').click();
  await page.keyboard.type('kubectl get nodes\n');
  await expect.poll(async () => (await cmiOf(page)).core.score.raw).toBe('17');
  const { suspend_data: before } = await cmiOf(page);
  await pressNext(first);
  await expect(first.locator('.reader li.here')).toContainText('Step 2');
  await expect
    .poll(async () => Number((await cmiOf(page)).suspend_data.split(';')[2]))
    .toBeGreaterThan(Number(before.split(';')[2]));
  const { core, suspend_data } = await leave(page);
  expect(core).toMatchObject({ lesson_status: 'incomplete', exit: 'suspend' });
  expect(core.session_time).toMatch(/^0+:\d\d:\d\d$/);

  const other = await launch(page, 'bo');
  await expect(other.locator('.reader li.here')).toContainText('Step 1');
  expect((await leave(page)).core.score.raw).toBe('0');

  // Another course starts empty. A new attempt in the first course continues.
  for (const [folder, step, raw] of [
    ['course-2/', 'Step 1', '0'],
    ['', 'Step 2', '17'],
  ]) {
    const again = await launchItem(page, folder + launchPage, 'ada');
    await expect(again.locator('.reader li.here')).toContainText(step);
    await expect.poll(async () => (await cmiOf(page)).core.score.raw).toBe(raw);
    await leave(page);
  }

  // With another id, the browser has nothing stored, as on another computer.
  const { score, lesson_status, lesson_location } = core;
  const kept = { core: { score, lesson_status, lesson_location }, suspend_data };
  const resumed = await launch(page, 'ada-elsewhere', kept);
  await expect(resumed.locator('.reader li.solved')).toHaveCount(1);
  expect((await leave(page)).core.score.raw).toBe('17');

  // Steps that were solved in the lesson's first edition count against its four.
  const earlier = { core: {}, suspend_data: '1;list-the-nodes,run-a-container,check-yourself;0;' };
  await launch(page, 'cy', earlier);
  expect((await leave(page)).core.score.raw).toBe('75');

  // An exam has no score until it is handed in, and its answers follow the learner.
  const begun = await launchItem(page, examPage, 'ada');
  await begun.getByRole('button', { name: 'Start the exam' }).click();
  await begun.locator('[name=answer]').first().check();
  await expect.poll(async () => (await cmiOf(page)).suspend_data.length).toBeGreaterThan(100);
  const left = await leave(page);
  expect(left.core).toMatchObject({ lesson_status: 'incomplete', score: { raw: '' } });
  const exam = await launchItem(page, examPage, 'ada-elsewhere', {
    core: {},
    suspend_data: left.suspend_data,
  });
  await exam.getByRole('link', { name: 'Continue' }).click();
  await expect(exam.locator('[name=answer]').first()).toBeChecked();
  await exam.getByRole('button', { name: 'Hand in' }).click();
  await exam.getByRole('dialog').getByRole('button', { name: 'Hand in' }).click();
  await expect(exam.locator('.exam-review')).toContainText('Not passed');
  const raw = String(parseInt(await exam.locator('.result b').innerText()));
  expect((await leave(page)).core).toMatchObject({ lesson_status: 'failed', score: { raw } });

  await page.goto(launchPage);
  await expect(page.getByRole('status')).toContainText('found no learning platform');
  expect(errors).toEqual([]);
});

test('a package with a seed reports only its own practice set, as completed @release', async ({
  page,
}) => {
  const errors = await openPlatform(page, ['cka-practice-15'], 42);
  const set = await launchItem(page, 'launch-cka-practice-15.html', 'ada');
  const start = set.locator('.start').getByRole('button', { name: /^Start/ });
  const handIn = async () => {
    await start.click();
    await set.getByRole('button', { name: 'Hand in' }).click();
    await set.getByRole('dialog').getByRole('button', { name: 'Hand in' }).click();
  };
  await start.evaluate(() => (location.hash = '#exam=cka-practice-15&seed=43'));
  await handIn();
  await page.frameLocator('iframe').getByRole('button', { name: 'Open them' }).click();
  expect((await cmiOf(page)).core.lesson_status).toBe('incomplete');
  await handIn();
  await expect
    .poll(async () => (await cmiOf(page)).core)
    .toMatchObject({ lesson_status: 'completed', score: { raw: '0' } });
  expect(errors).toEqual([]);
});

test('a lesson continues from the data that a platform stored for 63f09cf5', async ({ page }) => {
  const { core, suspend_data } = JSON.parse(
    readFileSync('tests/sessions/63f09cf5/formats/scorm.json', 'utf8'),
  );
  const errors = await openPlatform(page, ['helm']);
  const lesson = await launchItem(page, 'launch-helm.html', 'ada', { core, suspend_data });
  await expect(lesson.locator('.reader li.here')).toContainText('Step 3');
  await expect(lesson.locator('.reader li.solved')).toHaveCount(2);
  // That release stored the learner's work under this profile.
  await expect(lesson.owner()).toHaveAttribute('src', /profile=scorm-ada&resume=#/);
  await lesson.getByRole('button', { name: 'Whole cluster' }).click();
  await expect(
    lesson.locator('[data-tree]', { hasText: /^\s*Pod web-nginx.*1\/1 Running/ }),
  ).toHaveCount(3);
  expect((await leave(page)).core).toMatchObject({ ...core, score: { raw: '40' } });
  expect(errors).toEqual([]);
});
