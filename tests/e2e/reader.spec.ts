/** Who comes for the first time is led: from "Begin" through a step of the first lesson. */
import { expect, test } from '@playwright/test';
import { complaints, consoleText, kept, onStage, openPage, run, storeText } from './page.ts';

test('begins, guesses, does, sees what came true, and goes on; a reload comes back', async ({
  page,
}) => {
  const heard = complaints(page);
  await openPage(page);
  const reader = page.getByRole('region', { name: 'Lesson' });
  await reader.getByRole('button', { name: 'Begin' }).click();
  await expect(reader.getByRole('heading', { level: 2 })).toHaveText(/first Pod/);

  // The action waits for the guess.
  const command = reader.getByRole('button', { name: 'kubectl run web' });
  await expect(command).toBeDisabled();
  await reader.getByRole('button', { name: 'A web server that works' }).click();
  await command.click();
  await expect.poll(() => consoleText(page)).toContain('pod/web created');
  await expect(reader).toContainText('your guess');
  await expect(reader.getByRole('listitem').filter({ hasText: 'reached' })).toHaveCount(1);
  await expect(reader).toContainText('What the cluster did');

  // From the console, where the focus is.
  await page.keyboard.press('F9');
  await expect(reader.getByRole('button', { name: 'Kill container web' })).toBeVisible();

  // What is shown earns nothing: one comes back to where one was.
  const hint = reader.getByRole('button', { name: /hint/i });
  while (await hint.isVisible()) await hint.click();
  await reader.getByRole('button', { name: 'Show me' }).click();
  await expect(reader).toContainText('Watch how it can be done.');
  await kept(page, '"do":"show"');
  await reader.getByRole('button', { name: 'Enough, let me try' }).click();
  await expect(reader.getByRole('button', { name: 'Start this step again' })).toBeVisible();

  await expect(page).toHaveURL(/#lesson=your-first-pod$/);
  await expect.poll(() => storeText(page)).not.toContain('"do":"show"');
  await page.reload();
  await expect(reader.getByRole('button', { name: 'Kill container web' })).toBeVisible();
  await expect(onStage(page, /^Pod web/)).toBeAttached();
  expect(heard).toEqual([]);
});

test('a lesson leaves the own cluster as it is, and one comes back to it', async ({ page }) => {
  await openPage(page);
  await run(page, 'kubectl create deployment mine --image=nginx:1.27');
  await expect(onStage(page, /^Deployment mine/)).toBeAttached();
  const reader = page.getByRole('region', { name: 'Lesson' });
  await reader.getByRole('button', { name: 'Lessons' }).click();
  await page.locator('a.title[href="#lesson=your-first-pod"]').click();
  await expect(reader.getByText('Goals', { exact: true })).toBeVisible();
  await expect(onStage(page, /^Deployment mine/)).toHaveCount(0);
  await page.getByRole('link', { name: 'Lessons', exact: true }).click();
  await page.getByRole('button', { name: /^Your own cluster/ }).click();
  await expect(onStage(page, /^Deployment mine/)).toBeAttached();
});
