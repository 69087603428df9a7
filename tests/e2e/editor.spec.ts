import { expect, type Page, test } from '@playwright/test';
import { apply, askForHints, editorShows, press } from './lesson-panel.ts';
import {
  complaints,
  consoleText,
  kept,
  onStage,
  openPage,
  run,
  startCommand,
  setSpeed,
  storeText,
} from './page.ts';

test('writes a manifest with help, compares it, applies it, and loses nothing', async ({
  page,
}) => {
  const heard = complaints(page);
  await openPage(page);
  await setSpeed(page, '10');
  await page.getByRole('tab', { name: 'Editor' }).click();
  await expect(page.locator('.sheets .sheet').first()).toHaveAttribute('data-ready', 'true');
  const lines = page.locator('.monaco-editor .view-lines').first();
  await expect(lines).toContainText('Deployment');

  // What the schema knows is offered; what it does not know is marked.
  await lines.click();
  await page.keyboard.press('Control+End');
  await page.keyboard.type('\n  minRead');
  await page.keyboard.press('Control+Space');
  await expect(page.locator('.suggest-widget.visible')).toContainText('minReadySeconds');
  await page.keyboard.press('Escape');
  await page.keyboard.type('x: 1');
  await expect(page.locator('.squiggly-error, .squiggly-warning').first()).toBeAttached();
  // In words, too, for who cannot point at it.
  await expect(page.getByRole('button', { name: /^Line \d+: .*minReadx/ })).toBeVisible();

  // What was typed survives a reload, though it was saved nowhere.
  await kept(page, 'minReadx: 1');
  await page.reload();
  await page.getByRole('tab', { name: 'Editor' }).click();
  await expect(lines).toContainText('Deployment');
  await lines.click();
  await page.keyboard.press('Control+End');
  await expect(lines).toContainText('minReadx');
  await expect(page.getByRole('status').filter({ hasText: 'Not saved' })).toBeVisible();

  for (let line = 0; line < 2; line += 1) {
    await page.keyboard.press('Shift+Home');
    await page.keyboard.press('Shift+Home');
    await page.keyboard.press('Backspace');
  }
  await expect(lines).not.toContainText('minReadx');
  await page.getByRole('button', { name: 'Compare' }).click();
  await expect(page.locator('.monaco-diff-editor')).toBeVisible();
  await page.getByRole('button', { name: 'Back to editing' }).click();
  await page.getByRole('button', { name: 'Apply', exact: true }).click();
  await expect.poll(() => consoleText(page)).toContain('deployment.apps/nginx-deployment created');
  await expect(onStage(page, /^Deployment nginx-deployment/)).toBeAttached();
  expect(heard).toEqual([]);
});

test('kubectl edit opens its file here, and goes on when it is saved', async ({ page }) => {
  const heard = complaints(page);
  await openPage(page);
  await setSpeed(page, '10');
  await run(page, 'kubectl create deployment web --image=nginx:1.27');
  await expect(onStage(page, /^Deployment web/)).toBeAttached();
  await startCommand(page, 'kubectl edit deployment web');
  const lines = page.locator('.monaco-editor .view-lines').first();
  await expect(lines).toContainText('Please edit the object below');
  await expect(page.getByText('is waiting for this file')).toBeVisible();
  expect((await page.locator('.sheets').boundingBox())?.height).toBeGreaterThan(25 * 20 + 16);
  // What is typed now goes into the file, as in an editor of a terminal.
  await expect(page.locator('.monaco-editor').first()).toHaveClass(/focused/);

  // Saved as it is: nothing changes.
  await page.getByRole('button', { name: 'Save and close' }).click();
  await expect.poll(() => consoleText(page)).toContain('Edit cancelled, no changes made.');

  await startCommand(page, 'kubectl edit deployment web');
  await expect(lines).toContainText('Please edit the object below');
  await lines.click();
  await page.keyboard.press('Control+Home');
  await page.keyboard.press('Control+h');
  await page.keyboard.type('  replicas: 1');
  await page.keyboard.press('Tab');
  await page.keyboard.type('  replicas: 2');
  await page.keyboard.press('Control+Alt+Enter');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Save and close' }).click();
  await expect.poll(() => consoleText(page)).toContain('deployment.apps/web edited');
  await expect(onStage(page, /^Deployment web, 2 of 2 ready/)).toBeAttached();

  // A file that is not a manifest is plain text, and is not checked against the schema.
  await startCommand(page, 'ssh -t worker-1 vi /etc/hosts');
  await expect(lines).toContainText('localhost');
  await expect(page.locator('.sheets [data-mode-id="plaintext"]')).toBeAttached();
  expect(heard).toEqual([]);
});

test('a new file gets a name; one that is there is not written over', async ({ page }) => {
  await openPage(page);
  await page.getByRole('tab', { name: 'Editor' }).click();
  await expect(page.locator('.sheets .sheet').first()).toHaveAttribute('data-ready', 'true');
  const lines = page.locator('.monaco-editor .view-lines').first();
  const name = async (text: string): Promise<void> => {
    await page.getByRole('button', { name: 'New file' }).click();
    await expect(page.getByLabel('File name')).toBeFocused();
    await page.keyboard.type(`${text}\n`);
  };
  await name('quota.yaml');
  await expect(page.locator('.editor select').first()).toHaveValue('quota.yaml');
  await page.keyboard.type('kind: ResourceQuota');
  await expect(lines).toHaveText('kind: ResourceQuota');
  // To the cluster `yes` is no text, and so it is here.
  await page.keyboard.type('\napiVersion: v1\nmetadata:\n  name: yes');
  await expect(page.getByRole('button', { name: /^Line 4: .*string/ })).toBeVisible();
  await name('nginx-deployment.yaml');
  await expect(lines).toContainText('kind: Deployment');

  // What was typed is kept, even if one turns to another file at once.
  await kept(page, 'name: yes');
  await page.reload();
  await page.getByRole('tab', { name: 'Editor' }).click();
  await page.locator('.editor select').first().selectOption('quota.yaml');
  await expect(lines).toContainText('kind: ResourceQuota');
});

test("a lesson's draft survives Show me, a restart of the step and a reload, and stays in its lesson", async ({
  page,
}) => {
  const heard = complaints(page);
  await page.setViewportSize({ width: 1024, height: 768 });
  await page.goto('./?lang=en#lesson=your-first-manifest');
  await editorShows(page, 'web.yaml');
  const lines = page.locator('.monaco-editor .view-lines').first();
  await lines.click();
  await page.keyboard.press('Control+End');
  await page.keyboard.insertText('mine: 1');

  await askForHints(page);
  await page.getByRole('button', { name: 'Show me' }).click();
  await expect(page.locator('.editor')).toContainText('Read-only');
  await expect(lines).not.toContainText('mine');
  await page.getByRole('button', { name: 'Stop and let me try' }).click();
  await press(page, '.task .file');
  await expect(lines).toContainText('mine');

  // An error keeps the editor in view, although it covers the cluster view at this width.
  expect(await apply(page)).toContain('unknown field "mine"');
  await expect(page.locator('.editor .answer.error')).toBeVisible();
  await expect(page.locator('.editor')).not.toContainText('Revert');
  await page.getByRole('button', { name: 'Restart this step' }).click();
  await expect(page.getByRole('button', { name: 'Revert' })).toBeVisible();
  // The restart is stored as a branch; the first list in the store is that of the drafts.
  await kept(page, '"branches"');
  await expect.poll(() => storeText(page)).toMatch(/^\[\["[^"]*mine: 1"\]/);
  await page.reload();
  await editorShows(page, 'web.yaml');
  await expect(lines).toContainText('mine');

  await page.getByRole('button', { name: 'Revert' }).click();
  await expect(lines).not.toContainText('mine');
  await lines.click();
  await page.keyboard.press('Control+z');
  await expect(lines).toContainText('mine');

  // A command that is typed by hand applies what the editor shows.
  await run(page, 'kubectl apply -f web.yaml 2>&1 | grep -c mine | sed s/^/errors:/');
  await expect.poll(() => consoleText(page)).toContain('errors:1');
  await lines.click();
  await page.keyboard.insertText('# unsaved');
  await page.getByRole('link', { name: 'Lessons', exact: true }).click();
  await page.getByRole('button', { name: /^Your own cluster/ }).click();
  await page.getByRole('tab', { name: 'Editor' }).click();
  await editorShows(page, 'nginx-deployment.yaml');
  await expect(page.locator('.editor option', { hasText: 'web.yaml' })).toHaveCount(0);
  expect(heard).toEqual([]);
});

const editorLines = async (page: Page): Promise<string[]> => {
  const lines = page.locator('.monaco-editor .view-line');
  return lines.evaluateAll((all) =>
    all
      .map((line) => ({ y: line.getBoundingClientRect().top, text: line.textContent ?? '' }))
      .sort((a, b) => a.y - b.y)
      .map(({ text }) => text.replaceAll('\u00a0', ' ')),
  );
};

test('Enter is a new line after a whole word, and Tab takes what is offered', async ({ page }) => {
  await openPage(page);
  await page.getByRole('tab', { name: 'Editor' }).click();
  await expect(page.locator('.sheets .sheet').first()).toHaveAttribute('data-ready', 'true');
  await page.getByRole('button', { name: 'New file' }).click();
  await page.keyboard.type('typed.yaml\n');
  await expect(page.locator('.editor select').first()).toHaveValue('typed.yaml');
  const list = page.locator('.suggest-widget.visible');
  // As by hand: what is typed is on offer when the line ends.
  await page.keyboard.type('apiVersion: apps/v1', { delay: 30 });
  await expect(list).toContainText('apps/v1');
  await page.keyboard.press('Enter');
  await page.keyboard.type('kind: Deployment', { delay: 30 });
  await expect(list).toContainText('Deployment');
  await page.keyboard.press('Enter');
  await page.keyboard.type('metadata:\n', { delay: 30 });
  await expect
    .poll(async () => (await editorLines(page)).map((line) => line.trimEnd()))
    .toEqual(['apiVersion: apps/v1', 'kind: Deployment', 'metadata:', '']);
  await page.keyboard.type('nam', { delay: 30 });
  await expect(list).toContainText('name');
  await page.keyboard.press('Tab');
  await expect.poll(async () => (await editorLines(page)).at(-1)).toMatch(/^ *name[a-zA-Z]*: /);
});

test('the theme is one: console and editor follow at once, hidden or not', async ({ page }) => {
  await openPage(page);
  const ground = (of: string): Promise<string> =>
    page
      .locator(of)
      .first()
      .evaluate((element) => getComputedStyle(element).backgroundColor);
  const areAlike = async (...all: string[]): Promise<void> => {
    const dock = await ground('.dock');
    for (const each of all) await expect.poll(() => ground(each), each).toBe(dock);
  };
  const terminal = '.screen .xterm-scrollable-element';
  const dark = await ground('.dock');
  await page.getByRole('button', { name: 'Switch to the light theme' }).click();
  expect(await ground('.dock')).not.toBe(dark);
  await areAlike(terminal);
  // Loaded after the switch; then the console is what is hidden.
  await page.getByRole('tab', { name: 'Editor' }).click();
  await expect(page.locator('.sheets .sheet').first()).toHaveAttribute('data-ready', 'true');
  await areAlike(terminal, '.monaco-editor');
  await page.getByRole('button', { name: 'Switch to the dark theme' }).click();
  expect(await ground('.dock')).toBe(dark);
  await areAlike(terminal, '.monaco-editor');
  await page.getByRole('tab', { name: 'Console' }).click();
  await page.getByRole('button', { name: 'Switch to the light theme' }).click();
  await areAlike(terminal, '.monaco-editor');
  // The editor's own menu has a ground to stand on, of this theme.
  await page.getByRole('tab', { name: 'Editor' }).click();
  await page.locator('.monaco-editor .view-lines').first().click({ button: 'right' });
  await expect
    .poll(() => ground('.monaco-menu-container .monaco-scrollable-element'))
    .toBe('rgb(255, 255, 255)');
});
