/** What is happening: told sentence by sentence, at the reader's pace. */
import { expect, test } from '@playwright/test';
import { complaints, consoleField, consoleText, openPage, startCommand } from './page.ts';

test('a bare Pod has a story; F8 goes through it, from the console too', async ({ page }) => {
  const heard = complaints(page);
  await openPage(page);
  const story = page.getByRole('list', { name: 'What is happening' });
  const newest = story.locator('.newest');
  await startCommand(page, 'kubectl run web --image=nginx');
  await expect(story).toContainText('You created the Pod web: it uses the image nginx.');
  // From the beginning again, sentence by sentence: the console has the keyboard.
  await page.getByRole('slider', { name: 'Position on the timeline' }).focus();
  await page.keyboard.press('Home');
  await expect(story).toHaveText('No events yet.');
  await consoleField(page).focus();
  await page.keyboard.press('F8');
  await expect(newest).toContainText('You created the Pod web');
  await page.keyboard.press('F8');
  await expect(newest).toContainText('kube-scheduler assigned the Pod web to worker-1');
  await page.keyboard.press('Shift+F8');
  await expect(newest).toContainText('You created the Pod web');

  // It plays on by itself, and the kubelet's part is told as well.
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(newest).toContainText('The kubelet on worker-1 reported the Pod web ready');
  await expect(story).toContainText(
    /pause container.*pulling the image nginx.*started the container/s,
  );
  // What is told is the stage's: a click leads to it.
  await story.getByText('You created the Pod web').click();
  await expect(page.getByRole('complementary', { name: 'Inspector' })).toContainText('web');
  expect(await consoleText(page)).not.toContain('~\n');
  expect(heard).toEqual([]);
});
