/** Taking a mock exam, from its start page to its score. */
import { readFileSync } from 'node:fs';
import { AxeBuilder } from '@axe-core/playwright';
import { expect, test } from '@playwright/test';
import {
  collectErrors,
  consoleField,
  consoleText,
  run,
  startCommand,
  waitUntilStored,
} from './page.ts';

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
  await expectConsole('candidate@control-plane');
  const app = await page.locator('.body p:not(.host) code').first().innerText();
  await page.keyboard.insertText('vim /opt/ans');
  await page.keyboard.press('Tab');
  await expectConsole('/opt/answers/');
  await startCommand(page, 'response.txt');
  await expect(page.locator('.monaco-editor.focused')).toBeVisible();
  await page.keyboard.press('Alt+m');
  await expect(page.locator('.console-pane')).toBeHidden();
  await page.keyboard.press('i');
  await page.keyboard.insertText(`${app} is served by ${app}-5d8f7c9b6-x2k4q`);
  await waitUntilStored(page, `served by ${app}-5d8f7c9b6-x2k4q`);
  await page.keyboard.press('Alt+Shift+F');

  // The second task has a console of its own. A step back and undo do nothing.
  await button('Next').click();
  await expect(page.getByRole('heading', { name: 'Protect a database password' })).toBeVisible();
  await expectConsole('$');
  await expect(consoleField(page)).toBeFocused();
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
  await page.keyboard.type(':wq\n');
  await expect(page.locator('.monaco-editor').first()).toBeHidden();

  await button('Hand in').click();
  const dialog = page.getByRole('dialog');
  await expect(dialog).toContainText('Flagged: 1');
  await expect(dialog).toContainText('Not opened: 3, 4,');
  await dialog.getByRole('textbox').fill('Ada');
  await dialog.getByRole('button', { name: 'Hand in' }).click();
  await expect(page.locator('.exam-review')).toContainText('Ada');
  await expect(page.locator('.exam-review')).toContainText(/\b2%/);

  // The time with the page closed counts for no task, and unopened tasks make no topic weak.
  const times = page.locator('.exam-review .time');
  await expect(times.nth(1)).toHaveText(/^\s*Took [0-4]:\d\d\s+·\s+\d+ min planned/);
  await expect(times.nth(2)).toContainText('Not reached');
  const advice = page.getByRole('region', { name: 'What to do next' });
  await expect(advice.getByRole('listitem').first()).toContainText(
    /Secrets\s+· 0\/\d+ points in 1 task/,
  );
  await expect(advice).toContainText('You did not reach 15 tasks.');
  await expect(advice.getByRole('link', { name: 'Open the daily review' })).toBeInViewport();
  await expect(page.getByRole('row', { name: /^Secrets/ })).toContainText('Weak');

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
  await page.goto('./?lang=en#review');
  await expect(page.locator('.daily .card')).toContainText(
    'weak topic in your exam results: Secrets',
  );
  expect(errors).toEqual([]);
});

test('practice mode relaxes a condition, needs no mouse, and its review names the habit @release', async ({
  page,
}) => {
  const { keyboard } = page;
  await page.setViewportSize({ width: 1024, height: 420 });
  await page.goto('./?lang=en#exam=ckad-1&seed=7');
  await page.getByRole('radio', { name: 'Exam mode' }).press('ArrowDown');
  for (const key of ['Tab', 'Tab', 'Space', 'Tab', 'Tab', 'Enter']) await keyboard.press(key);
  await expect(consoleField(page)).toBeFocused();
  await keyboard.type('k create ns mine\n');
  await expect.poll(() => consoleText(page)).toContain('namespace/mine created');

  const scrolled = () => page.locator('.body .scroller').evaluate((text) => text.scrollTop);
  await keyboard.press('Alt+Shift+J');
  await expect.poll(scrolled).toBeGreaterThan(0);
  await keyboard.press('Alt+Shift+K');
  await expect.poll(scrolled).toBe(0);
  await keyboard.press('Alt+Shift+N');
  await expect(page.locator('.position')).toContainText('Task 2 of');
  await keyboard.press('Alt+Shift+P');
  await expect(page.locator('.position')).toContainText('Task 1 of');
  await keyboard.press('Alt+Shift+H');
  await keyboard.type('Ada\n');

  const review = page.locator('.exam-review');
  await expect(review).toContainText('Relaxed exam conditions: kubectl on the base host.');
  await expect(review).toContainText('Changing the cluster from the base host · Task 1');
  await review.locator('summary').first().press('Enter');
  await expect(review.locator('.habit')).toContainText('learner@laptop$ k create ns mine');
});

test('an attempt from before the exam conditions continues without them', async ({ page }) => {
  const { exam, seed, paper, sessions } = JSON.parse(
    readFileSync('tests/fixtures/exam-without-conditions.json', 'utf8'),
  );
  const attempt = {
    ...{ version: 1, exam, seed, paper, isPractice: true, startedAt: 1, current: 1 },
    clock: { usedMs: 0, seenAt: 1, isPaused: false },
    ...{ flagged: [], opened: Object.keys(sessions), answers: {}, owner: '', isOpen: false },
  };
  const progress = {
    format: 'kubarium-progress',
    version: 1,
    lessons: {},
    runningExams: [{ attempt, sessions }],
  };
  await page.goto('./?lang=en#lessons');
  await page.getByLabel('Import progress').setInputFiles({
    name: 'a.json',
    mimeType: 'application/json',
    buffer: Buffer.from(JSON.stringify(progress)),
  });
  await expect(page.locator('.notice')).toContainText('was added to yours.');
  await page.goto('./?lang=en#attempt=cka-1');
  await expect.poll(() => consoleText(page)).toContain('root@control-plane');

  await page.getByRole('button', { name: 'Reset this task' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Reset this task' }).click();
  await expect.poll(() => consoleText(page)).toMatch(/^\s*learner@laptop:~\$\s*$/);
  await startCommand(page, 'k get nodes && ssh worker-1');
  await expect.poll(() => consoleText(page)).toContain('root@worker-1');
});

test('without the Clipboard API, a click copies a name, and dragging selects it @release', async ({
  page,
}) => {
  await page.goto('./?lang=en#exam=ckad-1&seed=7');
  // Plain HTTP has no `navigator.clipboard`. The test keeps it to read what was copied.
  const clipboard = await page.evaluateHandle(() => navigator.clipboard);
  await page.evaluate(() => Reflect.deleteProperty(Navigator.prototype, 'clipboard'));
  const copied = () => clipboard.evaluate((kept) => kept.readText());
  await page.getByRole('button', { name: 'Start the exam' }).click();
  await expect(page.locator('.exam-room .xterm-rows')).toContainText('$');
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

test('text that is selected while the cluster opens stays selected @release', async ({ page }) => {
  await page.goto('./?lang=en#exam=ckad-1&seed=7');
  await page.evaluate(() => {
    new MutationObserver((_, observer) => {
      const title = document.querySelector('#task-title');
      if (!title) return;
      getSelection()?.selectAllChildren(title);
      observer.disconnect();
    }).observe(document.body, { childList: true, subtree: true });
  });
  await page.getByRole('button', { name: 'Start the exam' }).click();
  await expect(page.locator('.exam-room .xterm-rows')).toContainText('$');
  const title = await page.locator('#task-title').innerText();
  expect(await page.evaluate(() => String(getSelection()))).toBe(title);
});

test('a task is scored when it is left, and again after a change @release', async ({ page }) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true }).last();
  await page.goto('./?lang=en#exam=ckad-1&seed=7');
  const judged = await page.evaluateHandle(() => {
    const tasks: string[] = [];
    globalThis.Worker = class extends Worker {
      override postMessage(call, transfer) {
        if (call.path?.[0] === 'judge') tasks.push(call.argumentList[1]?.value.id ?? '');
        super.postMessage(call, transfer);
      }
    };
    return tasks;
  });
  const replaysOfFirst = () => judged.evaluate((ids) => ids.filter((id) => id === ids[0]).length);
  await button('Start the exam').click();
  await expect(consoleField(page)).toBeFocused();
  const app = await page.locator('.body p:not(.host) code').first().innerText();
  await startCommand(page, 'ssh control-plane');
  await expect.poll(() => consoleText(page)).toContain('candidate@control-plane');
  await button('Next').click();
  await expect.poll(replaysOfFirst).toBe(1);

  await button('Previous').click();
  await expect.poll(() => consoleText(page)).toContain('candidate@control-plane');
  const answer = `${app} is served by ${app}-5d8f7c9b6-x2k4q`;
  await startCommand(page, `echo ${answer} | tee /opt/answers/response.txt`);
  await expect.poll(() => consoleText(page)).toContain(`\n${answer}`);
  await button('Next').click();
  await expect.poll(replaysOfFirst).toBe(2);

  await button('Hand in').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Hand in' }).click();
  await expect(page.locator('.exam-review .result b')).toHaveText('2%');
  expect(await replaysOfFirst()).toBe(2);
});
