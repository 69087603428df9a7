/** Saving sessions in the browser, and what happens when storage fails. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { expect, test } from '@playwright/test';
import { holdAssets } from './assets.ts';
import {
  consoleText,
  inClusterView,
  openHeld,
  openPage,
  readyPods,
  reloadHeld,
  run,
  setSpeed,
  startCommand,
  waitForPrompt,
  waitUntilStored,
} from './page.ts';

const create = async (page: Page, name: string): Promise<void> => {
  await run(page, `kubectl create deployment ${name} --image=nginx:1.27`);
  await expect(inClusterView(page, new RegExp(`^Deployment ${name}`))).toBeAttached();
  await waitUntilStored(page, `deployment ${name}`);
};

test('two tabs continue the same session without overwriting each other', async ({ page }) => {
  await openHeld(page);
  await create(page, 'first');
  const other = await page.context().newPage();
  await openHeld(other);
  await expect(inClusterView(other, /^Deployment first/)).toBeAttached();
  await create(other, 'second');
  await page.bringToFront();
  await create(page, 'third');
  await other.bringToFront();
  await other.reload();
  await expect(inClusterView(other, /^Deployment second/)).toBeAttached();
  await expect(inClusterView(other, /^Deployment third/)).toHaveCount(0);

  // A session that is open in another tab can be continued here too.
  await other.getByRole('button', { name: 'Session', exact: true }).click();
  await other.getByRole('button', { name: /^kubectl create deployment third/ }).click();
  await expect(inClusterView(other, /^Deployment third/)).toBeAttached();
});

test('the database is reopened after the browser closes it in the background @release', async ({
  page,
}) => {
  await page.addInitScript(() => {
    const open = IDBFactory.prototype.open;
    const opened: IDBDatabase[] = [];
    IDBFactory.prototype.open = function (...words) {
      const request = open.apply(this, words);
      request.addEventListener('success', () => opened.push(request.result));
      return request;
    };
    Object.assign(globalThis, { closeAll: () => opened.splice(0).forEach((db) => db.close()) });
  });
  await openHeld(page);
  await create(page, 'before');
  await page.evaluate(() => (globalThis as unknown as { closeAll: () => void }).closeAll());
  await create(page, 'after');
  await page.reload();
  await expect(inClusterView(page, /^Deployment before/)).toBeAttached();
  await expect(inClusterView(page, /^Deployment after/)).toBeAttached();
});

test('the page opens even if IndexedDB never responds @release', async ({ page }) => {
  await page.addInitScript(() => {
    IDBFactory.prototype.open = () => new EventTarget() as IDBOpenDBRequest;
  });
  await openHeld(page);
  await run(page, 'echo still here');
  await expect.poll(() => consoleText(page)).toMatch(/\nstill here\s/);
  await expect(page.locator('.notice')).toContainText('does not allow the page to save');
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Export progress' }).click();
  expect(readFileSync(await (await download).path(), 'utf8')).toContain('"text":"echo still here"');
});

test('the session is restored even if IndexedDB responds slowly @release', async ({ page }) => {
  await openHeld(page);
  await create(page, 'mine');
  await page.addInitScript(() => {
    const { addEventListener } = EventTarget.prototype;
    IDBOpenDBRequest.prototype.addEventListener = function (type: string, listener: unknown) {
      const hear = listener as (event: Event) => void;
      const late = (event: Event): unknown => setTimeout(() => hear(event), 3_000);
      addEventListener.call(this, type, type === 'success' ? late : hear);
    };
  });
  await page.reload();
  await expect(inClusterView(page, /^Deployment mine/)).toBeAttached();
});

test('a corrupt saved session starts a new cluster and can still be downloaded', async ({
  page,
}) => {
  await openHeld(page);
  await create(page, 'mine');
  // Leave the app first, or its next save would repair the session.
  await page.goto('./favicon.svg');
  await page.evaluate(async () => {
    const db = await new Promise<IDBDatabase>((resolve) => {
      const request = indexedDB.open('kubarium');
      request.addEventListener('success', () => resolve(request.result));
    });
    const sessions = db.transaction('sessions', 'readwrite').objectStore('sessions');
    await new Promise((resolve) => {
      const cursor = sessions.openCursor();
      cursor.addEventListener('success', () => {
        const { value } = cursor.result as IDBCursorWithValue;
        const inputs = [{ at: 'yesterday' }];
        const put = cursor.result?.update({ ...value, session: { ...value.session, inputs } });
        put?.addEventListener('success', resolve);
      });
    });
    db.close();
  });
  await page.goto('./?lang=en');
  await expect(page.locator('.notice')).toContainText('could not be opened');
  await expect(inClusterView(page, /^worker-1/)).toBeAttached();
  await expect(inClusterView(page, /^Deployment mine/)).toHaveCount(0);
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download' }).click();
  expect((await download).suggestedFilename()).toBe('kubarium-damaged.json');
});

test('a rewound session reopens at that time and keeps its later history', async ({ page }) => {
  await openHeld(page);
  await create(page, 'early');
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await page.getByRole('slider', { name: 'Position on the timeline' }).focus();
  await page.keyboard.press('Home');
  await expect(inClusterView(page, /^Deployment early/)).toHaveCount(0);
  // Until the replay has finished, the page shows a snapshot.
  await reloadHeld(page);
  await expect(inClusterView(page, /^worker-1/)).toBeAttached();
  await expect(inClusterView(page, /^Deployment early/)).toHaveCount(0);
  await page.getByRole('slider', { name: 'Position on the timeline' }).focus();
  await page.keyboard.press('End');
  await expect(inClusterView(page, /^Deployment early/)).toBeAttached();
});

test('a reload keeps the speed and shows the last state until the replay is finished @release', async ({
  page,
}) => {
  await openPage(page);
  await setSpeed(page, '5');
  await create(page, 'mine');
  await expect(readyPods(page, 'mine')).toHaveCount(1);

  const release = await holdAssets(page, /director\.worker/);
  await page.reload();
  await expect(readyPods(page, 'mine')).toHaveCount(1);
  await expect(page.getByText('Replaying…', { exact: true })).toBeVisible();
  await expect(page.locator('[data-open=false]')).toBeAttached();
  await expect.poll(() => consoleText(page)).toContain('deployment.apps/mine created');
  await startCommand(page, 'echo typed meanwhile');
  release();
  await expect.poll(() => consoleText(page)).toMatch(/\ntyped meanwhile\s/);
  await expect(page.locator('[data-open=true]')).toBeAttached();
  await expect(page.getByLabel('Speed')).toHaveValue('5');

  // A paused session stays paused. A line that is not stored yet would run again, and resume it.
  await waitUntilStored(page, '"text":"echo typed meanwhile"');
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  await page.reload();
  await waitForPrompt(page);
  await expect(page.getByText('Replaying…', { exact: true })).toBeHidden();
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  await expect(readyPods(page, 'mine')).toHaveCount(1);
});

test('a long replay shows its progress, echoes what is typed, and can be cancelled @release', async ({
  page,
}) => {
  await openPage(page);
  const [epoch, year] = [Date.UTC(2026, 0, 5), 365 * 86_400_000];
  const input = { type: 'line', terminal: 'console', text: 'curl 10.244.1.2' };
  const session = { format: 'kubarium-session', version: 1, world: 'one-node', seed: 1 };
  const text = JSON.stringify({ ...session, epoch, inputs: [{ at: year, input }], until: year });
  await page.getByRole('button', { name: 'Session', exact: true }).click();
  const chooser = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: 'Import a file' }).click();
  const file = { name: 'year.json', mimeType: 'application/json', buffer: Buffer.from(text) };
  await (await chooser).setFiles(file);

  const bar = page.getByRole('progressbar', { name: 'Replaying…' });
  await expect(bar).toHaveAttribute('aria-valuetext', /^Replaying your session: .* of 8760:00:00$/);
  const before = await bar.getAttribute('aria-valuenow');
  await expect(bar).not.toHaveAttribute('aria-valuenow', before ?? '');
  await expect(page.getByRole('status').filter({ hasText: 'You can start typing' })).toBeAttached();
  await startCommand(page, 'echo typed meanwhile');
  await expect.poll(() => consoleText(page)).toContain('$ echo typed meanwhile');

  // The line was meant for the cancelled session, so it does not run in the earlier one.
  await page.getByRole('button', { name: 'Cancel' }).click();
  await expect(bar).toHaveCount(0);
  await expect.poll(() => consoleText(page)).not.toContain('typed meanwhile');
  await expect(page.getByText('These commands did not run')).toContainText('echo typed meanwhile');
});

test('the first work asks for persistent storage, and a button asks again', async ({ page }) => {
  await page.addInitScript(() => {
    // The first two requests are refused, and the third is granted.
    let requests = 0;
    navigator.storage.persist = async () => ++requests > 2;
  });
  await openHeld(page);
  await create(page, 'mine');
  await page.evaluate('kubarium.world.sessions.saveNow()');
  await page.getByRole('button', { name: 'Session', exact: true }).click();
  await page.getByRole('button', { name: 'Stored work' }).click();
  const warning = page.locator('.storage-warning');
  const ask = warning.getByRole('button', { name: 'Ask the browser to keep my work' });
  await ask.click();
  await expect(warning).toContainText(/Home Screen.*did not agree/s);
  await ask.click();
  await expect(warning).toHaveText(/^\s*The browser has agreed/);
});
