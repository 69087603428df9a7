/** A teacher downloads a SCORM package from a page in a subfolder, and a platform runs it. */
import { expect, type Page } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { cmiOf, launchItem, leave, startPlatform } from './mock-platform.ts';
import { openHeld, run } from './page.ts';
import { bytesOf, samplePlan } from './sample-plan.ts';
import { type StaticHost, test } from './static-host.ts';

test.use({ serviceWorkers: 'block' });

const scoreOf = async (page: Page) => (await cmiOf(page)).core.score.raw;

/** Presses a button that saves a package. From then on, the host serves only that package. */
async function servePackage(page: Page, host: StaticHost, button: string) {
  const download = page.waitForEvent('download', { timeout: 200_000 });
  await page.getByRole('button', { name: button }).click();
  const files = unzipSync(await bytesOf(download));
  await expect(page.getByText(/^Saved .*\.scorm\.zip/)).toBeVisible();
  host.folder = 'no-folder';
  for (const [path, bytes] of Object.entries(files))
    host.answers.set(path, { body: Buffer.from(bytes) });
  return files;
}

test("a plan's package reports each task's points, and hands in all work @release", async ({
  page,
  host,
}) => {
  await openHeld(page);
  await page.evaluate((plan) => {
    const plans = [{ plan, sources: {}, changedAt: 0 }];
    localStorage['kubarium-plans'] = JSON.stringify({ version: 1, plans });
    location.hash = '#plans=sample';
  }, samplePlan);
  await page.getByRole('button', { name: 'Give to the class' }).click();
  host.answers.set('browser-check.js', { body: '<html>Please log in</html>' });
  await page.getByRole('button', { name: 'Download for Moodle' }).click();
  await expect(page.getByText('a changed or incomplete browser-check.js')).toBeVisible();
  host.answers.clear();
  const { 'imsmanifest.xml': manifest, ...files } = await servePackage(page, host, 'Try again');
  await expect(page.getByText('“Maximum grade” to 66')).toBeVisible();
  const parsed = await page.evaluate((xml) => {
    const root = new DOMParser().parseFromString(xml, 'text/xml');
    const listed = [...root.querySelectorAll('file')].map((file) => file.getAttribute('href'));
    return { title: root.querySelector('title').textContent, listed: listed.map(decodeURI) };
  }, strFromU8(manifest));
  expect(parsed.title).toBe(samplePlan.title);
  expect(parsed.listed.toSorted()).toEqual(Object.keys(files).toSorted());

  const errors = await startPlatform(page);
  const assignment = await launchItem(page, 'launch-task-t-web.html', 'ada');
  await expect(assignment.locator('.reader')).toContainText('has 3 ready Pods');
  await assignment.locator('.xterm').click();
  await page.keyboard.type('kubectl create deployment web --image=nginx:1.30\n');
  await expect.poll(() => scoreOf(page)).toBe('6');
  expect((await leave(page)).core).toMatchObject({
    lesson_status: 'incomplete',
    score: { raw: '6', max: '20' },
  });

  const exam = await launchItem(page, 'launch-task-t-exam.html', 'ada');
  await exam.getByRole('button', { name: 'Start the exam' }).click();
  await exam.getByRole('button', { name: 'Hand in' }).click();
  await exam.getByRole('dialog').getByRole('button', { name: 'Hand in' }).click();
  await expect.poll(() => scoreOf(page)).toBe('0');
  await leave(page);

  // The task had 4 points when this learner solved it.
  const solved = { core: { score: { raw: '4' } }, suspend_data: '1;%100;0;' };
  const incident = await launchItem(page, 'launch-task-t-incident.html', 'ada', solved);
  await expect(incident.getByRole('button', { name: 'Give up' })).toBeVisible();
  expect((await leave(page)).core.score.raw).toBe('10');

  const overview = await launchItem(page, 'launch-plan.html', 'ada');
  await expect(overview.locator('.hero')).toContainText('6 of 66 points');
  await overview.getByRole('button', { name: 'Hand in' }).click();
  await overview.getByLabel('Your name').fill('Ada');
  const download = page.waitForEvent('download');
  await overview.getByRole('button', { name: 'Save the file' }).click();
  expect(JSON.parse(String(await bytesOf(download))).work).toMatchObject([
    { lesson: { id: 'run-a-web-server' } },
    { exam: 'kcna', seed: 7 },
  ]);
  expect((await leave(page)).core).toMatchObject({
    lesson_status: 'completed',
    score: { raw: '' },
  });
  const other = await launchItem(page, 'launch-plan.html', 'bo');
  await expect(other.locator('.hero')).toContainText('0 of 66 points');
  expect(errors).toEqual([]);
});

test("an assignment's package reports its percentage @release", async ({ page, host }) => {
  await openHeld(page);
  await run(page, 'kubectl create configmap page --from-literal=colour=red');
  await page.getByRole('button', { name: 'Session' }).click();
  await page.getByRole('button', { name: 'Make an assignment…' }).click();
  await page.getByLabel('Title').fill('Red');
  await page.getByLabel('Task', { exact: true }).fill('Make the page red.');
  await page.getByRole('button', { name: 'Check' }).click();
  const files = await servePackage(page, host, 'Download for Moodle');
  expect(strFromU8(files['lessons.json'])).not.toContain('--from-literal');

  const errors = await startPlatform(page);
  const item = Object.keys(files).find((path) => path.startsWith('launch-'));
  const assignment = await launchItem(page, item, 'ada');
  await expect(assignment.locator('.reader')).toContainText('Make the page red.');
  await assignment.locator('.xterm').click();
  await page.keyboard.type('kubectl create cm page --from-literal colour=red\n');
  await expect.poll(() => scoreOf(page)).toBe('100');
  expect((await leave(page)).core.lesson_status).toBe('completed');
  expect(errors).toEqual([]);
});
