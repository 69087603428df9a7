/** The texts that screen readers get. tools/screen-reader-walk.mjs tries them with a real one. */
import { expect, type Page, test } from '@playwright/test';
import { atStep, editorShows, guess, pressNext } from './lesson-panel.ts';
import { advanceUntil, openHeld, openLesson, run } from './page.ts';

/** Records the announcements. Returns a function that gives all of them so far. */
async function listen(page: Page): Promise<() => string> {
  let heard = '';
  await page.exposeFunction('hear', (text: string) => void (heard += `${text} `));
  await page.addInitScript(() => {
    const page = window as unknown as { hear(text: string | null): void };
    new MutationObserver((changes) => {
      for (const { target, addedNodes } of changes)
        if ((target as Element).id === 'announcements')
          for (const node of addedNodes) page.hear(node.textContent);
    }).observe(document, { childList: true, subtree: true });
  });
  return () => heard;
}

test('a step, a mistake, the output, a goal and a prediction are each announced once', async ({
  page,
}) => {
  const heard = await listen(page);
  await openLesson(page, 'what-is-kubernetes');
  await expect.poll(heard).toMatch(/Step 1 of 6\. A busy website.*Goals\. You have listed/);
  await run(page, 'kubctl get nodes');
  await expect.poll(heard).toMatch(/command not found.*kubectl get nodes/);
  await run(page, 'kubectl get nodes');
  await advanceUntil(page, page.locator('.outcome'));
  await expect.poll(heard).toMatch(/worker-2 Ready.*Goal reached.*Step complete.*press F9/);
  await pressNext(page);
  await atStep(page, 1);
  await expect.poll(heard).toMatch(/Step 2 of 6.*Where will nginx run/);
  for (const text of ['A busy website', 'not found', 'worker-2 Ready', 'Step complete'])
    expect(heard().split(text), text).toHaveLength(2);
  expect(heard()).not.toContain('learner@laptop');
  await expect(page.locator('.xterm [aria-live]')).toHaveCount(0);

  // Playwright computes names by itself, and keeps the spaces that Chromium may drop.
  await guess(page);
  const session = await page.context().newCDPSession(page);
  const { nodes } = await session.send('Accessibility.getFullAXTree');
  const buttons = nodes.filter(({ role }) => role?.value === 'button');
  expect(buttons.map(({ name }) => name?.value).join()).toContain('kubectl run web --image');
});

test('a page that fails is announced with its cause, and without an alert @release', async ({
  page,
}) => {
  const heard = await listen(page);
  await openHeld(page);
  await page.getByRole('tab', { name: 'Browser' }).click();
  await page.getByRole('combobox', { name: 'Address' }).fill('worker-1:30081');
  await page.keyboard.press('Enter');
  await advanceUntil(page, page.locator('.browser .problem'));
  await expect.poll(heard).toMatch(/worker-1 refused to connect.*Port 30081 of worker-1 is closed/);
  // Orca drops the waiting announcements when an alert appears.
  await expect(page.getByRole('alert')).toHaveCount(0);
});

test("the editor's field has the text of the file @release", async ({ page }) => {
  await openLesson(page, 'your-first-manifest');
  await editorShows(page, 'web.yaml');
  const field = page.getByRole('textbox', { name: 'YAML' });
  await field.press('ArrowDown');
  await expect(field).toHaveValue(/kind: Deployment/);
});
