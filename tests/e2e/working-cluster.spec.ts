/** A learner who broke the cluster in an earlier step still finishes the lesson. */
import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { LessonFolder } from '../../src/cli/lesson/folder.ts';
import {
  atStep,
  chooseHelp,
  editorLines,
  editorShows,
  finishStep,
  guess,
  inPanel,
  pressNext,
} from './lesson-panel.ts';
import {
  advanceUntil,
  collectErrors,
  consoleText,
  holdClock,
  openLesson,
  releaseClock,
  reloadHeld,
  run,
  storeText,
  waitUntilStored,
} from './page.ts';

const id = 'persistent-volumes';

test('a deleted claim is no dead end, for Show me or for the learner', async ({ page }) => {
  test.slow();
  const errors = collectErrors(page);
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  async function applySolution(path: string): Promise<void> {
    const text = readFileSync(
      new LessonFolder('lessons').locate(`${id}/solutions/${path}`),
      'utf8',
    );
    await page.evaluate(`kubarium.world.act(${JSON.stringify({ type: 'file', path, text })})`);
    await run(page, `kubectl apply -f ${path}`);
  }
  await openLesson(page, id);
  await guess(page);
  await run(page, 'kubectl drain worker-1 --ignore-daemonsets');
  await finishStep(page);
  await run(page, 'kubectl apply -f volume.yaml -f claim.yaml');
  await advanceUntil(page, inPanel(page, '.outcome'));
  await run(page, 'kubectl delete pvc notes; echo remember > mine.txt');
  await finishStep(page);

  const note = page.locator('.help-message').filter({
    hasText: 'notes was deleted, and this step',
  });
  await expect(note).toBeVisible();
  await guess(page);
  await run(page, 'sed s/notes/photos/ claim.yaml | kubectl create -f - -f claim.yaml');
  await expect(note).toHaveCount(0);
  await finishStep(page);

  await chooseHelp(page, 'Show me');
  await expect(inPanel(page, 'ol .file')).toBeVisible();
  await releaseClock(page, 5);
  await expect(button('Your turn')).toBeVisible({ timeout: 90_000 });
  await expect(inPanel(page, '[role=alert]')).toHaveCount(0);
  await holdClock(page);
  await button('Your turn').click();
  await atStep(page, 3);
  await run(page, 'kubectl get pv');
  await expect.poll(() => consoleText(page)).toContain('Released');
  await expect.poll(() => storeText(page)).not.toContain('"do":"restore"');

  await editorShows(page, 'notes.yaml');
  await editorLines(page).click();
  await page.keyboard.insertText(' # unsaved');
  await chooseHelp(page, 'Start this step from a working cluster');
  await button('Start').dblclick();
  await waitUntilStored(page, '"do":"restore"');
  await expect(editorLines(page)).toContainText('unsaved');
  await button('Revert').click();
  await expect.poll(() => storeText(page)).not.toContain('# unsaved');
  await reloadHeld(page);
  await atStep(page, 3);
  await run(page, 'cat mine.txt');
  await expect.poll(() => consoleText(page)).toContain('remember');

  await applySolution('notes.yaml');
  await advanceUntil(page, inPanel(page, '.outcome'));
  await pressNext(page);
  await inPanel(page, '.foot .button:not(.big, .stuck)').click();
  await atStep(page, 4);
  await applySolution('shop.yaml');
  await finishStep(page);
  const reached = await page.evaluate(
    'kubarium.world.director.exportCounted().then((all) => all.reached)',
  );
  expect(reached).toHaveLength(5);
  expect(errors).toEqual([]);
});
