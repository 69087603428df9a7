/** Browser storage and shared links from earlier releases still open. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { expect, test } from '@playwright/test';
import { toFragment } from '../../src/app/session/share.ts';
import type { SessionFile } from '../../src/session/session-file.ts';
import type { BrowserStore } from '../../tools/sessions/browser-store.ts';
import {
  advanceToCount,
  consoleField,
  consoleText,
  holdClock,
  inClusterView,
  readyPods,
} from './page.ts';

const all = 'tests/sessions';
const releases = readdirSync(all).filter((name) => existsSync(join(all, name, 'links.txt')));

/** Expects the Deployments and Pod counts that were recorded for a session. */
async function expectRecordedState(page: Page, recording: string): Promise<void> {
  const pods = new Map<string, number>();
  for (const line of readFileSync(`${recording}.state.txt`, 'utf8').split('\n')) {
    const [kind, namespace, object = ''] = line.split(' ');
    // The cluster view counts the provisioner among the system's Pods, and folds it away.
    if (namespace === 'local-path-storage') continue;
    if (kind === 'Deployment')
      await expect(inClusterView(page, `Deployment ${object}`)).toBeAttached();
    if (kind !== 'Pod') continue;
    const stem = object.replace(/-\w{5}$/, '-');
    pods.set(stem, (pods.get(stem) ?? 0) + 1);
  }
  for (const [stem, count] of pods) await advanceToCount(page, readyPods(page, stem), count);
}

for (const release of releases) {
  const folder = join(all, release);
  const read = (file: string): string => readFileSync(join(folder, file), 'utf8');

  test.describe(`a link from release ${release} opens with its recorded objects`, () => {
    for (const line of read('links.txt').trim().split('\n')) {
      const [name = '', hash = ''] = line.split(' ');
      test(name, async ({ page }) => {
        await page.goto(`./?lang=en${hash}`);
        await expectRecordedState(page, join(folder, name));
      });
    }
  });

  test(`browser storage from release ${release} restores the session, command history and settings`, async ({
    page,
  }) => {
    const store = JSON.parse(read('browser-store.json')) as BrowserStore;
    await page.route('**/before', (route) => route.fulfill({ contentType: 'text/html', body: '' }));
    await page.goto('./before');
    await page.evaluate(restoreStorage, store);
    await page.goto('./');
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'chart');
    await expect(inClusterView(page, 'Deployment two')).toBeAttached();
    const { pace } = JSON.parse(store.local['kubarium.moment'] ?? '') as { pace: number | string };
    await expect(page.getByLabel('Speed')).toHaveValue(String(pace));
    await advanceToCount(page, readyPods(page, 'two-'), 3);
    await expect.poll(() => consoleText(page)).toContain('deployment.apps/two scaled');
    await consoleField(page).press('ArrowUp');
    const typed = JSON.parse(store.local['kubarium.history'] ?? '') as readonly string[];
    await expect.poll(() => consoleText(page)).toMatch(new RegExp(`\\$ ${typed.at(-1)}\\s*$`));
  });
}

test('lessons of cd656bc stay finished, and one left midway opens at its step', async ({
  page,
}) => {
  const read = (file: string) => JSON.parse(readFileSync(join(all, 'cd656bc', file), 'utf8'));
  const local = read('local-storage.json') as BrowserStore['local'];
  const midway = { savedAt: 1, session: read('your-first-pod.midway.json') };
  const stores = {
    drafts: { keys: [], values: [] },
    sessions: { keys: ['lesson/your-first-pod'], values: [midway] },
  };
  await page.route('**/before', (route) => route.fulfill({ contentType: 'text/html', body: '' }));
  await page.goto('./before');
  await page.evaluate(restoreStorage, { version: 1, stores, local });
  await page.goto('./#lesson=your-first-pod');
  await holdClock(page);
  await expect(page.locator('.reader .head li').nth(1)).toHaveAttribute('aria-current', 'step');
  await expect(readyPods(page, 'web')).toHaveCount(1);

  await page.getByRole('link', { name: 'Lessons', exact: true }).click();
  const entry = (status: string, id: string) =>
    page.locator(`li.entry.${status}:has(a.title[href$="=${id}"])`).first();
  for (const id of ['your-first-pod', 'a-pod-drifts-away', 'pull-the-plug']) {
    await expect(entry('finished', id)).toBeVisible();
  }
  await expect(entry('started', 'not-ready')).toContainText(/1 of \d/);
});

test('a session that now replays differently shows a notice and can be downloaded unchanged', async ({
  page,
}) => {
  const input = { type: 'line', terminal: 'console', text: 'kubectl get bananas' } as const;
  const session: SessionFile = {
    format: 'kubarium-session',
    version: 1,
    world: 'three-nodes',
    seed: 1,
    epoch: 1_767_599_880_000,
    inputs: [{ at: 121_000, input }],
    until: 130_000,
    // In the version that saved the session, no command failed.
    record: { mark: { at: 130_000, hash: 'another' }, book: {}, failed: [] },
  };
  await page.goto(`./?lang=en${toFragment(session)}`);
  await expect(page.locator('.notice')).toContainText(
    'What is different now: • “kubectl get bananas” worked then and fails now.',
  );
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download' }).click();
  const file = await (await download).path();
  expect(JSON.parse(readFileSync(file, 'utf8'))).toEqual(session);
});

/** Writes recorded data to localStorage and IndexedDB. Runs in the page. */
async function restoreStorage({ version, stores, local }: BrowserStore): Promise<void> {
  for (const [key, value] of Object.entries(local)) localStorage.setItem(key, value);
  const request = indexedDB.open('kubarium', version);
  request.addEventListener('upgradeneeded', () => {
    for (const [name, { keys, values }] of Object.entries(stores)) {
      const store = request.result.createObjectStore(name);
      for (const [i, key] of keys.entries()) store.put(values[i], key as string);
    }
  });
  await new Promise((resolve) => request.addEventListener('success', resolve));
  request.result.close();
}
