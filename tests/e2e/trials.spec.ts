/** Goals that are tested on a copy of the cluster. */
import { expect, test } from '@playwright/test';
import { inPanel } from './lesson-panel.ts';
import {
  advanceUntil,
  collectErrors,
  openLesson,
  reloadHeld,
  run,
  waitUntilStored,
} from './page.ts';

const tolerate = (toleration: string): string =>
  `kubectl patch deployment web -p '{"spec":{"template":{"spec":{"tolerations":[${toleration}]}}}}'`;

test('a missed trial says what was tried, survives a reload, and runs again after a change', async ({
  page,
}) => {
  test.slow();
  const errors = collectErrors(page);
  await openLesson(page, 'two-empty-machines');
  const goals = inPanel(page, '.goals');
  const isTesting = async () =>
    /Testing on a copy|Kubarium ran|Fixed/.test(await page.locator('.reader').innerText());
  await run(page, tolerate('{"operator":"Exists"}'));
  await advanceUntil(page, isTesting);
  await run(page, 'sleep 3');
  const missed = /Kubarium ran kubectl scale deployment web.*At that time: .*control-plane\./;
  await expect(goals).toContainText(missed, { timeout: 120_000 });
  await waitUntilStored(page, '"trial"');
  await reloadHeld(page);
  await expect(goals).toContainText(missed);

  await run(
    page,
    `${tolerate('{"key":"team","value":"blue"}')}; kubectl rollout status deployment web`,
  );
  await advanceUntil(page, isTesting);
  await run(page, 'sleep 3');
  await expect(inPanel(page, '.repair-review')).toContainText('A complete repair.', {
    timeout: 120_000,
  });
  expect(errors).toEqual([]);
});
