/** The page's versions of Kubernetes: choosing one, and continuing work from an earlier one. */
import { readFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { toFragment } from '../../src/app/session/share.ts';
import type { SessionFile } from '../../src/session/session-file.ts';
import { latestRelease, minorOf } from '../../src/lib/kubernetes/releases.ts';
import { chooseHelp, finishStep, guess, inPanel } from './lesson-panel.ts';
import {
  collectErrors,
  consoleText,
  holdClock,
  openHeld,
  openLesson,
  reloadHeld,
  run,
  waitUntilStored,
} from './page.ts';
import { restoreStorage } from './restore-storage.ts';

const newestWorld = `three-nodes@${latestRelease.slice(1)}`;
const expectWorld = (page: Page, name: string): Promise<void> =>
  expect.poll(() => page.evaluate('kubarium.world.playback.world')).toBe(name);
const click = (page: Page, name: string | RegExp): Promise<void> =>
  page.getByRole('button', { name, exact: true }).click();

test('the menu and the address choose a version, and each keeps its session', async ({ page }) => {
  test.slow();
  await openHeld(page, '&world=three-nodes');
  await expectWorld(page, newestWorld);
  await run(page, 'echo remember');
  await click(page, 'Session');
  await page.getByLabel('Kubernetes version').selectOption('1.34');
  await click(page, /^Three nodes/);
  await expect(page.locator('.reader .foot')).toContainText('Kubernetes 1.34');
  await waitUntilStored(page, 'three-nodes@1.34.3');
  await reloadHeld(page);
  await expectWorld(page, 'three-nodes@1.34.3');

  await page.goto('./?lang=en&world=ha@1.99');
  await expect(page.locator('.notice')).toContainText('does not simulate Kubernetes 1.99');
  await openHeld(page, '&world=three-nodes');
  await expect.poll(() => consoleText(page)).toContain('remember');
});

test('an address without a version continues the work of 1.33 that it started', async ({
  page,
}) => {
  const session = JSON.parse(readFileSync('tests/sessions/1792bfcb/branches.json', 'utf8'));
  const stores = {
    drafts: { keys: [], values: [] },
    sessions: { keys: ['tab/earlier'], values: [{ savedAt: 1, session }] },
  };
  await restoreStorage(page, { databases: { kubarium: { version: 1, stores } }, local: {} });
  await openHeld(page, '&world=prepared');
  await expectWorld(page, `prepared@${latestRelease.slice(1)}`);
  await openHeld(page, '&world=three-nodes');
  await expectWorld(page, 'three-nodes');
});

/** Returns a finished lesson's session as it was when its second step began. */
function untilSecondStep(file: string): SessionFile {
  const { record: _, lesson, ...whole } = JSON.parse(readFileSync(file, 'utf8')) as SessionFile;
  const { id = '', moves = [] } = lesson ?? {};
  const until = moves.filter(({ move }) => move.do === 'begin')[1]?.at ?? 0;
  const kept = moves.filter(({ at, move }) => at < until || (at === until && move.do === 'begin'));
  const inputs = whole.inputs.filter(({ at }) => at < until);
  return { ...whole, until, inputs, lesson: { id, moves: kept } };
}

test('a lesson that was left on 1.33 continues on its new version', async ({ page }) => {
  test.slow();
  const errors = collectErrors(page);
  const id = 'one-too-many';
  const session = untilSecondStep(`tests/sessions/cd656bc/finished/${id}.json`);
  const stores = {
    drafts: { keys: [], values: [] },
    sessions: { keys: [`lesson/${id}`], values: [{ savedAt: 1, session }] },
  };
  await restoreStorage(page, { databases: { kubarium: { version: 1, stores } }, local: {} });
  await openLesson(page, id);
  await expect(page.locator('.version-note')).toContainText('You started on Kubernetes 1.33.');
  await expect(inPanel(page, '.task')).toContainText('nginx=nginx:1.28');
  await guess(page);
  await chooseHelp(page, 'Show me');
  await expect(page.locator('.version-note')).toHaveCount(0);
  await expect(page.locator('.reader')).toContainText('nginx=nginx:1.28');
  await expectWorld(page, 'three-nodes');
  await inPanel(page, '.foot button').last().click();
  await expect(page.locator('.version-note')).toBeVisible();
  await run(page, 'kubectl set image replicaset/day nginx=nginx:1.28');
  await finishStep(page);

  await click(page, `Continue on Kubernetes ${minorOf(latestRelease)}`);
  await click(page, 'Start');
  await expect(page.locator('.notice')).toContainText('You continue at this step');
  await expect(inPanel(page, '.task')).toContainText('nginx:1.31');
  expect(await page.evaluate('kubarium.world.director.files()')).not.toContain('my-files/day.yaml');
  await reloadHeld(page);
  await expectWorld(page, newestWorld);
  await expect(page.locator('.reader li.solved')).toHaveCount(2);
  await expect(page.locator('.reader .head li').nth(2)).toHaveAttribute('aria-current', 'step');
  await expect(page.locator('.version-note')).toHaveCount(0);
  expect(errors).toEqual([]);
});

test('the review of a task of 1.33 plays the solution on the new version', async ({ page }) => {
  test.slow();
  const { sessions } = JSON.parse(
    readFileSync('tests/sessions/63f09cf5/formats/ckad-1.exam.json', 'utf8'),
  );
  await page.goto(`./?lang=en${toFragment(Object.values(sessions)[0] as SessionFile)}`);
  await holdClock(page);
  await expectWorld(page, 'three-nodes');
  await click(page, /solution/i);
  await expectWorld(page, newestWorld);
  await click(page, 'Back to my cluster');
  await expectWorld(page, 'three-nodes');
});

test('an exam that was started on 1.33 opens its upgrade task there', async ({ page }) => {
  const now = Date.now();
  const attempt = {
    ...{ version: 1, exam: 'cka-1', seed: 1, isPractice: false, startedAt: now },
    ...{ current: 9, flagged: [], opened: [], answers: {}, owner: '', isOpen: false },
    clock: { usedMs: 0, seenAt: now, isPaused: false },
  };
  const local = { 'kubarium.exam.cka-1': JSON.stringify(attempt) };
  await restoreStorage(page, { databases: {}, local });
  await page.goto('./?lang=en#attempt=cka-1');
  await expect.poll(() => page.evaluate('kubarium.world.lesson?.step')).toBe('task');
  await expectWorld(page, 'three-nodes@1.33.0');
  await expect(page.getByText('The cluster runs Kubernetes')).toContainText(/v1.33.0.*v1.33.1/);
});
