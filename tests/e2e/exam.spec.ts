/** Taking a mock exam, from its start page to its score. */
import { AxeBuilder } from '@axe-core/playwright';
import { expect, test } from '@playwright/test';
import { collectErrors, consoleText, run, startCommand, waitUntilStored } from './page.ts';

test('an exam keeps its clock and each task’s work over a reload, and is scored', async ({
  page,
}) => {
  const errors = collectErrors(page);
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
  const expectConsole = async (text: string): Promise<void> => {
    await expect.poll(() => consoleText(page)).toContain(text);
  };
  await page.goto('./?lang=en#exam=ckad-1&seed=7');
  await button('Start the exam').click();

  // The first task: an answer that is typed in vim, and not saved yet.
  await expectConsole('$');
  await expect(page.locator('.timeline, .stage')).toHaveCount(0);
  await button('ssh control-plane').click();
  await startCommand(page, await page.evaluate(() => navigator.clipboard.readText()));
  await expectConsole('root@control-plane');
  const app = await page.locator('.body p:not(.host) code').first().innerText();
  await page.keyboard.insertText('vim /opt/ans');
  await page.keyboard.press('Tab');
  await expectConsole('/opt/answers/');
  await startCommand(page, 'response.txt');
  await expect(page.locator('.monaco-editor.focused')).toBeVisible();
  await page.keyboard.press('Alt+m');
  await expect(page.locator('.console-pane')).toBeHidden();
  await page.keyboard.insertText(`${app} is served by ${app}-5d8f7c9b6-x2k4q`);
  await waitUntilStored(page, `served by ${app}-5d8f7c9b6-x2k4q`);
  await button('Flag').click();

  // The second task has a console of its own. A step back and undo do nothing.
  await button('Next').click();
  await expect(page.getByRole('heading', { name: 'Protect a database password' })).toBeVisible();
  await expectConsole('$');
  await run(page, 'echo second task');
  await run(page, 'Kubectl get pods');
  await expectConsole('\nsecond task');
  expect(await consoleText(page)).not.toContain('ssh control-plane');
  await button('All tasks').focus();
  await page.keyboard.press('ControlOrMeta+z');
  await page.keyboard.press('Shift+F8');
  const { violations } = await new AxeBuilder({ page }).setLegacyMode().analyze();
  expect(violations.map(({ id }) => id)).toEqual([]);

  await expect(page.locator('.command-note, .diagnose, .diagnosis')).toHaveCount(0);

  // The page comes back 110 minutes later.
  await page.addInitScript(() => {
    const { now } = Date;
    Date.now = () => now() + 110 * 60_000;
  });
  await page.reload();
  await expect(page.getByRole('timer')).toHaveText(/^\d:\d\d$/);
  await expect(page.locator('.warning')).toContainText('Less than');
  await expectConsole('\nsecond task');
  await button(/^Task 1 .* opened · flagged$/).click();
  await expect(page.locator('.monaco-editor.focused')).toContainText('is served by');
  await button('Save and close').click();
  await expect(page.locator('.monaco-editor').first()).toBeHidden();

  await button('Hand in').click();
  const dialog = page.getByRole('dialog');
  await expect(dialog).toContainText('Flagged: 1');
  await expect(dialog).toContainText('Not opened: 3, 4,');
  await dialog.getByRole('textbox').fill('Ada');
  await dialog.getByRole('button', { name: 'Hand in' }).click();
  await expect(page.locator('.exam-review')).toContainText('Ada');
  await expect(page.locator('.exam-review')).toContainText(/\b2%/);

  // A missed goal leads to the cluster that was handed in, where a solution can be played.
  await page.locator('.exam-review summary').first().click();
  await button('See the cluster as handed in').first().click();
  await expectConsole('vim /opt/answers/response.txt');
  await button('Solution').click();
  await expectConsole('exposed');
  await button('Review').click();
  await expect(page.locator('.exam-review')).toContainText(/\b2%/);

  await page.getByRole('link', { name: 'Mock exams', exact: true }).click();
  await expect(page.getByRole('link', { name: /CKAD mock exam 1/ })).toContainText(
    'Best score: 2%',
  );
  expect(errors).toEqual([]);
});

test('without the Clipboard API, a click copies a name, and dragging selects it', async ({
  page,
}) => {
  await page.goto('./?lang=en#exam=ckad-1&seed=7');
  // Plain HTTP has no `navigator.clipboard`. The test keeps it to read what was copied.
  const clipboard = await page.evaluateHandle(() => navigator.clipboard);
  await page.evaluate(() => Reflect.deleteProperty(Navigator.prototype, 'clipboard'));
  const copied = () => clipboard.evaluate((kept) => kept.readText());
  await page.getByRole('button', { name: 'Start the exam' }).click();
  await expect.poll(() => consoleText(page)).toContain('$');
  const path = page.getByRole('button', { name: '/opt/answers/' }).first();
  await path.click();
  await expect.poll(copied).toBe(await path.innerText());
  const host = page.getByRole('button', { name: 'ssh control-plane' });
  await host.press('Enter');
  await expect.poll(copied).toBe('ssh control-plane');
  await expect(host).toBeFocused();

  const width = await path.evaluate((name) => name.clientWidth);
  await path.dragTo(path, {
    sourcePosition: { x: 2, y: 10 },
    targetPosition: { x: width - 2, y: 10 },
    steps: 5,
  });
  expect(await page.evaluate(() => String(getSelection()))).toBe(await path.innerText());
  await expect(path).toHaveAttribute('tabindex', '0');
});
