/** A learner works through two versions of a plan that 1.2.0 gave out. */
import { readFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { packText } from '../../src/app/session/share.ts';
import { pressNext } from './lesson-panel.ts';
import { collectErrors, holdClock, run } from './page.ts';
import { bytesOf } from './sample-plan.ts';

const read = (name: string): string =>
  readFileSync(`tests/sessions/266323ca/formats/${name}`, 'utf8');
const fragmentOf = (name: string): string => /#\S+/.exec(read(name))![0];

async function openTask(page: Page, fragment: string): Promise<void> {
  await page.goto(`./?lang=en&empty${fragment}`);
  await page.locator('.weeks').getByRole('link', { name: 'Three Pods and a page' }).click();
}

test('a reworded assignment continues, and a later command keeps the time of its mark', async ({
  page,
}) => {
  const errors = collectErrors(page);
  const reader = page.locator('.reader');
  await page.clock.setSystemTime('2027-01-06T12:00:00Z');
  await openTask(page, fragmentOf('plan-v1.link.txt'));
  await expect(reader).toContainText('0 of 8 points');
  await holdClock(page);
  await run(
    page,
    'kubectl scale deploy/web --replicas=3; kubectl expose deploy/web --port=80; sleep 20',
  );
  await expect(reader).toContainText('5 of 8 points');
  await pressNext(page);
  await expect(reader).toContainText('colour=red');

  await page.clock.setSystemTime('2027-01-20T12:00:00Z');
  await openTask(page, fragmentOf('plan-v2.link.txt'));
  await expect(reader).toContainText('British spelling');
  await expect(reader).toContainText('5 of 8 points');
  await holdClock(page);
  await run(page, 'kubectl get pods');
  await page.getByRole('link', { name: 'My plan' }).last().click();
  await expect(page.getByText('You continue where you were')).toBeVisible();
  await page.getByRole('button', { name: 'Hand in' }).click();
  await page.getByLabel('Your name').fill('Ada');
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save the file' }).click();
  const { work } = JSON.parse(String(await bytesOf(download)));
  const result = { at: expect.stringMatching(/^2027-01-06/), grade: { points: 5 } };
  expect(work).toMatchObject([{ result }, { result }]);
  expect(JSON.stringify(work[1].inputs)).toContain('kubectl get pods');
  await page.keyboard.press('Escape');

  const otherGoal = read('assignment-v1.json')
    .replaceAll('93ffb7fa0d85', '000000000000')
    .replace('colour: red', 'colour: green');
  await page.goto(`./?lang=en&empty#pack=${packText(otherGoal)}`);
  await expect(page.getByText('so it starts again')).toBeVisible();
  await expect(reader).toContainText('0 of 8 points');
  expect(errors).toEqual([]);
});
