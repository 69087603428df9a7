/** "Test my application" in the page. The experiments themselves are tested in src/experiments. */
import { AxeBuilder } from '@axe-core/playwright';
import { expect, type Page, test } from '@playwright/test';
import {
  advanceUntil,
  collectErrors,
  consoleText,
  holdClock,
  openHeld,
  openLesson,
  reloadHeld,
  run,
  waitUntilStored,
} from './page.ts';

const deploy = `standin --auto; kubectl create deploy web --image=jane/web:1 --port=80; kubectl expose deploy web --port=80; kubectl rollout status deploy/web`;

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).first();
const report = (page: Page) => page.getByRole('dialog', { name: 'Test my application' });
const bar = (page: Page) => page.getByRole('region', { name: 'A copy of your cluster' });
const chart = (page: Page) => page.getByRole('region', { name: 'Visitors', exact: true });
const readClipboard = (page: Page) => page.evaluate(() => navigator.clipboard.readText());

async function expectAccessible(page: Page): Promise<void> {
  const axe = new AxeBuilder({ page }).setLegacyMode().include('dialog[open]');
  expect((await axe.analyze()).violations).toEqual([]);
}

const readSession = (page: Page) =>
  page.evaluate(async () => {
    const { inputs, until, at, branches } = await kubarium.world.director.export(true);
    return { inputs, until, at, branches };
  });

const storedStatuses = (page: Page) =>
  page.evaluate(async () => {
    const result = <T>(request: IDBRequest<T>): Promise<T> =>
      new Promise((resolve) => (request.onsuccess = () => resolve(request.result)));
    const db = await result(indexedDB.open('kubarium.reports'));
    const all = await result(db.transaction('reports').objectStore('reports').getAll());
    db.close();
    return all.flatMap(({ status }) => status ?? []);
  });

async function start(page: Page, ...kinds: readonly string[]): Promise<void> {
  await button(page, 'Test my application').click();
  await button(page, 'Start the test').waitFor();
  for (const box of await report(page).getByRole('checkbox').all()) await box.uncheck();
  await expect(button(page, 'Start the test')).toBeDisabled();
  for (const name of kinds) await report(page).getByRole('checkbox', { name }).check();
  await button(page, 'Start the test').click();
}

/** Presses Apply, and returns to the report from the notice about the result. */
async function apply(page: Page, result: string): Promise<void> {
  await button(page, 'Apply to my cluster').click();
  const notice = page.locator('.notice', { hasText: result });
  await advanceUntil(page, notice);
  await notice.getByRole('button', { name: 'Report' }).click();
}

async function undo(page: Page, times: number): Promise<void> {
  for (let done = 0; done < times; done++) await page.evaluate(() => kubarium.world.undo());
}

test('a finding leads to its moment, its proof and its remedy, also after a reload', async ({
  page,
}) => {
  const errors = collectErrors(page);
  await openHeld(page);
  await expect(button(page, 'Test my application')).toBeHidden();
  await run(page, deploy);
  await run(page, `echo '{image: jane/web, base: stand-in, replicas: several}' | standin -f -`);
  const before = await readSession(page);
  await start(page, 'Delete a Pod');
  await button(page, 'Copy as Markdown').click();
  expect(await readClipboard(page)).toMatch(/^\| Deployment `web` \|.*held.*failed/m);
  await button(page, /^held$/).click();
  await expect(report(page).getByRole('table')).toContainText('1 Pod stayed ready');
  await button(page, /^failed$/).click();
  await expectAccessible(page);
  await report(page)
    .getByRole('table')
    .getByRole('button', { name: /only one/i })
    .click();
  await expect(report(page)).toContainText(/[1-9]\d* of \d+ requests failed/);
  await expect(report(page).getByRole('figure', { name: 'Over time' })).toContainText(
    'With the remedy',
  );
  await expect(report(page).getByRole('list', { name: 'conditions' })).toBeVisible();
  await expect(report(page).getByRole('link', { name: /^Lesson/ })).toHaveAttribute(
    'target',
    '_blank',
  );
  await expectAccessible(page);
  await button(page, 'Copy the diff').click();
  expect(await readClipboard(page)).toMatch(/^\+ +replicas: 2$/m);

  await button(page, 'Show this run').click();
  await expect(bar(page)).toContainText('Without the cause');
  await waitUntilStored(page, 'leftFor');
  await reloadHeld(page);
  await button(page, 'Back to my cluster and the report').click();
  await button(page, 'Show the run that passed').click();
  await expect(report(page)).toBeHidden();
  await expect(bar(page)).toContainText('With the remedy');
  await expect(chart(page)).toContainText(/\s0 failed/);
  // The timeline's ruler opens above the bar.
  await page.getByRole('slider', { name: 'Position' }).hover();
  await button(page, 'Back to my cluster and the report').click();
  await expect(bar(page)).toBeHidden();
  await expect(chart(page)).toBeHidden();
  expect(await readSession(page)).toMatchObject({ inputs: before.inputs, branches: undefined });
  await expect(report(page)).not.toContainText('Your session has changed');

  await page.keyboard.press('Escape');
  await run(page, 'kubectl delete deploy web');
  await button(page, 'Test my application').click();
  await expect(report(page)).toContainText('Your session has changed');
  await apply(page, 'one of its commands failed');
  await expect(report(page).getByRole('alert')).toContainText(/Not applied.*\(NotFound\)/s);
  await expect(button(page, 'Apply to my cluster')).toBeEnabled();
  await undo(page, 2);
  await apply(page, 'The remedy is applied');
  await expect(button(page, /^Applied$/)).toBeDisabled();
  await undo(page, 1);
  await expect(button(page, /^(Apply to my cluster|Run the remaining commands)/)).toBeEnabled();
  expect(errors).toEqual([]);
});

test('a report stays with its session, and a moment goes into a share link @release', async ({
  page,
  context,
}) => {
  await openHeld(page);
  await run(page, deploy);
  await start(page, 'Delete a Pod');
  await page.keyboard.press('Escape');
  // A test that ends in the background does not replace a warning.
  await run(page, `sh -c 'while :; do sleep 1 & done'`);
  await expect(button(page, /^Test my application.*finding/)).toBeVisible();
  await button(page, 'Go back to before it started').waitFor();
  await undo(page, 1);
  await button(page, 'Test my application').click();
  await report(page).getByRole('group', { name: 'Only one replica' }).getByRole('button').click();
  await button(page, 'Answer on the image’s card').click();
  const question = page.getByRole('combobox', { name: /^Can several Pods/ });
  await expect(question).toBeFocused();
  await question.selectOption('one');
  await button(page, /^Save$/).click();
  // The notice comes while the report is open.
  await page.locator('.notice').getByRole('button', { name: 'Dismiss' }).click();
  await waitUntilStored(page, 'replicas: one');

  // A second tab's first change gives it a session of its own, with the report.
  const second = await context.newPage();
  await openHeld(second);
  await run(second, 'kubectl create cm second');
  await expect.poll(() => storedStatuses(second)).toEqual(['finished', 'finished']);
  await button(second, /^Test my application.*finding/).click();
  await expect(report(second)).toContainText('Your session has changed');
  await button(second, 'Show this moment').click();
  await expect(second.locator('.failed-request [data-cause]')).toBeVisible();
  await button(second, 'Share').click();
  await expect(second.locator('.notice')).toContainText('Link copied');
  const link = await readClipboard(second);
  await second.close();

  await page.goto(link);
  await expect(bar(page)).toContainText('Experiment: delete a Pod of web');
  await expect(chart(page)).toContainText(/[1-9]\d* failed/);
  await expect(button(page, 'Back to my cluster')).toHaveText('Back to my cluster');
  await button(page, /^Session$/).click();
  await button(page, 'Stored work').click();
  await button(page, /^Delete$/).click();
  await expect.poll(() => storedStatuses(page)).toEqual(['finished']);
  await page.getByRole('dialog').getByRole('button', { name: 'Undo' }).click();
  await expect.poll(() => storedStatuses(page)).toEqual(['finished', 'finished']);
});

test('the test goes on in the background, and ends on Cancel, a crash or another session @release', async ({
  page,
}) => {
  await openHeld(page);
  await run(page, deploy);
  // The worker's script never arrives, so the test is still running at each step.
  await page.route('**/director.worker*', () => undefined);
  await start(page, 'Drain a node');
  await button(page, 'Continue in the background').click();
  await run(page, 'kubectl get deploy');
  await button(page, 'Test my application 0%').click();
  await button(page, 'Cancel the test').click();

  await page.unrouteAll();
  await page.route('**/director.worker*', (route) => route.abort());
  await button(page, 'Start the test').click();
  await expect(report(page)).toContainText('Your cluster is not affected');

  await page.unrouteAll();
  await page.route('**/director.worker*', () => undefined);
  await button(page, 'Test again').click();
  await expect.poll(() => storedStatuses(page)).toEqual(['running']);
  await openLesson(page, 'your-first-manifest');
  await expect(report(page)).toBeHidden();
  await expect(button(page, 'Test my application')).toBeHidden();
  await button(page, 'Lessons')
    .or(page.getByRole('link', { name: 'Lessons' }))
    .first()
    .click();
  await page.getByRole('searchbox').fill('test my application');
  await page.getByRole('link', { name: /^Test my application/ }).click();
  await expect(report(page)).toContainText('The last test has no result');
  await expect(page.locator('.test-application').first()).toContainText('not finished');
});

test('a world without zones offers to continue in the cloud @release', async ({ page }) => {
  await openHeld(page);
  await run(page, `echo kept-$((6*7)) > note; ${deploy}`);
  await start(page, 'Lose a zone');
  await expect(report(page).getByRole('region', { name: 'Not tested' })).toContainText(
    'no zone could be lost',
  );
  await expect(button(page, /^not tested$/)).toBeVisible();
  await button(page, 'Continue in a cloud cluster').click();
  await page.getByRole('button', { name: 'Continue', exact: true }).click();
  await button(page, 'Start the test').waitFor();
  await holdClock(page);
  expect(await page.evaluate(() => kubarium.world.playback.world)).toMatch(/^cloud/);
  await page.keyboard.press('Escape');
  await run(page, 'cat note');
  expect(await consoleText(page)).toContain('kept-42');
});
