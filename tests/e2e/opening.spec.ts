import { expect, type Page, test } from '@playwright/test';
import {
  advanceToCount,
  consoleText,
  inClusterView,
  readyPods,
  setSpeed,
  startCommand,
} from './page.ts';

/** Holds back files of the page until they are let go. */
async function hold(page: Page, files: RegExp): Promise<() => void> {
  let letGo = (): void => undefined;
  const isFree = new Promise<void>((resolve) => (letGo = resolve));
  await page.context().route(files, async (route) => {
    await isFree;
    await route.continue();
  });
  return letGo;
}

test('the cluster is seen before the world is here, and what is typed meanwhile is run', async ({
  page,
}) => {
  const letGo = await hold(page, /director\.worker/);
  await page.goto('./?lang=en');
  await expect(inClusterView(page, /worker-2.*Ready/)).toBeVisible();
  await expect.poll(() => consoleText(page)).toContain('learner@laptop:~$');
  const recorded = await page.getByRole('treeitem').allInnerTexts();
  await startCommand(page, 'kubectl get nodes');
  await expect.poll(() => consoleText(page)).toContain('$ kubectl get nodes');
  const said = page.getByRole('status').filter({ hasText: 'Starting the cluster' });
  await expect(said).toContainText('Your command runs when the cluster is ready');
  letGo();
  await expect.poll(() => consoleText(page)).toMatch(/worker-2\s+Ready/);
  await expect(said).toHaveCount(0);
  // What was shown is what the world itself says.
  expect(await page.getByRole('treeitem').allInnerTexts()).toEqual(recorded);
});

test('a first command needs the first file only; what needs more waits for the rest', async ({
  page,
}) => {
  const letGo = await hold(page, /rest-|descriptions-/);
  await page.goto('./?lang=en');
  await startCommand(page, 'kubectl get nodes');
  await expect.poll(() => consoleText(page)).toMatch(/worker-2\s+Ready/);
  await startCommand(page, 'kubectl apply -f nginx-deployment.yaml');
  await startCommand(page, 'echo typed meanwhile');
  letGo();
  await advanceToCount(page, readyPods(page, 'nginx-deployment'), 3);
  // What screen readers are told follows the screen by up to a second.
  await expect.poll(() => consoleText(page)).toMatch(/\ntyped meanwhile\s/);
  const text = await consoleText(page);
  expect(text.match(/deployment.apps\/nginx-deployment created/g)).toHaveLength(1);
  expect(text).not.toContain('still to come');
});

test('what does not arrive is asked for again, then said, and there is a way on', async ({
  page,
}) => {
  const missing = /director\.worker|rest-/;
  const asked: string[] = [];
  await page.context().route(missing, async (route) => {
    asked.push(new URL(route.request().url()).pathname);
    await route.abort();
  });
  await page.goto('./?lang=en');
  const reload = page.getByRole('button', { name: 'Reload the page' });
  await expect(reload).toBeVisible();
  expect(asked).toHaveLength(2);

  await page.context().unroute(missing);
  await page.context().route(/rest-/, (route) => route.abort());
  await reload.click();
  await setSpeed(page, '10');
  await startCommand(page, 'kubectl apply -f nginx-deployment.yaml');
  await expect(reload).toBeVisible();
  await page.context().unroute(/rest-/);
  await expect.poll(() => consoleText(page)).toContain('nginx-deployment created');
  await expect(reload).toHaveCount(0);
});
