/** A live class, on an address that is no secure context, as on a local network. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { atStep, guess } from './lesson-panel.ts';
import { holdClock, inClusterView, run, storeText } from './page.ts';

// The server accepts an IP address as its host. This one is not a secure context, and
// playwright.config.ts maps it to loopback.
const host = '0.0.0.0';

let server: ChildProcess | undefined;
test.afterEach(() => server?.kill('SIGINT'));

/** Starts `kubarium classroom`, and returns the board's address. */
async function start(port: string, pack = 'tests/fixtures/pack-version-1.json'): Promise<URL> {
  const data = test.info().outputPath('class');
  const words = ['classroom', pack, '--port', port, '--data', data];
  const child = spawn(process.execPath, ['bin/kubarium.js', ...words], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  server = child;
  const [printed] = await Promise.race([once(child.stdout, 'data'), once(child, 'exit')]);
  return new URL(/^board +(\S+)/m.exec(String(printed))?.[1]?.replace('127.0.0.1', host) ?? '');
}

test('a learner works through a restart, and the board shows a read-only copy', async ({
  page,
  browser,
}) => {
  const address = await start('0');
  const errors: string[] = [];
  page.on('pageerror', ({ message }) => errors.push(message));
  await page.goto(address.origin);
  await holdClock(page);
  expect(await page.evaluate(() => isSecureContext)).toBe(false);
  await expect(page.getByRole('dialog')).toContainText('a read-only copy of your cluster');
  await page.getByLabel('Your name').fill('<b>Anna</b>');
  await page.getByRole('button', { name: 'Join', exact: true }).click();
  await page.getByRole('button', { name: 'In class' }).click();
  await expect(page.getByRole('dialog')).toContainText('All lessons are downloaded');
  await page.keyboard.press('Escape');

  // The lesson and kubectl are first used while the server is down.
  server?.kill('SIGKILL');
  await page.evaluate(() => (location.hash = '#lesson=your-first-pod'));
  await atStep(page, 0);
  await guess(page);
  await run(page, 'kubectl run web --image=no-such-image');
  await expect(page.getByRole('button', { name: 'Class offline' })).toBeVisible();
  expect((await start(address.port)).href).toBe(address.href);

  const teacher = await browser.newPage();
  teacher.on('pageerror', ({ message }) => errors.push(message));
  await teacher.goto(`${address.origin}/?board`);
  await expect(teacher.getByRole('alert')).toContainText('It contains the secret');
  await teacher.goto(address.href);
  const row = teacher.getByRole('link', { name: '<b>Anna</b>' });
  await expect(row).toContainText(
    /Step 1 of \d+ ·\s+Pods.*Goal: Your Pod runs nginx and is ready/s,
  );
  await expect(teacher.locator('article')).toContainText('What exists at that moment?');
  await expect(teacher.locator('article b', { hasText: '1' })).toHaveCount(1);
  expect(teacher.url()).not.toContain('secret');

  const unsent = () => page.evaluate(() => localStorage.getItem('kubarium.class'));
  await expect.poll(unsent).toContain('"unsent":{}');
  await row.click();
  await expect(teacher.locator('pre')).toContainText('pod/web created');
  await expect(inClusterView(teacher, /^Pod web/)).toBeAttached();
  await teacher.getByRole('button', { name: /^Undo/ }).click();
  await expect(teacher.locator('.notice')).toContainText('This is a read-only copy');
  expect(await storeText(teacher)).toBe('');
  const keys = await teacher.evaluate(() => Object.keys(localStorage));
  expect(keys.join()).not.toMatch(/progress|finished|moment/);
  await teacher.close();
  expect(errors).toEqual([]);
});

test('a class of 63f09cf5 keeps its learner, with their answer and sessions', async ({ page }) => {
  const formats = 'tests/sessions/63f09cf5/formats';
  cpSync(`${formats}/classroom`, test.info().outputPath('class'), { recursive: true });
  await page.goto((await start('0', `${formats}/pack.json`)).href);
  await expect(page.locator('.board li a strong')).toHaveText(['Learner 甲']);
  await expect(page.locator('article')).toContainText('What happens to the two existing Pods?');
  await expect(page.locator('article b', { hasText: '1' })).toHaveCount(1);

  // tests/sessions/lessons.test.ts replays these sessions to the end of their lessons.
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download' }).click();
  const files = Object.values(unzipSync(readFileSync(await (await download).path())));
  const sessions = files.map((bytes) => JSON.parse(strFromU8(bytes)));
  for (const id of ['helm', 'scale-web']) {
    const stored = readFileSync(
      `${formats}/classroom/learners/4e68ac6fbbce/sessions/${id}.json`,
      'utf8',
    );
    expect(sessions.find(({ lesson }) => lesson?.id === id)).toMatchObject(JSON.parse(stored));
  }
});
