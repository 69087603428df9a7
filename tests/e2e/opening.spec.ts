import { expect, type Page, test } from '@playwright/test';
import {
  advanceToCount,
  consoleText,
  inClusterView,
  readyPods,
  setSpeed,
  startCommand,
} from './page.ts';

/** Delays requests for some files until the returned function is called. */
async function hold(page: Page, files: RegExp): Promise<() => void> {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.context().route(files, async (route) => {
    await released;
    await route.continue();
  });
  return release;
}

test('shows the cluster before the worker has loaded, and runs what was typed meanwhile', async ({
  page,
}) => {
  const release = await hold(page, /director\.worker/);
  await page.goto('./?lang=en');
  await expect(inClusterView(page, /worker-2.*Ready/)).toBeVisible();
  await expect.poll(() => consoleText(page)).toContain('learner@laptop:~$');
  const recorded = await page.getByRole('treeitem').allInnerTexts();
  await startCommand(page, 'kubectl get nodes');
  await expect.poll(() => consoleText(page)).toContain('$ kubectl get nodes');
  const status = page.getByRole('status').filter({ hasText: 'Starting the cluster' });
  await expect(status).toContainText('Your command runs when the cluster is ready');
  release();
  await expect.poll(() => consoleText(page)).toMatch(/worker-2\s+Ready/);
  await expect(status).toHaveCount(0);
  // The recording matches the live world.
  expect(await page.getByRole('treeitem').allInnerTexts()).toEqual(recorded);
});

test('a first command needs no chunk, and a later one waits for its chunks', async ({ page }) => {
  const release = await hold(page, /chunk-/);
  await page.goto('./?lang=en');
  await startCommand(page, 'kubectl get nodes');
  await expect.poll(() => consoleText(page)).toMatch(/worker-2\s+Ready/);
  await startCommand(page, 'kubectl apply -f nginx-deployment.yaml');
  await startCommand(page, 'echo typed meanwhile');
  release();
  await advanceToCount(page, readyPods(page, 'nginx-deployment'), 3);
  await expect.poll(() => consoleText(page)).toMatch(/\ntyped meanwhile\s/);
  const text = await consoleText(page);
  expect(text.match(/deployment.apps\/nginx-deployment created/g)).toHaveLength(1);
  expect(text).not.toContain('could not be loaded');
});

test('a file that fails to load is requested again, and the page offers a reload', async ({
  page,
}) => {
  const missing = /director\.worker|chunk-/;
  const requested: string[] = [];
  await page.context().route(missing, async (route) => {
    requested.push(new URL(route.request().url()).pathname);
    await route.abort();
  });
  await page.goto('./?lang=en');
  const reload = page.getByRole('button', { name: 'Reload the page' });
  await expect(reload).toBeVisible();
  expect(requested).toHaveLength(2);

  await page.context().unroute(missing);
  await page.context().route(/chunk-/, (route) => route.abort());
  // The old page has the same controls.
  await Promise.all([page.waitForEvent('load'), reload.click()]);
  await setSpeed(page, '10');
  await startCommand(page, 'kubectl apply -f nginx-deployment.yaml');
  await expect(reload).toBeVisible();
  await page.context().unroute(/chunk-/);
  await expect.poll(() => consoleText(page)).toContain('nginx-deployment created');
  await expect(reload).toHaveCount(0);
});
