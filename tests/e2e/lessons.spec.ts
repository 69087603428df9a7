/**
 * Lessons to their end, by what a learner clicks: one with all kinds of actions, one that is solved by its
 * hints. `lesson check` clicks what the others offer, without a page.
 */
import { readFileSync } from 'node:fs';
import { expect, type Locator, type Page, test } from '@playwright/test';
import { complaints, consoleText, run, startCommand, setSpeed } from './page.ts';

const lessons = ['your-first-pod', 'pull-the-plug'];

/** A guess, what the task offers to do, and where it offers nothing, what a hint does. */
async function solve(page: Page): Promise<void> {
  const guess = page.locator('.option:enabled').first();
  const offered = page.locator('.body > :is(.command, .fault)');
  const hinted = page.locator('.hints :is(.command, .fault)');
  await expect(page.locator('.body h3').first()).toBeVisible();
  if (await guess.isVisible()) await guess.click();
  const actions = (await offered.count()) > 0 ? offered : hinted;
  while (!(await actions.first().isVisible())) {
    await page.locator('.foot').getByRole('button', { name: /hint/i }).click();
  }
  const count = await actions.count();
  for (let at = 0; at < count; at += 1) await click(page, actions.nth(at));
  await expect(page.locator('.outcome')).toBeVisible();
}

async function click(page: Page, action: Locator): Promise<void> {
  await expect(action).toBeEnabled();
  const typed = await action.locator('code').innerText();
  const isCommand = await action.evaluate((element) => element.classList.contains('command'));
  await action.click();
  if (!isCommand) return;
  await expect.poll(() => consoleText(page)).toContain(typed.slice(0, 40));
  // What runs in the background prints behind the prompt.
  if (!typed.endsWith('&')) await expect.poll(() => consoleText(page)).toMatch(/\$\s*$/);
}

async function save(page: Page): Promise<string> {
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save as a file' }).click();
  return readFileSync(await (await download).path(), 'utf8');
}

async function choose(page: Page, within: Locator, text: string): Promise<void> {
  const chooser = page.waitForEvent('filechooser');
  await within.getByRole('button', { name: /(Open|Import) a file/ }).click();
  const file = { name: 'saved.json', mimeType: 'application/json', buffer: Buffer.from(text) };
  await (await chooser).setFiles(file);
}

/** What stays of a finished lesson: progress as a file, and a certificate that is judged by its replay. */
async function takeAlong(page: Page): Promise<void> {
  const reader = page.getByRole('region', { name: 'Lesson' });
  await page.getByLabel('Your name').fill('Mei <b>');
  const certificate = JSON.parse(await save(page));

  await page.getByRole('link', { name: 'Lessons', exact: true }).click();
  await page.getByRole('button', { name: /^Your own cluster/ }).click();
  await expect(reader.getByRole('button', { name: 'Lessons', exact: true })).toBeVisible();

  for (const [inputs, said] of [
    [certificate.inputs, 'the certificate of Mei <b> holds: 4 of 4 steps'],
    [certificate.inputs.slice(0, -1), 'claims more than its replay reaches: 3 of 4'],
  ]) {
    await page.getByRole('button', { name: 'Session', exact: true }).click();
    await choose(page, page.getByRole('banner'), JSON.stringify({ ...certificate, inputs }));
    await expect(page.locator('.notice')).toContainText(said);
  }
}

for (const lesson of lessons) {
  test(lesson, async ({ page }) => {
    const heard = complaints(page);
    await page.goto(`./?lang=en#lesson=${lesson}`);
    const steps = page.locator('.reader .head li');
    // It may have to set things up.
    await expect(steps.first()).toHaveAttribute('aria-current', 'step');
    await setSpeed(page, '60');
    const count = await steps.count();
    for (let step = 0; step < count; step += 1) {
      await expect(steps.nth(step)).toHaveAttribute('aria-current', 'step');
      await solve(page);
      await page.getByRole('button', { name: /^(Next|Finish)$/ }).click();
    }
    await expect(page.getByText('Lesson finished')).toBeVisible();
    if (lesson === lessons[0]) await takeAlong(page);
    expect(heard).toEqual([]);
  });
}

test('a step refuses what it denies; a lesson leads to the one that it builds on', async ({
  page,
}) => {
  await page.goto('./?lang=en#lesson=one-too-many');
  await expect(page.getByText('This builds on')).toContainText('A Pod drifts away');
  await setSpeed(page, '60');
  for (const next of [1, 2]) {
    await solve(page);
    await page.getByRole('button', { name: 'Next', exact: true }).click();
    await expect(page.locator('.reader .head li').nth(next)).toHaveAttribute(
      'aria-current',
      'step',
    );
  }
  await startCommand(page, 'kubectl set image pods --all nginx=nginx:1.28');
  await expect(page.locator('.notice')).toContainText('without “kubectl set image pod”');
  await run(
    page,
    'echo old: $(kubectl get pods -o jsonpath={..spec..image} | grep -o 1.27 | wc -l)',
  );
  await expect.poll(() => consoleText(page)).toContain('old: 3');
  await expect(page.locator('.notice')).toBeHidden();
});
