import { type ChildProcess, spawn } from 'node:child_process';
import { expect, test } from '@playwright/test';
import {
  advanceUntil,
  collectErrors,
  consoleText,
  holdClock,
  inClusterView,
  run,
  showNodes,
} from './page.ts';

let serving: ChildProcess | undefined;
test.afterEach(() => serving?.kill('SIGINT'));

/** Starts `kubarium serve`, and returns its output lines by their first word. */
function serve(): Promise<Map<string, string>> {
  const args = ['bin/kubarium.js', 'serve', '--http', '--port', '0', '--api-port', '0'];
  const child = spawn(process.execPath, args, {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  serving = child;
  return new Promise((resolve, reject) => {
    let printed = '';
    child.stdout.on('data', (data: Buffer) => {
      printed += data.toString();
      if (!printed.includes('Ctrl-C')) return;
      const lines = printed.matchAll(/^(\w+) +(.*)$/gm);
      resolve(new Map([...lines].map(([, name, value]) => [name ?? '', value ?? ''])));
    });
    child.on('exit', () => reject(new Error(`serve ended: ${printed}`)));
  });
}

test('the page shows the served cluster and shares changes with API clients', async ({ page }) => {
  const printed = await serve();
  const errors = collectErrors(page);
  await page.goto(printed.get('app') ?? '');
  await expect(page.locator('[data-tree="machine/worker-1"]')).toBeAttached();
  await expect.poll(() => consoleText(page)).toContain('$');

  // The page shows an API client's changes.
  const pods = `${printed.get('API')}/api/v1/namespaces/default/pods`;
  const body = JSON.stringify({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'from-outside' },
    spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] },
  });
  const headers = { 'content-type': 'application/json' };
  const answer = await fetch(pods, { method: 'POST', headers, body });
  expect(answer.status).toBe(201);
  await inClusterView(page, /^Pod from-outside.*Running/).press('Enter');
  await page.locator('#tab-close-up').click();
  await expect(page.locator('.subject-picture')).toContainText('nginx:1.27');
  await page.getByRole('button', { name: 'Close this close-up' }).click();
  await page.keyboard.press('Escape');

  // API clients see the page's changes.
  await run(page, 'kubectl delete pod from-outside --now');
  await expect.poll(async () => (await fetch(`${pods}/from-outside`)).status).toBe(404);
  await expect(inClusterView(page, /^Pod from-outside/)).toHaveCount(0);

  await page.getByRole('button', { name: 'Step back' }).click();
  await page.getByRole('button', { name: 'Back to the latest moment' }).click();
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();

  expect(errors).toEqual([]);
  serving?.kill('SIGINT');
  await expect(page.locator('.notice')).toContainText('connection to the cluster is lost');
});

test('a lesson that is started from a served page runs in its own cluster @release', async ({
  page,
}) => {
  const printed = await serve();
  await page.goto(printed.get('app') ?? '');
  const [own] = await Promise.all([
    page.waitForEvent('popup'),
    page.getByRole('link', { name: 'Begin' }).click(),
  ]);
  const errors = collectErrors(own);
  await expect(own.locator('.reader .task')).toBeVisible();
  await holdClock(own);
  await run(own, 'kubectl run web --image=nginx');
  await showNodes(own);
  await advanceUntil(own, inClusterView(own, /^Pod web.*Running/));
  const pods = await fetch(`${printed.get('API')}/api/v1/namespaces/default/pods`);
  expect(await pods.json()).toMatchObject({ items: [] });
  expect(errors).toEqual([]);
});
