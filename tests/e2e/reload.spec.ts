/** Reading and typing after a reload, while the session is replayed. */
import { expect, test } from '@playwright/test';
import type { Director } from '../../src/worker/protocol.ts';
import { holdAssets } from './assets.ts';
import {
  advanceUntil,
  collectErrors,
  consoleText,
  inClusterView,
  openHeld,
  run,
  startCommand,
  waitForPrompt,
  waitUntilStored,
} from './page.ts';

declare const kubarium: { readonly world: { readonly director: Director } };

test('what is typed during a replay survives another reload, and runs once and in order', async ({
  page,
}) => {
  const errors = collectErrors(page);
  const expectConsole = (text: string) => expect.poll(() => consoleText(page)).toContain(text);
  await openHeld(page);
  await page.locator('#toggle-editor').click();
  await expect(page.locator('.view-lines')).toContainText('Deployment');
  await run(page, 'kubectl create configmap before');
  await waitUntilStored(page, 'configmap before');

  const startWorld = await holdAssets(page, /director\.worker/);
  const startMonaco = await holdAssets(page, /^monaco-.*\.js$/);
  await page.reload();
  const field = page.locator('.sheets > textarea');
  await expect(field).toHaveValue(/kind: Deployment/);
  await expect(inClusterView(page, /^ConfigMap before/)).toBeAttached();
  await expectConsole('configmap/before created');
  await startCommand(page, 'echo cancelled >> log');
  await expect(page.getByText('1 command waits')).toBeVisible();
  await page.keyboard.press('Control+c');
  await startCommand(page, 'echo one >> log');
  await field.fill('{apiVersion: v1, kind: ConfigMap, metadata: {name: meanwhile}}');
  await page.getByRole('button', { name: 'Apply', exact: true }).click();
  await startCommand(page, 'kubectl get configmap meanwhile -o name >> log');
  await page.keyboard.insertText('echo $(cat');
  await expect(page.getByText('3 commands wait')).toBeVisible();

  await page.reload();
  await expect(page.getByText('3 commands wait')).toBeVisible();
  await expectConsole('echo $(cat');
  await field.press('ControlOrMeta+a');
  await field.press('ArrowRight');
  await page.keyboard.insertText(' # a');
  startMonaco();
  await expect(page.locator('.monaco-editor.focused')).toBeVisible();
  await page.keyboard.insertText('b');
  await expect(page.locator('.view-lines')).toContainText(/#\sab/);
  await expect(page.locator('[data-open=false]')).toBeAttached();

  startWorld();
  await advanceUntil(page, inClusterView(page, /^ConfigMap meanwhile/));
  await expect(page.locator('.monaco-editor.focused')).toBeVisible();
  await waitUntilStored(page, 'echo one');
  await page.reload();
  await waitForPrompt(page);
  await run(page, ' log).');
  await expectConsole('\none configmap/meanwhile.');
  expect(errors).toEqual([]);
});

test('a command runs once if the page is reloaded before it is saved @release', async ({
  page,
}) => {
  await openHeld(page);
  await run(page, 'echo one >> log');
  await waitUntilStored(page, 'echo one');
  await page.evaluate(() => {
    kubarium.world.director.exportCounted = () => new Promise(() => undefined);
  });
  await run(page, 'echo two >> log');
  await page.reload();
  await waitUntilStored(page, 'echo two');
  await page.reload();
  await waitForPrompt(page);
  await run(page, 'echo $(cat log).');
  await expect.poll(() => consoleText(page)).toContain('\none two.');
});
