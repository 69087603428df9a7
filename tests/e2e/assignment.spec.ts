/** A teacher makes an assignment on the page, and a learner opens its link. */
import { readFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { atStep, finishStep, inPanel, pressNext } from './lesson-panel.ts';
import { advanceUntil, collectErrors, holdClock, openHeld, reloadHeld, run } from './page.ts';

test('a practice assignment is made from a session, checked, and opened by its link @release', async ({
  page,
}) => {
  const errors = collectErrors(page);
  await openHeld(page);
  await run(page, 'kubectl create configmap page --from-literal=colour=red');
  await run(page, `kubectl patch configmap page -p '{"data":{"colour":"blue"}}'`);
  const dialog = page.locator('dialog.assignment');
  await page.getByRole('button', { name: 'Session' }).click();
  await page.getByRole('button', { name: 'Make an assignment…' }).click();
  await expect(dialog.getByLabel('Sentence of goal 1')).toHaveValue(
    /`colour` with the value `blue`/,
  );
  await dialog.getByLabel('Title').fill('Blue <b> #1');
  await dialog.getByRole('radio', { name: /^Practice/ }).check();
  await dialog.getByLabel('Task').fill('把 {colour} 改为 `blue`');
  await dialog.getByRole('button', { name: 'Check' }).click();
  await expect(dialog.getByRole('status')).toContainText('It works');
  await dialog.getByRole('button', { name: 'Copy a link' }).click();
  await expect(dialog.getByRole('status')).toContainText('The link is copied');

  const link = await page.evaluate(() => {
    indexedDB.deleteDatabase('kubarium-packs');
    return navigator.clipboard.readText();
  });
  await page.goto('about:blank');
  await page.goto(link);
  await expect(page).toHaveURL(/#lesson=assignment-\w+$/);
  await page.reload();
  await holdClock(page);
  await atStep(page, 0);
  await expect(page).toHaveTitle(/^Blue <b> #1/);
  await expect(page.locator('.reader').getByText('把 {colour} 改为 blue')).toBeVisible();
  await run(page, 'kubectl get cm page -o yaml | sed s/red/blue/ | kubectl replace -f -');
  await finishStep(page);
  await expect(inPanel(page, '.banner')).toBeVisible();
  expect(await page.evaluate(() => localStorage['kubarium-assignment'])).toContain('Blue <b> #1');
  expect(errors).toEqual([]);
});

async function openForm(page: Page) {
  await page.getByRole('button', { name: 'Session' }).click();
  await page.getByRole('button', { name: 'Make an assignment…' }).click();
  return page.locator('dialog.assignment');
}

test('a graded assignment gives partial points, and can be edited later', async ({ page }) => {
  const errors = collectErrors(page);
  await openHeld(page);
  await run(
    page,
    'kubectl create configmap page --from-literal=colour=red --from-literal=size=big',
  );
  await run(page, 'kubectl get configmap page -o name > names.txt');
  const dialog = await openForm(page);
  await dialog.getByRole('radio', { name: /create configmap/ }).check();
  await dialog.getByRole('button', { name: 'Begin a new step here' }).click();
  const [first, second] = [1, 2].map((n) => dialog.getByRole('region', { name: `Step ${n}` }));
  await expect(second.getByLabel('Sentence of goal 1')).toHaveValue(/`names.txt`/);
  await dialog.getByLabel('Title').fill('Colours');
  await first.getByLabel('Task').fill('Create `page`.');
  await first.getByLabel('Points of goal 1').fill('3');
  await second.getByLabel('Task').fill('Write its name to `names.txt`.');
  await dialog.getByRole('button', { name: 'Add a choice question' }).click();
  await dialog.getByRole('textbox', { name: 'Question 1' }).fill('Where is it stored?');
  await dialog.getByRole('textbox', { name: 'Option 1' }).fill('In etcd');
  await dialog.getByRole('textbox', { name: 'Option 2' }).fill('In the image');
  await expect(dialog.getByRole('status').last()).toContainText('needs a right answer');
  await dialog.getByLabel('Option 1 is right').check();
  await expect(dialog).toContainText('6 points in total');
  await dialog.getByRole('button', { name: 'Check' }).click();
  await expect(dialog).toContainText('It works');
  await dialog.getByRole('button', { name: 'Try it as a learner' }).click();

  await expect(page).toHaveURL(/#lesson=assignment-\w+$/);
  const id = page.url().split('=').at(-1);
  await reloadHeld(page);
  await atStep(page, 0);
  const grade = inPanel(page, '.grade');
  await expect(grade).toContainText('0 of 6 points');
  await page.getByRole('button', { name: /stuck/ }).click();
  await expect(page.getByRole('button', { name: 'Find the cause' })).toBeVisible();
  await expect(page.getByRole('button', { name: /Show me|working cluster/ })).toHaveCount(0);
  await page.keyboard.press('Escape');
  await run(page, 'kubectl create configmap page --from-literal=colour=red');
  await expect(grade).toContainText('3 of 6 points');
  const skip = async (index: number): Promise<void> => {
    await inPanel(page, '.foot').getByRole('button', { name: 'Skip this step' }).click();
    await page
      .getByRole('alertdialog')
      .or(page.getByRole('dialog'))
      .getByRole('button', { name: 'Skip this step' })
      .click();
    await advanceUntil(page, inPanel(page, `.head li:nth-child(${index + 2})[aria-current]`));
  };
  await skip(0);
  await skip(1);
  await page.getByRole('button', { name: 'In the image' }).click();
  await inPanel(page, '.ask > .strong').click();
  await expect(page.getByRole('button', { name: 'In etcd' })).toBeDisabled();
  await pressNext(page);
  await expect(inPanel(page, '.result')).toHaveText('You have earned 3 of 6 points');

  // A new attempt has the first answer, and the best result is handed in although it solves no step.
  await inPanel(page, '.others button').last().click();
  await expect(grade).toContainText('0 of 6 points');
  await atStep(page, 0);
  await expect(inPanel(page, '.session-banner')).toContainText('Your best result: 3 of 6');
  await skip(0);
  await skip(1);
  await expect(inPanel(page, '.ask .verdict')).toContainText('not the right answer');
  await page.getByRole('button', { name: 'Hand in' }).click();
  await expect(page.getByRole('dialog')).toContainText('3 of 6 points');
  await page.getByLabel('Your name').fill('Ada');
  const downloading = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save as a file' }).click();
  const { result } = JSON.parse(readFileSync(await (await downloading).path(), 'utf8'));
  expect(result).toMatchObject({ reached: [], grade: { points: 3, maxPoints: 6 } });
  await page.keyboard.press('Escape');

  await openForm(page);
  await dialog.getByRole('button', { name: 'New assignment' }).click();
  await expect(dialog.getByLabel('Title')).toHaveValue('');
  await dialog.getByText('Your assignments (1)').click();
  await dialog.getByRole('button', { name: 'Edit: Colours' }).click();
  await second.getByLabel('Points of goal 1').fill('5');
  await dialog.getByLabel('Title').fill('More colours');
  await dialog.getByRole('button', { name: 'Check' }).click();
  await expect(dialog).toContainText('It works');
  const kept = await page.evaluate(() => JSON.parse(localStorage['kubarium-assignments']));
  expect(kept.assignments).toMatchObject([
    { title: 'More colours', maxPoints: 10, earlierIds: [id] },
  ]);
  expect(kept.assignments[0].pack).not.toContain('kubectl');
  expect(errors).toEqual([]);
});
