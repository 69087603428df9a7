/** What surrounds vim and nano: typing ahead, the focus, unsaved text, and the ways out. */
import { expect, type Locator, type Page, test } from '@playwright/test';
import { collectErrors, consoleText, openPage, startCommand } from './page.ts';

const editor = (page: Page, keys: string): Locator =>
  page.locator(`[data-keys=${keys}] .monaco-editor.focused`);

const expectConsole = (page: Page, text: string): Promise<void> =>
  expect.poll(() => consoleText(page)).toContain(text);

async function press(page: Page, ...keys: readonly string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key);
}

test('keys that are typed ahead reach vim, nano and the shell in order', async ({ page }) => {
  const errors = collectErrors(page);
  await openPage(page);
  await startCommand(page, 'ssh worker-1');
  await expectConsole(page, '@worker-1');
  await page.keyboard.type('vi f\nia\nb');
  await press(page, 'Escape');
  await page.keyboard.type(':wq\nnano f\n[');
  await press(page, 'Control+x');
  await page.keyboard.type('y\ncat f\n');
  await expectConsole(page, '\n[a\nb\n');
  await page.keyboard.type('cat /etc/hostn');
  await press(page, 'Tab', 'Enter');
  await expectConsole(page, '\nworker-1\n');
  expect(errors).toEqual([]);
});

test('nano keeps its text through a reload and a failed write, and can discard it @release', async ({
  page,
}) => {
  await openPage(page);
  await startCommand(page, 'nano d/f');
  await expect(editor(page, 'nano')).toBeVisible();
  await page.keyboard.type('kept');
  await press(page, 'Control+k', 'Alt+u', 'Control+z', 'Control+Alt+w');
  await expect(page.getByText('Suspending with Ctrl+Z is not simulated')).toBeVisible();
  await expect(page.getByRole('textbox', { name: 'Search:' })).toBeFocused();
  await page.getByRole('button', { name: '^C Cancel' }).click();
  await page.keyboard.type('!');
  await Promise.all([page.waitForEvent('dialog').then((dialog) => dialog.accept()), page.reload()]);
  await expect(editor(page, 'nano')).toContainText('kept!');

  await page.getByRole('button', { name: 'Use the ordinary editor' }).click();
  await expect(editor(page, 'ordinary')).toContainText('kept!');
  await press(page, 'Control+s');
  await expect(page.getByText('Not saved: No such file or directory')).toBeVisible();

  // The editor is killed from a second terminal, and the text comes back there.
  await press(page, 'Alt+Shift+Enter');
  await expect(page.locator('#terminal-2 textarea')).toBeFocused();
  await press(page, 'Alt+Shift+O');
  await expect(editor(page, 'ordinary')).toBeVisible();
  await press(page, 'Alt+Shift+O');
  await expect(page.locator('#terminal-2 textarea')).toBeFocused();
  await page.keyboard.insertText('pkill nano; mkdir d; nano d/f');
  await press(page, 'Enter');
  await expect(editor(page, 'nano')).toContainText('kept!');
  await press(page, 'Control+x', 'n');
  await page.keyboard.type('editor d/f\nnew');
  await expect(editor(page, 'ordinary').locator('.view-lines')).toHaveText('new');
});

test('the browser asks before Ctrl+W closes the tab, and not before a reload @release', async ({
  page,
}) => {
  let dialogs = 0;
  page.on('dialog', (dialog) => {
    dialogs += 1;
    void dialog.dismiss();
  });
  await openPage(page);
  await page.keyboard.type('echo a b');
  await page.keyboard.down('Control');
  await page.close({ runBeforeUnload: true });
  await expect(page.getByText('Use Ctrl+Alt+W instead')).toBeVisible();
  await page.keyboard.up('Control');
  await press(page, 'Control+Alt+w', 'c', 'Enter');
  await expectConsole(page, '\na c');
  await page.reload();
  expect(dialogs).toBe(1);
});
