/** A site with a real build of an earlier release is updated to this build, while a learner is in a lesson. */
import { expect, type Locator, type Page } from '@playwright/test';
import { answerQuestions, atStep, finishStep, guess, inPanel } from './lesson-panel.ts';
import {
  advance,
  advanceUntil,
  openLesson,
  readyPods,
  reloadHeld,
  run,
  showNodes,
  startCommand,
  waitUntilStored,
} from './page.ts';
import { buildCommit, hasCommit } from './released-build.ts';
import { fileIn, installWorker, scriptIn, test } from './static-host.ts';

/** `notice` is what this build says when it opens that release's session. */
const releases = {
  '1.0.0': {
    commit: 'b20d641b749683e9f4397b7cc8a83117ecbce48d',
    notice: 'keeps the earlier model of CPU and memory',
  },
  '1.1.0': { commit: '681b9d90ef862cc3731b93ac0350352924db7a66', notice: undefined },
};
type Release = keyof typeof releases;

// One worker runs these tests, so each release is built once.
test.describe.configure({ mode: 'default' });

/** Returns the folder with the release's page. Skips the test if this copy lacks its commit. */
function buildRelease(release: Release): string {
  const { commit } = releases[release];
  const reason = `The update from ${release} is not tested: this copy lacks commit ${commit}. Use a full clone.`;
  const isMissing = !hasCommit(commit);
  if (isMissing) console.warn(reason);
  test.skip(isMissing, reason);
  test.setTimeout(900_000);
  return buildCommit(commit);
}

const output = (page: Page, terminal: number, hasText: string | RegExp): Locator =>
  page.locator(`#terminal-${terminal} .xterm-rows`, { hasText });

const expectBuild = (page: Page, folder: string): Promise<void> =>
  expect(page.locator('script[type=module]')).toHaveAttribute('src', `./${scriptIn(folder)}`);

/** Solves two steps. The second is done in an open ssh, beside a watch, after the session got its record. */
async function startLesson(page: Page, released: string): Promise<void> {
  await openLesson(page, 'what-is-kubernetes');
  await expectBuild(page, released);
  await atStep(page, 0);
  await run(page, 'kubectl get nodes');
  await finishStep(page);
  await atStep(page, 1);
  await guess(page);
  await run(page, 'kubectl get pods');
  await waitUntilStored(page, '"record"');
  await startCommand(page, 'kubectl get pods -w');
  await advance(page, 1_000);
  await page.keyboard.press('Alt+Shift+Enter');
  await advanceUntil(page, output(page, 2, '$'));
  await enter(page, 'ssh control-plane', '@control-plane');
  await enter(page, 'kubectl run web --image=nginx', 'pod/web created');
  await finishStep(page);
  await atStep(page, 2);
  await enter(page, 'kubectl create deployment mine --image=nginx --replicas=3', 'mine created');
  await advanceUntil(page, readyPods(page, 'mine').nth(2));
  await enter(page, 'echo kept-$((6*7)) > note; echo done-$?', 'done-0');
  await waitUntilStored(page, '> note');
}

/** Enters a command in the second terminal, and waits for its output. */
async function enter(page: Page, command: string, expected: string): Promise<void> {
  await page.locator('#terminal-2 .xterm-screen').click();
  await page.keyboard.insertText(command);
  await page.keyboard.press('Enter');
  await advanceUntil(page, output(page, 2, expected));
}

const podNames = async (page: Page): Promise<string[]> =>
  (await readyPods(page, '(web|mine)').allTextContents())
    .map((text) => /Pod \S+/.exec(text)![0])
    .toSorted();

/** Checks that the steps, Pods, file and both terminals are as they were left, and finishes the lesson. */
async function finishLesson(page: Page, release: Release, pods: readonly string[]): Promise<void> {
  await expectBuild(page, 'dist');
  await atStep(page, 2);
  await advance(page, 5_000);
  await showNodes(page);
  expect(pods).toHaveLength(4);
  await expect.poll(() => podNames(page)).toEqual(pods);
  const { notice } = releases[release];
  if (notice !== undefined) {
    await expect(page.locator('.notice')).toContainText(notice);
    await page.locator('.notice').getByRole('button').last().click();
  }
  await expect(page.locator('.notice')).toHaveCount(0);
  await enter(page, 'echo $(hostname) $(cat note)', 'control-plane kept-42');
  await answerQuestions(page);
  await finishStep(page);
  await atStep(page, 3);
  await enter(page, 'kubectl run cache --image=redis', 'pod/cache created');
  await advanceUntil(page, output(page, 1, /cache\s+1\/1/));
  await finishStep(page);
  await expect(inPanel(page, '.foot .next')).toBeVisible();
  await page.getByRole('button', { name: 'Session', exact: true }).click();
  await page.getByRole('button', { name: 'Stored work' }).click();
  await expect(page.getByRole('dialog')).toContainText('4 steps solved');
}

/** Changes the hash in each stored record, as if the simulation had changed. Returns how many there were. */
async function changeRecordHashes(): Promise<number> {
  const result = <T>(request: IDBRequest<T>): Promise<T> =>
    new Promise((resolve) => request.addEventListener('success', () => resolve(request.result)));
  const db = await result(indexedDB.open('kubarium'));
  const store = db.transaction('sessions', 'readwrite').objectStore('sessions');
  let count = 0;
  for (const key of await result(store.getAllKeys())) {
    const stored = await result(store.get(key));
    const mark = stored.session.record?.mark;
    if (mark === undefined) continue;
    mark.hash = mark.hash.replace(/^./, (digit: string) => (digit === '0' ? '1' : '0'));
    store.put(stored, key);
    count += 1;
  }
  await new Promise((resolve) => store.transaction.addEventListener('complete', resolve));
  db.close();
  return count;
}

for (const release of ['1.0.0', '1.1.0'] as const) {
  test(`a lesson with two busy terminals survives an update from ${release} with stale and missing files`, async ({
    page,
    host,
  }) => {
    const released = buildRelease(release);
    host.folder = released;
    await startLesson(page, released);
    const pods = await podNames(page);
    expect(await installWorker(page)).toBe(true);

    host.folder = 'dist';
    for (const file of ['index.html', 'browser-check.js', scriptIn('dist')]) {
      host.answers.clear();
      host.answers.set(file, fileIn(released, file));
      expect(await installWorker(page), `the install without the new ${file}`).toBe(false);
    }
    await reloadHeld(page);
    await expectBuild(page, released);
    await atStep(page, 2);

    host.answers.clear();
    await expect.poll(() => installWorker(page), { timeout: 200_000 }).toBe(true);
    host.isUnreachable = true;
    // The open page of the earlier release still loads its own chunks.
    await page.getByRole('button', { name: 'Help and shortcuts' }).click();
    await expect(page.getByRole('link', { name: 'Licences and credits' })).toBeVisible();
    await reloadHeld(page);
    await finishLesson(page, release, pods);
  });
}

test('a white page of 1.0.0 recovers, and its lesson survives a changed simulation', async ({
  page,
  host,
}) => {
  const released = buildRelease('1.0.0');
  host.folder = released;
  // The worker of 1.0.0 caches an earlier page, whose script is gone.
  const stale = String(fileIn(released, 'index.html').body).replace(
    scriptIn(released),
    'assets/gone.js',
  );
  page.once('domcontentloaded', () => host.answers.set('index.html', { body: stale }));
  await startLesson(page, released);
  const pods = await podNames(page);
  expect(await installWorker(page)).toBe(true);

  host.answers.clear();
  await page.reload();
  await expect(page.locator('script[src$="gone.js"]')).toBeAttached();
  expect(await page.evaluate(changeRecordHashes)).toBeGreaterThan(0);

  // No script runs on this page. The browser itself looks for a new worker after a visit.
  host.folder = 'dist';
  await page.addInitScript(() =>
    navigator.serviceWorker.addEventListener(
      'controllerchange',
      () => (document.title = 'updated'),
    ),
  );
  await page.reload();
  await expect(page).toHaveTitle('updated', { timeout: 200_000 });
  await reloadHeld(page);
  await finishLesson(page, '1.0.0', pods);
});
