import { readFileSync, statSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from '@playwright/test';
import { sendFile } from '../../src/cli/bridge/static-files.ts';
import { findAssets, holdAssets } from './assets.ts';
import { atStep, chooseHelp, finishStep, guess, inPanel, press } from './lesson-panel.ts';
import {
  advanceToCount,
  consoleText,
  inClusterView,
  readyPods,
  startCommand,
  advanceUntil,
  collectErrors,
  holdClock,
  importFile,
  reloadHeld,
  run,
  setSpeed,
  storeText,
  waitUntilStored,
} from './page.ts';
import { expectSameHistoryInNode } from './same-history.ts';

test('a first visitor deletes a Pod before the worker has loaded, and nothing is stored @main', async ({
  page,
}) => {
  const errors = collectErrors(page);
  const release = await holdAssets(page, /director\.worker/);
  await page.goto('./?lang=en');
  await expect(readyPods(page, 'web-')).toHaveCount(3);
  await page.getByRole('button', { name: 'Delete a Pod' }).click();
  const story = page.locator('[data-healing]');
  await expect(story).toContainText('still loading');
  release();
  await advanceUntil(page, story.getByText('No visitor got an error'));
  // The recorded Pod exists in the live world.
  await expect.poll(() => consoleText(page)).toMatch(/pod "web-\S+" deleted/);
  await page.getByRole('button', { name: 'Delete another Pod' }).click();
  await advanceUntil(page, story.getByText('starts a new Pod'));

  await page.getByRole('button', { name: 'Just look around' }).click();
  await run(page, 'kubectl get pods');
  await expect.poll(() => consoleText(page)).toContain('No resources found');
  await expect(page.getByLabel('Speed')).toHaveValue('explain');
  await waitUntilStored(page, 'kubectl get pods');
  expect(await storeText(page)).not.toContain('example-web');
  expect(errors).toEqual([]);
});

test('the demo does not speak of visitors at a time before they came @release', async ({
  page,
}) => {
  await page.goto('./?lang=en');
  await holdClock(page);
  await page.getByRole('slider', { name: 'Position on the timeline' }).press('Home');
  const story = page.locator('[data-healing]');
  await expect(story).toContainText('no visitors yet');
  await story.getByRole('button', { name: 'Skip to the running website' }).click();
  await story.getByRole('button', { name: 'Delete a Pod' }).click();
  await advanceUntil(page, story.getByText('No visitor got an error'));
});

test('a command typed in the demo is kept, also when a starting point is opened @release', async ({
  page,
}) => {
  await page.goto('./?lang=en');
  await holdClock(page);
  await run(page, 'echo mine');
  await page.goto('./?lang=en#start=nothing');
  await expect(page.locator('.notice')).toContainText('There is no starting point');
  await page.goto('./?lang=en#start=database');
  await expect(page.locator('.notice')).toContainText('The previous one is in the Session menu');
  await waitUntilStored(page, 'example-database');
  await reloadHeld(page);
  await expect(inClusterView(page, /Pod db-0/).first()).toBeAttached();
  await expect(page.locator('.try')).toContainText('Redis keeps its data');
  await page.getByRole('button', { name: 'Session', exact: true }).click();
  await page.getByRole('button', { name: 'echo mine' }).click();
  await expect(readyPods(page, 'web-')).toHaveCount(3);
});

test('shows the cluster before the worker has loaded, and runs what was typed meanwhile', async ({
  page,
}) => {
  const release = await holdAssets(page, /^simulation-/);
  await page.goto('./?lang=en&empty');
  await expect(inClusterView(page, /worker-2.*Ready/)).toBeVisible();
  await expect.poll(() => consoleText(page)).toContain('learner@laptop:~$');
  const recorded = await page.getByRole('treeitem').allInnerTexts();
  await startCommand(page, 'kubectl get nodes');
  await expect.poll(() => consoleText(page)).toContain('$ kubectl get nodes');
  const status = page.getByRole('status').filter({ hasText: 'Downloading the simulation' });
  await expect(status).toContainText('Your command runs when the cluster is ready');
  release();
  await expect.poll(() => consoleText(page)).toMatch(/worker-2\s+Ready/);
  await expect(status).toHaveCount(0);
  // The recording matches the live world.
  expect(await page.getByRole('treeitem').allInnerTexts()).toEqual(recorded);
});

test('shows the progress of the download, and repeats one that is cut off @release', async ({
  page,
}) => {
  // Playwright's routes cannot send half a file, and turn the browser's cache off.
  const downloads: ServerResponse[] = [];
  const server = createServer(({ url = '/' }, out) => {
    if (!url.includes('/simulation-')) return void sendFile(resolve('dist'), url, out);
    const script = readFileSync(`dist${url}`);
    if (downloads.push(out) > 1) {
      // Like a host, it compresses. A private window caches no response above 6.25 MiB.
      const headers = {
        'content-type': 'text/javascript',
        'content-encoding': 'gzip',
        'cache-control': 'max-age=600',
      };
      return void out.writeHead(200, headers).end(gzipSync(script));
    }
    out.writeHead(200, { 'content-type': 'text/javascript', 'content-length': script.length });
    out.write(script.subarray(0, script.length * 0.405));
  });
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
  try {
    await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/?lang=en&empty`);
    const progress = page.getByRole('progressbar', { name: 'Downloading the simulation' });
    const [base, extras] = [/^simulation-.*js$/, /^extras-.*js$/].map(
      (name) => statSync(`dist/assets/${findAssets(name)[0]}`).size,
    );
    const percent = async () => Number(await progress.getAttribute('aria-valuenow'));
    await expect.poll(percent).toBeCloseTo((40 * base) / (base + extras), -0.5);
    await startCommand(page, 'kubectl apply -f nginx-deployment.yaml');
    await startCommand(page, 'echo typed meanwhile');
    downloads[0]?.destroy();
    await expect.poll(() => consoleText(page)).toContain('nginx-deployment created');
    await advanceToCount(page, readyPods(page, 'nginx-deployment'), 3);
    await expect.poll(() => consoleText(page)).toMatch(/\ntyped meanwhile\s/);
    expect((await consoleText(page)).match(/nginx-deployment created/g)).toHaveLength(1);
    await expect(progress).toHaveCount(0);
    // The worker itself started from the cache.
    expect(downloads).toHaveLength(2);
  } finally {
    server.close().closeAllConnections();
  }
});

test('keeps trying to download the worker, and offers a reload meanwhile @release', async ({
  page,
}) => {
  const worker = /director\.worker/;
  await page.context().route(worker, (route) => route.abort());
  await page.goto('./?lang=en&empty');
  const reload = page.getByRole('button', { name: 'Reload the page' });
  await expect(reload).toBeVisible();

  // A hotel's network answers with its login page.
  await page.context().route(worker, (route) => route.fulfill({ body: '<h1>Log in</h1>' }));
  // The old page has the same controls.
  await Promise.all([page.waitForEvent('load'), reload.click()]);
  await startCommand(page, 'kubectl get nodes');
  await expect(reload).toBeVisible();
  await expect(page.getByText('The download failed')).toBeVisible();
  await page.context().unroute(worker);
  await expect.poll(() => consoleText(page)).toMatch(/worker-2\s+Ready/);
  await expect(reload).toHaveCount(0);
});

test('Begin shows the first step before the worker has loaded, and a newer choice overtakes it @release', async ({
  page,
}) => {
  const errors = collectErrors(page);
  const release = await holdAssets(page, /director\.worker/);
  await page.goto('./?lang=en');
  await page.getByRole('button', { name: 'Begin' }).click();
  const task = inPanel(page, '.task');
  await expect(task).toContainText('A busy website');
  await expect(page.locator('.close-up')).toBeVisible();
  await expect(page.locator('.stage')).toBeHidden();
  await page.goBack();
  await expect(inPanel(page, '.welcome')).toBeVisible();
  await page.goForward();
  await expect(task).toContainText('A busy website');
  await startCommand(page, 'kubectl run stray --image=nginx');
  await expect(page.getByText('1 command waits')).toBeVisible();

  await page.goto('./?lang=en#lesson=your-first-pod');
  await expect(page.getByText('These commands did not run')).toContainText('stray');
  await guess(page);
  await chooseHelp(page);
  await chooseHelp(page);
  await press(page, '.command');
  await expect(inPanel(page, '.command')).toContainText('Waiting');
  await press(page, '.command');
  await expect(inPanel(page, '.foot')).toContainText('Preparing your cluster');
  release();
  await advanceUntil(page, inPanel(page, '.outcome'));
  await waitUntilStored(page, 'kubectl run web');
  expect(await storeText(page)).toContain('"prediction":"what-is-created"');
  await expect(inPanel(page, '.guess')).toContainText('You guessed');
  expect(await consoleText(page)).not.toMatch(/stray|AlreadyExists/);
  expect(errors).toEqual([]);
});

test('a refused file returns to the lesson that it overtook', async ({ page }) => {
  const errors = collectErrors(page);
  const session = JSON.parse(readFileSync('tests/sessions/37c7164/jobs.json', 'utf8'));
  const release = await holdAssets(page, /director\.worker/);
  const task = inPanel(page, '.task');
  await page.goto('./?lang=en#lesson=what-is-kubernetes');
  await expect(task).toContainText('A busy website');
  await importFile(page, JSON.stringify({ ...session, world: 'atlantis' }));
  await expect(task).toHaveCount(0);
  release();
  await expect(page.getByText('There is no cluster setup called')).toBeVisible();
  await atStep(page, 0);
  await run(page, 'kubectl get nodes');
  await finishStep(page);
  await waitUntilStored(page, 'run-a-container');
  expect(errors).toEqual([]);
});

test('an import that a refused file overtakes opens with its notice', async ({ page }) => {
  const errors = collectErrors(page);
  const session = JSON.parse(readFileSync('tests/sessions/37c7164/jobs.json', 'utf8'));
  const refused = JSON.stringify({ ...session, world: 'atlantis' });
  const lessonId = () => page.evaluate(() => kubarium.world.lessonId);
  const notice = page.locator('.notice');
  const release = await holdAssets(page, /director\.worker/);
  await page.goto('./?lang=en#lesson=what-is-kubernetes');
  await expect(inPanel(page, '.task')).toContainText('A busy website');
  await importFile(page, readFileSync('tests/sessions/cd656bc/your-first-pod.midway.json', 'utf8'));
  await expect.poll(lessonId).toBe('your-first-pod');
  await importFile(page, refused);
  await expect.poll(lessonId).toBeUndefined();
  release();
  await expect(notice).toContainText(/no cluster setup called.*saved.json: Session opened/s);
  await holdClock(page);
  await atStep(page, 1);

  // The lesson that is open by now keeps its step.
  await importFile(page, refused);
  await expect(notice).toHaveText(/no cluster setup called(?!.*Session opened)/s);
  await atStep(page, 1);
  expect(errors).toEqual([]);
});

test('a linked lesson keeps its text in place, and is not shown from its start to a returning learner @release', async ({
  page,
}) => {
  const worker = /director\.worker/;
  await page.context().route(worker, (route) => route.abort());
  await page.goto('./?lang=en#lesson=what-is-kubernetes');
  const text = await inPanel(page, '.task p').first().elementHandle();
  await page.waitForFunction(() =>
    [...document.fonts].some(
      ({ family, status }) => /Inter Variable/.test(family) && status === 'loaded',
    ),
  );
  await expect.poll(() => consoleText(page)).toContain('learner@laptop:~$');
  const box = await text?.boundingBox();
  await startCommand(page, 'kubectl get nodes');
  await expect(page.getByText('The download failed')).toBeVisible();
  await page.context().unroute(worker);
  await atStep(page, 0);
  expect(await text?.boundingBox()).toEqual(box);
  await finishStep(page);
  await waitUntilStored(page, 'run-a-container');

  // Without a snapshot, only the replay can tell the step.
  await page.addInitScript(() => {
    sessionStorage.removeItem('kubarium.picture');
    indexedDB.deleteDatabase('kubarium.snapshots');
  });
  const release = await holdAssets(page, worker);
  await page.reload();
  await expect(inPanel(page, '.body').getByText('Type your first commands')).toBeVisible();
  await expect(inPanel(page, '.task')).toHaveCount(0);
  release();
  await atStep(page, 1);
});

test('a control is busy while its press waits for code or for the worker @release', async ({
  page,
}) => {
  await holdAssets(page, /director\.worker/);
  const release = await holdAssets(page, /^PageHelp-/);
  await page.goto('./?lang=en&empty');
  const help = page.getByRole('button', { name: 'Help and shortcuts' });
  await help.click();
  await expect(help).toHaveAttribute('data-busy');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  release();
  await page.getByRole('dialog').press('Escape');
  await expect(page.locator('[data-busy]')).toHaveCount(0);
  const toggle = page.getByRole('button', { name: /^(Pause|Play)$/ });
  await toggle.click();
  await expect(toggle).toHaveAttribute('data-busy');
});

test('the demo and kubectl work without the extras, and helm waits for them @main', async ({
  page,
}) => {
  const errors = collectErrors(page);
  const release = await holdAssets(page, /^extras-.*js$/);
  await page.goto('./?lang=en');
  await holdClock(page);
  await page.getByRole('button', { name: 'Delete a Pod' }).click();
  await advanceUntil(page, page.getByText('No visitor got an error'));
  await run(page, 'kubectl get nodes');
  await expect.poll(() => consoleText(page)).toMatch(/worker-2\s+Ready/);

  await setSpeed(page, '1');
  await startCommand(page, 'echo once >> count; helm version');
  await expect.poll(() => page.evaluate('kubarium.world.playback.isSeeking')).toBe(true);
  await startCommand(page, 'wc -l count');
  release();
  await expect.poll(() => consoleText(page)).toMatch(/BuildInfo[^]*\n1 count/);
  await holdClock(page);
  await expectSameHistoryInNode(page);
  expect(errors).toEqual([]);
});

test('a failed download of the extras is repeated, and the lesson then opens @release', async ({
  page,
}) => {
  await page.context().route(/extras-/, (route) => route.fulfill({ body: '<h1>Log in</h1>' }));
  await page.goto('./?lang=en#lesson=what-is-kubernetes');
  await expect(page.getByRole('button', { name: 'Reload the page' })).toBeVisible();
  await page.context().unrouteAll();
  await expect(page.locator('[data-open=true]')).toBeAttached();
  await expect(page.getByRole('button', { name: 'Reload the page' })).toHaveCount(0);
});
