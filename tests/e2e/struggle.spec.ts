/** The help that a learner used, and the teacher's table of where a class struggled. */
import { readFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { handIn, solve } from '../lessons/class-results.ts';
import { atStep, chooseHelp, chooseInMenu, finishStep, inPanel } from './lesson-panel.ts';
import { collectErrors, openLesson, reloadHeld, run } from './page.ts';

async function downloadBy(page: Page, name: string): Promise<string> {
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name }).click();
  return readFileSync(await (await download).path(), 'utf8');
}

test('help stays in the result after Show me, a restart and a reload @release', async ({
  page,
}) => {
  const errors = collectErrors(page);
  await openLesson(page, 'what-is-kubernetes');
  await atStep(page, 0);
  await chooseHelp(page, 'Hint');
  await chooseHelp(page, 'Show me');
  await expect(inPanel(page, 'ol code').first()).toBeVisible();
  await page.getByRole('button', { name: /Stop and let me try|Your turn/ }).click();
  await chooseHelp(page, 'Restart this step');
  await expect(page.locator('.notice')).toContainText('restarted');
  await reloadHeld(page);
  await atStep(page, 0);
  await chooseHelp(page, 'Hint');
  await run(page, 'kubectl get nodes');
  await finishStep(page);
  await atStep(page, 1);

  await chooseInMenu(page, 'Hand in');
  await expect(page.getByRole('dialog')).toContainText('lists the help that you asked for');
  await page.getByLabel('Your name').fill('Ada');
  const { result } = JSON.parse(await downloadBy(page, 'Save as a file'));
  expect(result.reached).toHaveLength(1);
  expect(Object.values(result.help)).toEqual([{ hint: 1, show: 1 }, {}]);
  await page.keyboard.press('Escape');

  await page.evaluate(() => (location.hash = 'lessons'));
  const buffer = Buffer.from(await downloadBy(page, 'Export progress'));
  const stored = () => page.evaluate(() => localStorage['kubarium.help']);
  await page.getByRole('button', { name: 'Reset all progress' }).click();
  await expect.poll(stored).not.toContain('show');
  await page
    .getByLabel('Import progress')
    .setInputFiles({ name: 'progress.json', mimeType: 'application/json', buffer });
  await expect.poll(stored).toContain('"hint":1,"show":1');
  expect(errors).toEqual([]);
});

test('the hardest step comes first, and a mistake is replayed at its moment', async ({ page }) => {
  const errors = collectErrors(page);
  const wrong = { guess: 'a-server' };
  const results = [
    handIn('your-first-pod', 'Ada', [[wrong, 'kubectl get pod typo', solve], []]),
    handIn('your-first-pod', 'Bo', [[wrong, solve], [solve]], {
      'ask-for-one': {},
      'kill-the-program': { show: 1 },
    }),
  ].map((each) => JSON.stringify(each));
  results.push(readFileSync('tests/sessions/681b9d90/formats/incident.result.json', 'utf8'));
  await page.goto('./?lang=en#marks');
  const chooser = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: 'Choose files…' }).click();
  await (
    await chooser
  ).setFiles(
    results.map((text, i) => ({ name: `${i}.json`, mimeType: '', buffer: Buffer.from(text) })),
  );
  await page.getByRole('tab', { name: 'Where the class struggled' }).click();
  const hardest = page.locator('.struggle ol button');
  await expect(hardest.first()).toContainText(/2 of 2 did not solve it or needed help.*Step 2/s);
  await expect(page.locator('.problems')).toContainText('Watched Show me');

  await hardest.filter({ hasText: '1 of 2 made a mistake' }).click();
  const problems = page.locator('.problems li');
  await expect(problems.filter({ hasText: 'Wrong prediction' })).toContainText('2 learners');
  await page.getByRole('button', { name: 'Replay Ada: kubectl get: object not found' }).click();
  const screen = page.frameLocator('.review iframe').locator('.xterm-rows');
  await expect(screen).toContainText('pods "typo" not found');
  await expect(screen).not.toContainText('kubectl run');
  await page.keyboard.press('Escape');

  await hardest.filter({ hasText: '1 of 1 made a mistake' }).click();
  await expect(problems.filter({ hasText: 'Review' })).toContainText('does not last');
  const csv = await downloadBy(page, 'Export without names');
  expect(csv).toContain('"kubectl get: object not found"');
  expect(csv).not.toMatch(/Ada|typo|0\.json/);
  expect(errors).toEqual([]);
});
