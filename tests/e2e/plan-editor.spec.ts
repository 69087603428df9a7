/** A teacher adapts a course plan, gives it out, and changes it during the term. */
import { readFileSync } from 'node:fs';
import { AxeBuilder } from '@axe-core/playwright';
import { expect, type Locator, type Page, test } from '@playwright/test';
import { collectErrors, importFile, openHeld, run } from './page.ts';

const button = (within: Page | Locator, name: string | RegExp): Locator =>
  within.getByRole('button', { name, exact: true });
const week = (page: Page, number: number): Locator =>
  page.getByRole('region', { name: `Week ${number}`, exact: true });
const title = (page: Page): Locator => page.getByRole('textbox', { name: 'Title', exact: true });
const state = (page: Page): Locator => page.locator('#plan-state');

async function copyLink(page: Page): Promise<string> {
  await button(page, 'Give to the class').click();
  await button(page, 'Copy the link').click();
  await expect(page.getByRole('dialog')).toContainText('The link is copied');
  await expect(page.getByRole('dialog')).toContainText('Only this computer can open a link');
  await page.keyboard.press('Escape');
  return await page.evaluate(() => navigator.clipboard.readText());
}

async function downloaded(page: Page, control: Locator): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download'), control.click()]);
  return readFileSync(await download.path(), 'utf8');
}

async function fileOf(page: Page, name: string): Promise<string> {
  await button(page, 'Give to the class').click();
  const text = await downloaded(page, button(page, name));
  await page.keyboard.press('Escape');
  return text;
}

async function importPlan(page: Page, text: string): Promise<void> {
  await page.goto('/#plans');
  const [chooser] = await Promise.all([
    page.waitForEvent('filechooser'),
    button(page, 'Import a file…').click(),
  ]);
  await chooser.setFiles({
    name: 'plan.json',
    mimeType: 'application/json',
    buffer: Buffer.from(text),
  });
}

test('a plan is edited in two tabs, and an old link does not take it back', async ({
  page,
  context,
  browser,
}) => {
  const errors = collectErrors(page);
  await page.goto('/#lessons');
  await page.getByRole('link', { name: 'Course plans' }).click();
  await button(page, 'New empty plan').click();
  await title(page).fill('Cloud <b>101</b>');
  await week(page, 1).getByLabel('Your notes').fill('A private note');
  await button(page, 'Add a task').click();
  await page.getByRole('combobox').last().selectOption('Lesson');
  await page.getByRole('dialog').getByRole('listitem').nth(1).getByRole('button').click();
  await page.getByRole('dialog').getByRole('listitem').nth(0).getByRole('button').click();
  await page.getByRole('combobox').last().selectOption('All types');
  await page.getByRole('searchbox').fill('incident two causes');
  await button(page, 'Add: On call: level 2').click();
  await button(page, 'Done').click();
  await expect(week(page, 1)).toContainText('which comes later in this plan');
  await button(week(page, 1).getByRole('listitem').first(), /^Move down/).click();
  await expect(week(page, 1)).not.toContainText('which comes later');
  await expect(page.locator(':focus')).toHaveAccessibleName(/^Move down/);

  const other = await context.newPage();
  await other.goto(page.url());
  await button(other, 'Add a week').click();
  await other.keyboard.type('From the other tab');
  await other.close();
  await expect(week(page, 2).getByLabel('Title of the week')).toHaveValue('From the other tab');
  await page.getByLabel('First due date').fill('2030-02-22');
  await button(page, 'Fill in all dates').click();
  await button(page, 'Remove: Week 1').click();
  await title(page).fill('Cloud <b>102</b>');
  await button(page, 'Undo').click();
  await page.reload();
  await expect(title(page)).toHaveValue('Cloud <b>102</b>');
  await expect(week(page, 1).getByLabel('Your notes')).toHaveValue('A private note');
  await expect(week(page, 2).getByLabel('Due')).toHaveValue('2030-03-01');

  await button(page, 'Preview').click();
  await expect(page.getByRole('dialog')).toContainText('Cloud <b>102</b>');
  await page.keyboard.press('Escape');
  await expect(state(page)).toContainText('Not given to the class yet');
  const first = await copyLink(page);
  await expect(state(page)).toContainText('Version 1 was given out');
  await button(page, 'Remove: On call: level 2').click();
  await title(page).fill('Second version');
  await expect(state(page)).toContainText('does not have your latest changes');
  const second = await copyLink(page);
  const learnersFile = await fileOf(page, 'Download the file');
  expect(learnersFile).not.toContain('A private note');
  const { plan } = JSON.parse(learnersFile) as { plan: { id: string } };
  expect(plan).toMatchObject({ revision: 2, retired: [{ kind: 'incident', points: 10 }] });

  const elsewhere = await browser.newContext({ baseURL: new URL(first).origin });
  const learner = await elsewhere.newPage();
  await learner.goto(second);
  await expect(learner).toHaveURL(new RegExp(`#plan=${plan.id}$`));
  await learner.goto(first);
  await expect(learner.locator('.notice')).toContainText('already have a newer version');
  await learner.reload();
  await expect(learner.getByRole('heading', { level: 1 })).toHaveText('Second version');

  const colleague = learner;
  const teachersFile = await fileOf(page, 'Download my file');
  await importPlan(colleague, teachersFile.replace('"points":10', '"points":-1'));
  await expect(colleague.locator('.notice')).toContainText('"plan.retired[0].points" must be');
  await importPlan(colleague, teachersFile);
  await button(colleague, 'Adapt a copy for my class').click();
  await expect(week(colleague, 1).getByLabel('Your notes')).toHaveValue('A private note');
  await expect(state(colleague)).toContainText('Not given to the class yet');
  expect(colleague.url()).not.toContain(plan.id);
  await importPlan(colleague, teachersFile);
  await button(colleague, 'Continue this plan').click();
  await expect(state(colleague)).toContainText('Version 2 was given out');
  await elsewhere.close();
  expect(errors).toEqual([]);
});

test('the term with an own assignment fits a link, and keeps its earlier version @release', async ({
  page,
}) => {
  const errors = collectErrors(page);
  await openHeld(page);
  await page.goto(`${page.url().replace(/#.*/, '')}#plans=term`);
  await button(page, 'Adapt this plan').click();
  await page.getByLabel('First due date').fill('2030-02-22');
  await button(page, 'Fill in all dates').click();
  const editor = page.url();
  await button(week(page, 2), 'Add a task').click();
  await button(page, 'Make a new assignment').click();
  await expect(page.locator('.notice')).toContainText('Make an assignment…');
  await run(page, 'kubectl create deployment web --image=nginx:1.30');
  await run(page, 'kubectl scale deployment web --replicas=3');
  const form = page.locator('dialog.assignment');
  await button(page, 'Session').click();
  await button(page, 'Make an assignment…').click();
  await form.getByLabel('Title').fill('Three Pods');
  await form.getByLabel('Task').fill('Run 3 Pods of the Deployment web');
  await button(form, 'Check').click();
  await button(form, 'Add to week 2 of the plan').click();
  await expect(week(page, 2)).toContainText('Three Pods');
  expect(page.url()).toContain(editor);
  expect((await copyLink(page)).length).toBeLessThan(5_000);
  expect(await fileOf(page, 'Download the file')).not.toContain('--replicas=3');

  await button(page, 'Edit the assignment').click();
  await form.getByLabel('Title').fill('Three web Pods');
  await button(form, 'Check').click();
  await expect(form.getByRole('status')).toContainText('It works');
  await page.keyboard.press('Escape');
  await expect(week(page, 2)).toContainText('Three web Pods');
  await expect(week(page, 2)).toContainText('work on 1 earlier version also counts');
  await expect(state(page)).toContainText('does not have your latest changes');
  expect(JSON.parse(await fileOf(page, 'Download the file')).lessons).toHaveLength(2);

  await page.getByRole('link', { name: 'Catalogue', exact: true }).click();
  const progress = await downloaded(page, button(page, 'Export progress'));
  await page.getByRole('link', { name: 'Course plans' }).click();
  await button(page, 'Delete').click();
  await button(page, 'Delete the plan').click();
  await expect(page.getByRole('heading', { name: 'Your plans' })).toBeHidden();
  await button(page, /^Back to/).click();
  await importFile(page, progress);
  await expect(page.locator('.notice')).toContainText('was added');
  await page.goto(editor);
  await expect(state(page)).toContainText('Version 2 was given out');
  expect(errors).toEqual([]);
});

test('a plan carries an imported lesson, and is a file if it is too long for a link', async ({
  page,
  context,
}) => {
  const errors = collectErrors(page);
  await openHeld(page);
  await importFile(page, readFileSync('tests/fixtures/pack-version-1.json', 'utf8'));
  await expect(page).toHaveURL(/#lesson=scale-web$/);
  await page.evaluate(() => (location.hash = 'plans'));
  await button(page, 'New empty plan').click();
  await button(page, 'Add a task').click();
  await button(page, 'Add: Deployment：增加一个副本').click();
  await expect(button(page, 'Added: Deployment：增加一个副本')).toBeVisible();
  await button(page, 'Done').click();
  await page.getByLabel('Points for').fill('5000');
  await week(page, 1).getByLabel('Your notes').fill('A private note');
  await expect(page.getByLabel('Points for')).toHaveValue('1000');
  await button(page, 'Give to the class').click();
  await expect(page.getByRole('alert')).toHaveText('Give the plan a title first.');
  await page.keyboard.press('Escape');
  await title(page).fill('Long');
  const { violations } = await new AxeBuilder({ page })
    .setLegacyMode()
    .include('.catalogue')
    .analyze();
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`)).toEqual([]);

  await page.emulateMedia({ media: 'print' });
  await expect(page.getByRole('row')).toHaveText(/增加一个副本.*1000 points/s);
  await expect(page.getByRole('main')).not.toContainText('A private note', { useInnerText: true });
  await page.emulateMedia({ media: 'screen' });

  await page.getByRole('link', { name: 'Catalogue', exact: true }).click();
  await button(page, 'Remove this lesson').click();
  await page.goBack();
  const [tried] = await Promise.all([
    context.waitForEvent('page'),
    page.getByRole('link', { name: /^Try in a new tab: Deployment：增加/ }).click(),
  ]);
  await expect(tried).toHaveTitle(/^Deployment：增加一个副本/);
  await tried.close();

  const unrepeated = Array.from({ length: 4000 }, (_, i) =>
    String.fromCodePoint(0x4e00 + ((i * i) % 20_011)),
  );
  await page.getByLabel('Description for learners').fill(unrepeated.join(''));
  await button(page, 'Give to the class').click();
  await expect(button(page, 'Copy the link')).toBeDisabled();
  await expect(page.getByRole('dialog')).toContainText('Give the file instead');
  const body = await downloaded(page, button(page, 'Download the file'));
  await page.evaluate(() => void indexedDB.deleteDatabase('kubarium-packs'));
  await page.route('**/term.json', (route) => route.fulfill({ body }));
  await page.goto('./?lang=en&pack=term.json');
  await expect(page).toHaveURL(/#plan=\w+$/);
  await expect(page.getByRole('link', { name: '增加一个副本' })).toBeVisible();
  expect(errors).toEqual([]);
});
