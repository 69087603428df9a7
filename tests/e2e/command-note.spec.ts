import { expect, test } from '@playwright/test';
import { collectErrors, consoleText, openHeld, run, untilFinished } from './page.ts';

test('a failed command is explained, and its correction keeps what was typed', async ({ page }) => {
  const errors = collectErrors(page);
  const note = page.locator('main .command-note');
  await openHeld(page);
  await run(page, 'Kubectl get nodes');
  await expect(note).toContainText('Upper and lower case matter');
  await page.keyboard.type('celar');
  await note.getByRole('button', { name: 'Use kubectl get nodes' }).click();
  await expect
    .poll(() => consoleText(page))
    .toMatch(/command not found\s+\S+\$ kubectl get nodes\s*$/);
  await untilFinished(page, () => page.keyboard.press('Enter'));
  await expect.poll(() => consoleText(page)).toMatch(/worker-2[^]*\$ celar\s*$/);
  await expect(note).toBeHidden();

  await untilFinished(page, () => page.keyboard.press('Enter'));
  await note.getByRole('button', { name: 'Close the explanation' }).click();
  await expect(note).toBeHidden();
  await run(page, 'kubectl get pods -a');
  await expect(note).toContainText('kubectl get pods -A');
  await page.getByRole('button', { name: /^Undo/ }).click();
  await expect(note).toBeHidden();
  expect(errors).toEqual([]);
});
