import { expect, type Page, test } from '@playwright/test';
import { holdAssets } from './assets.ts';
import { apply, chooseHelp, editorShows } from './lesson-panel.ts';
import {
  advance,
  advanceUntil,
  collectErrors,
  consoleText,
  inClusterView,
  openHeld,
  openLesson,
  reloadHeld,
  run,
  startCommand,
  storeText,
  untilFinished,
  waitForPrompt,
  waitUntilStored,
} from './page.ts';

/** Monaco has other keys for these on macOS. */
const keys =
  process.platform === 'darwin'
    ? { start: 'Meta+ArrowUp', end: 'Meta+ArrowDown', replace: 'Meta+Alt+f' }
    : { start: 'Control+Home', end: 'Control+End', replace: 'Control+h' };

test('the editor opens the manifest of each starting point @release', async ({ page }) => {
  await page.goto('./?lang=en#start=database');
  await expect(page.locator('.try')).toContainText('Redis keeps its data');
  await page.getByRole('button', { name: 'Editor', exact: true }).click();
  await editorShows(page, 'example-database.yaml');
  await page.goto('./?lang=en#start=shop');
  await editorShows(page, 'example-shop.yaml');
});

test('the editor completes and validates a manifest, keeps the draft, compares and applies it', async ({
  page,
}) => {
  const errors = collectErrors(page);
  await openHeld(page);
  await page.locator('#toggle-editor').click();
  await expect(page.locator('.sheets .sheet').first()).toHaveAttribute('data-ready', 'true');
  const lines = page.locator('.monaco-editor .view-lines').first();
  await expect(lines).toContainText('Deployment');

  // Fields of the schema are suggested, and unknown fields are underlined.
  await lines.click();
  await page.keyboard.press(keys.end);
  await page.keyboard.type('\n  minRead');
  await page.keyboard.press('Control+Space');
  await expect(page.locator('.suggest-widget.visible')).toContainText('minReadySeconds');
  await page.keyboard.press('Escape');
  await page.keyboard.type('x: 1');
  await expect(page.locator('.squiggly-error, .squiggly-warning').first()).toBeAttached();
  // The problem is also listed as text, for users without a mouse.
  await expect(page.getByRole('button', { name: /^Line \d+: .*minReadx/ })).toBeVisible();

  // The unsaved draft survives a reload.
  await waitUntilStored(page, 'minReadx: 1');
  await reloadHeld(page);
  await expect(lines).toContainText('Deployment');
  await lines.click();
  await page.keyboard.press(keys.end);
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
  await untilFinished(page, () => page.getByRole('button', { name: 'Apply', exact: true }).click());
  await expect.poll(() => consoleText(page)).toContain('deployment.apps/nginx-deployment created');
  await expect(inClusterView(page, /^Deployment nginx-deployment/)).toBeAttached();
  expect(errors).toEqual([]);
});

test('kubectl edit opens the editor and continues when the file is saved', async ({ page }) => {
  const errors = collectErrors(page);
  await openHeld(page);
  await run(page, 'kubectl create deployment web --image=nginx:1.27');
  await expect(inClusterView(page, /^Deployment web/)).toBeAttached();
  const waiting = page.getByText('is waiting for this file');
  const saveAndClose = async (): Promise<void> => {
    await page.getByRole('button', { name: 'Save and close' }).click();
    await waitForPrompt(page);
  };
  await startCommand(page, 'kubectl edit deployment web');
  await advanceUntil(page, waiting);
  const lines = page.locator('.monaco-editor .view-lines').first();
  await expect(lines).toContainText('Please edit the object below');
  await expect(waiting).toBeVisible();
  await expect(page.locator('.sheets')).toBeInViewport({ ratio: 1 });
  // The editor takes the focus, like an editor in a terminal.
  await expect(page.locator('.monaco-editor').first()).toHaveClass(/focused/);

  // Saving without changes cancels the edit.
  await saveAndClose();
  await expect.poll(() => consoleText(page)).toContain('Edit cancelled, no changes made.');
  await expect(waiting).toBeHidden();

  await startCommand(page, 'kubectl edit deployment web');
  // The first file has the same text, and stays in the editor until another one has been read.
  await advanceUntil(page, waiting);
  await expect(lines).toContainText('Please edit the object below');
  await lines.click();
  await page.keyboard.press(keys.start);
  await page.keyboard.press(keys.replace);
  await expect(page.getByRole('textbox', { name: 'Find' })).toBeFocused();
  await page.keyboard.insertText('  replicas: 1');
  const matches = page.locator('.find-widget .matchesCount');
  await expect(matches).toHaveText(/ of [12]$/);
  await page.keyboard.press('Tab');
  await expect(page.getByRole('textbox', { name: 'Replace' })).toBeFocused();
  await page.keyboard.insertText('  replicas: 2');
  await page.keyboard.press('ControlOrMeta+Alt+Enter');
  await expect(matches).toHaveText('No results');
  await page.keyboard.press('Escape');
  await saveAndClose();
  await expect.poll(() => consoleText(page)).toContain('deployment.apps/web edited');
  await advanceUntil(page, inClusterView(page, /^Deployment web, 2 of 2 ready/));

  // A file that is not a manifest is plain text, and is not checked against the schema.
  await startCommand(page, 'ssh -t worker-1 editor /etc/hosts');
  await advanceUntil(page, waiting);
  await expect(lines).toContainText('localhost');
  await expect(page.locator('.sheets [data-mode-id="plaintext"]')).toBeAttached();
  expect(errors).toEqual([]);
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

test('New file asks for a name, suggests fields, and does not overwrite an existing file @release', async ({
  page,
}) => {
  await openHeld(page);
  await page.locator('#toggle-editor').click();
  await expect(page.locator('.sheets .sheet').first()).toHaveAttribute('data-ready', 'true');
  const lines = page.locator('.monaco-editor .view-lines').first();
  const name = async (text: string): Promise<void> => {
    await page.getByRole('button', { name: 'New file' }).click();
    await expect(page.getByLabel('File name')).toBeFocused();
    await page.keyboard.type(`${text}\n`);
  };
  await test.step('Enter inserts a new line after a complete word, and Tab accepts a suggestion', async () => {
    await name('typed.yaml');
    await expect(page.locator('.editor select').first()).toHaveValue('typed.yaml');
    await expect(page.locator('.monaco-editor').first()).toHaveClass(/focused/);
    const list = page.locator('.suggest-widget.visible');
    // Type slowly, so that the typed value is being suggested when Enter is pressed.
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

  await name('quota.yaml');
  await expect(page.locator('.editor select').first()).toHaveValue('quota.yaml');
  await expect(page.locator('.monaco-editor').first()).toHaveClass(/focused/);
  await page.keyboard.type('kind: ResourceQuota');
  await expect(lines).toHaveText('kind: ResourceQuota');
  // The API server parses `yes` as a boolean, and so does the editor.
  await page.keyboard.type('\napiVersion: v1\nmetadata:\n  name: yes');
  await expect(page.getByRole('button', { name: /^Line 4: .*string/ })).toBeVisible();
  await name('nginx-deployment.yaml');
  await expect(lines).toContainText('kind: Deployment');

  // The draft is kept even if the user switches to another file immediately.
  await waitUntilStored(page, 'name: yes');
  await reloadHeld(page);
  await page.locator('.editor select').first().selectOption('quota.yaml');
  await expect(lines).toContainText('kind: ResourceQuota');
});

test("a lesson's draft survives Show me, a restart of the step and a reload, and stays in its lesson @release", async ({
  page,
}) => {
  const errors = collectErrors(page);
  await page.setViewportSize({ width: 960, height: 768 });
  await openLesson(page, 'your-first-manifest');
  await editorShows(page, 'web.yaml');
  const lines = page.locator('.monaco-editor .view-lines').first();
  await lines.click();
  await page.keyboard.press(keys.end);
  await page.keyboard.insertText('mine: 1');

  await chooseHelp(page, 'Show me');
  await expect(page.locator('.editor')).toContainText('Read-only');
  await expect(lines).not.toContainText('mine');
  await page.getByRole('button', { name: 'Stop and let me try' }).click();
  await editorShows(page, 'web.yaml');
  await expect(lines).toContainText('mine');

  // An error keeps the editor in view, although it covers the cluster view at this width.
  expect((await apply(page)).replaceAll(/\s/g, '')).toContain('unknownfield"mine"');
  await expect(page.locator('.editor .error-line')).toBeVisible();
  await expect(page.locator('.editor')).not.toContainText('Revert');
  await chooseHelp(page, 'Restart this step');
  await expect(page.getByRole('button', { name: 'Revert' })).toBeVisible();
  // The restart is stored as a branch; the first list in the store is that of the drafts.
  await waitUntilStored(page, '"branches"');
  await expect
    .poll(async () => JSON.parse(await storeText(page))[0])
    .toMatchObject([{ text: expect.stringMatching(/mine: 1$/) }]);
  await reloadHeld(page);
  await editorShows(page, 'web.yaml');
  await expect(lines).toContainText('mine');

  await page.getByRole('button', { name: 'Revert' }).click();
  await expect(lines).not.toContainText('mine');
  await lines.click();
  await page.keyboard.press('ControlOrMeta+z');
  await expect(lines).toContainText('mine');

  // A command that is typed by hand applies what the editor shows.
  await run(page, 'kubectl apply -f web.yaml 2>&1 | grep -c mine | sed s/^/errors:/');
  await expect.poll(() => consoleText(page)).toContain('errors:1');
  await lines.click();
  await page.keyboard.insertText('# unsaved');
  await page.getByRole('link', { name: 'Lessons', exact: true }).click();
  await page.getByRole('button', { name: /^Your own cluster/ }).click();
  await page.locator('#toggle-editor').click();
  await editorShows(page, 'nginx-deployment.yaml');
  await expect(page.locator('.editor option', { hasText: 'web.yaml' })).toHaveCount(0);
  expect(errors).toEqual([]);
});

test('the console and the editor follow a theme change, even while hidden @release', async ({
  page,
}) => {
  await openHeld(page);
  const backgroundOf = (of: string): Promise<string> =>
    page
      .locator(of)
      .first()
      .evaluate((element) => getComputedStyle(element).backgroundColor);
  const expectPaneBackground = async (...all: string[]): Promise<void> => {
    const pane = await backgroundOf('.console-pane');
    for (const each of all) await expect.poll(() => backgroundOf(each), each).toBe(pane);
  };
  const terminal = '.screen .xterm-scrollable-element';
  const dark = await backgroundOf('.console-pane');
  await page.getByRole('button', { name: 'Switch to the light theme' }).click();
  await expect.poll(() => backgroundOf('.console-pane')).not.toBe(dark);
  await expectPaneBackground(terminal);
  // The editor loads after the theme change.
  await page.locator('#toggle-editor').click();
  await expect(page.locator('.sheets .sheet').first()).toHaveAttribute('data-ready', 'true');
  await expectPaneBackground(terminal, '.monaco-editor');
  await page.getByRole('button', { name: 'Switch to the dark theme' }).click();
  await expect.poll(() => backgroundOf('.console-pane')).toBe(dark);
  await expectPaneBackground(terminal, '.monaco-editor');
  await page.getByRole('button', { name: 'Close the editor' }).click();
  await page.getByRole('button', { name: 'Switch to the light theme' }).click();
  await expectPaneBackground(terminal, '.monaco-editor');
  // The editor's context menu has the theme's background.
  await page.locator('#toggle-editor').click();
  await page.locator('.monaco-editor .view-lines').first().click({ button: 'right' });
  await expect
    .poll(() => backgroundOf('.monaco-menu-container .monaco-scrollable-element'))
    .toBe('rgb(255, 255, 255)');
});

async function openEditor(page: Page): Promise<void> {
  await openHeld(page);
  // A second tab has it open from its start, if the first has stored that.
  if (await page.locator('[data-pane=editor]').isHidden())
    await page.locator('#toggle-editor').click();
  await expect(page.locator('.sheets .sheet').first()).toHaveAttribute('data-ready', 'true');
}

async function newFile(page: Page, name: string, path = name): Promise<void> {
  await page.getByRole('button', { name: 'New file' }).click();
  await page.getByLabel('File name').fill(name);
  await page.keyboard.press('Enter');
  await expect(page.locator('.editor select').first()).toHaveValue(path);
  await expect(page.locator('.monaco-editor').first()).toHaveClass(/focused/);
}

async function typeAtEnd(page: Page, text: string): Promise<void> {
  await page.locator('.monaco-editor .view-lines').first().click();
  await page.keyboard.press(keys.end);
  await page.keyboard.insertText(text);
}

test('Enter and a dash indent a list, and a full-width colon is explained and fixed @release', async ({
  page,
}) => {
  const errors = collectErrors(page);
  await openEditor(page);
  await newFile(page, 'values.yaml');
  await page.keyboard.type('a:\n- name: x\nb: 1\n- c:\nd:\n- e\n- f: |\ng\n- h');
  const typed = [
    'a:',
    '  - name: x',
    '    b: 1',
    '  - c:',
    '      d:',
    '        - e',
    '        - f: |',
    '            g',
    '            - h',
  ];
  await expect.poll(() => editorLines(page)).toEqual(typed);

  await page.evaluate(() => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', '\ni:\n- j: 1\n  k：你好，世界');
    document.activeElement?.dispatchEvent(
      new ClipboardEvent('paste', { clipboardData, bubbles: true }),
    );
  });
  const pasted = async (): Promise<string[]> => (await editorLines(page)).slice(-3);
  const problem = page.locator('.editor .slip');
  await expect(problem).toContainText(/Line 12:.*full-width/s);
  await page.getByRole('button', { name: 'Fix', exact: true }).click();
  await expect.poll(pasted).toEqual(['i:', '- j: 1', '  k: 你好，世界']);
  await expect(problem).toBeHidden();
  await page.keyboard.press('ControlOrMeta+z');
  await page.getByRole('button', { name: /中文/ }).click();
  await expect(problem).toContainText('全角');
  await problem.click();
  await page.keyboard.press('Alt+Enter');
  await expect.poll(pasted).toContain('  k: 你好，世界');
  expect(errors).toEqual([]);
});

test('every command saves the drafts first, except one whose file has changed', async ({
  page,
}) => {
  await openEditor(page);
  const status = page.locator('.editor .state');
  await newFile(page, 'a.txt');
  await page.keyboard.insertText('one');
  await newFile(page, 'b.txt');
  await page.keyboard.insertText('two');
  await run(page, 'cat a.txt b.txt; echo');
  await expect.poll(() => consoleText(page)).toContain('onetwo');
  await expect(status).toHaveText('Saved before the command: a.txt, b.txt');

  await untilFinished(page, async () => {
    await startCommand(page, 'sleep 3; echo theirs > b.txt');
    await typeAtEnd(page, '-mine');
  });
  await expect(status).toContainText('changed while you were editing');
  await run(page, 'cat a.txt b.txt');
  await expect.poll(() => consoleText(page)).toContain('onetheirs');
  await expect(page.locator('.notice')).toContainText('does not see your edits of b.txt');
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await page.getByRole('button', { name: 'Replace the file' }).click();
  await expect(page.getByRole('dialog')).toBeHidden();
  await run(page, 'cat a.txt b.txt; echo');
  await expect.poll(() => consoleText(page)).toContain('onetwo-mine');

  // A command that deletes the file at once neither loses the text nor is undone by the next one.
  await typeAtEnd(page, '!');
  await run(page, 'rm b.txt; sleep 1');
  await run(page, 'cat b.txt');
  await expect.poll(() => consoleText(page)).toContain('b.txt: No such file');
  await expect(status).toContainText('while you were editing');
  await expect.poll(() => editorLines(page)).toEqual(['two-mine!']);
});

test('a draft is kept if the editor reads its file just before the command replaces it @release', async ({
  page,
}) => {
  await openEditor(page);
  await newFile(page, 'a.txt');
  await page.keyboard.insertText('mine');
  const name = page.locator('.editor option[value="a.txt"]');
  await expect(name).toHaveText('a.txt •');
  await untilFinished(page, async () => {
    await startCommand(page, 'sleep 0.08; echo theirs > a.txt');
    await expect(page.locator('.editor .state')).toContainText('Saved before the command');
    await advance(page, 30);
    await expect(name).toHaveText('a.txt');
  });
  await expect(page.locator('.editor .state')).toContainText('changed while you were editing');
  await expect.poll(() => editorLines(page)).toEqual(['mine']);
});

const configMap = (name: string): string =>
  `{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}}}`;

const drop = (page: Page, name: string, text: string): Promise<void> =>
  page.evaluate(
    (file) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([file.text], file.name));
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }));
    },
    { name, text },
  );

const advanceToText = (page: Page, pattern: RegExp): Promise<void> =>
  advanceUntil(page, async () => pattern.test(await consoleText(page)));

const expectLines = (page: Page, ...lines: string[]): Promise<void> =>
  expect.poll(() => editorLines(page)).toEqual(lines);

test('a draft stays with its session, in another tab and after a new session @release', async ({
  page,
  context,
}) => {
  await openEditor(page);
  await newFile(page, 'a.txt');
  await page.keyboard.insertText('first');
  await waitUntilStored(page, '"text":"first"');

  const other = await context.newPage();
  await openEditor(other);
  const files = other.locator('.editor select').first();
  await files.selectOption('a.txt');
  await typeAtEnd(other, '-second');
  await waitUntilStored(other, 'first-second');
  await reloadHeld(page);
  await expectLines(page, 'first');

  await other.getByRole('button', { name: 'Session', exact: true }).click();
  await other.getByRole('button', { name: /^One node/ }).click();
  const reopen = other.getByRole('button', { name: 'Reopen it' });
  await expect(reopen).toBeVisible();
  await expect(files).toHaveValue('nginx-deployment.yaml');
  await expect(files).not.toContainText('a.txt');
  await reopen.click();
  await files.selectOption('a.txt');
  await expectLines(other, 'first-second');
});

test('a draft of 1.2.0 opens, and replaces no file without a question', async ({ page }) => {
  await openEditor(page);
  await run(page, 'echo saved > a.txt');
  await waitUntilStored(page, 'echo saved');
  await page.evaluate(() => localStorage.setItem('kubarium.rescued-drafts', '[["a.txt","old"]]'));
  await reloadHeld(page);
  await page.locator('.editor select').first().selectOption('a.txt');
  await expectLines(page, 'old');
  await run(page, 'sed s/^/has-/ a.txt');
  await expect.poll(() => consoleText(page)).toContain('has-saved');
  await expect(page.locator('.editor .state')).toContainText('earlier version');
});

test('Apply applies the shown file from another folder and shell, and a drop asks first @release', async ({
  page,
}) => {
  await openEditor(page);
  await run(page, `mkdir b; echo '${configMap('other')}' > b/a.json; echo mine > c.txt; cd b`);
  await newFile(page, './c.txt', 'c.txt');
  await expectLines(page, 'mine', '');

  await drop(page, 'a.json', '{"name": "shop"}');
  await expectLines(page, '{"name": "shop"}');
  await typeAtEnd(page, ' ');
  await drop(page, 'a.json', 'dropped');
  await page.getByRole('dialog').getByRole('button', { name: 'Cancel' }).click();
  await expectLines(page, '{"name": "shop"} ');
  const json = (name: string): string =>
    JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } });
  await drop(page, 'a.json', json('shown'));
  await page.getByRole('button', { name: 'Replace the text' }).click();
  await expect(page.locator('.view-lines').first()).toContainText('shown');

  const button = page.getByRole('button', { name: 'Apply', exact: true });
  await button.click();
  await advanceToText(page, /configmap\/shown created\s+learner@laptop:~\/b\$/);
  await run(page, 'sudo -i');
  await button.click();
  await advanceToText(page, /configmap\/shown unchanged\s+learner@laptop:~\$/);
});

test("without vim as a condition, an exam's editor shows kubectl's syntax error, and offers no fix @release", async ({
  page,
}) => {
  await page.goto('./?lang=en#exam=ckad-1&seed=7');
  await page.getByRole('radio', { name: 'Exam mode' }).press('ArrowDown');
  await page.getByRole('checkbox').first().click();
  await page.getByRole('button', { name: /^Start/ }).click();
  await expect.poll(() => consoleText(page)).toContain('$');
  await startCommand(page, String.raw`printf 'a:\n\tb: 1\n' > a.yaml; vi a.yaml`);
  await expect(page.locator('.monaco-editor.focused')).toBeVisible();
  await expect(page.locator('.editor .slip')).toContainText('cannot start any token');
  await expect(page.getByRole('button', { name: 'Fix', exact: true })).toBeHidden();
});

test('an editor that loads late does not take the rest of a command @release', async ({ page }) => {
  const release = await holdAssets(page, /^monaco-.*\.js$/);
  await openHeld(page);
  await page.getByRole('button', { name: 'Editor', exact: true }).click();
  await page.locator('.xterm-screen').click();
  await page.keyboard.type('echo before');
  release();
  await expect(page.locator('.view-lines')).toContainText('apiVersion');
  await page.keyboard.type(' after');
  await expect.poll(() => consoleText(page)).toContain('echo before after');
});
