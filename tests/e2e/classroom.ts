/** Test helpers that run `kubarium classroom`, and act as its learners and its teacher. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { type BrowserContext, expect, type Locator, type Page, test } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { holdClock } from './page.ts';

// The server accepts an IP address as its host. This one is not a secure context, and
// playwright.config.ts maps it to loopback.
const host = '0.0.0.0';

let server: ChildProcess | undefined;

/** Starts a class in the test's folder, and returns the board's address on an insecure host. */
export async function start(port: string, packs: string[] = [], folder = 'class'): Promise<URL> {
  const board = await serveClass([
    ...packs,
    '--port',
    port,
    '--data',
    test.info().outputPath(folder),
  ]);
  board.hostname = host;
  return board;
}

/** Starts `kubarium classroom`, and returns the board's address. */
export async function serveClass(args: readonly string[]): Promise<URL> {
  const child = spawn(process.execPath, ['bin/kubarium.js', 'classroom', ...args], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  server = child;
  const [printed] = await Promise.race([once(child.stdout, 'data'), once(child, 'exit')]);
  return new URL(/^board +(\S+)/m.exec(String(printed))?.[1] ?? '');
}

/** Stops the server as a crash does. */
export async function stop(): Promise<void> {
  if (server?.kill('SIGKILL')) await once(server, 'exit');
}

export const button = (page: Page, name: string): Locator =>
  page.getByRole('button', { name, exact: true });

export async function joinAs(page: Page, name: string): Promise<void> {
  await page.getByLabel('Your name').fill(name);
  await button(page, 'Join').click();
  await button(page, `In class: ${name}`).waitFor();
  await holdClock(page);
}

/** Opens a new tab for the learner who used the browser last. */
export async function openAs(context: BrowserContext, url: string, name: string): Promise<Page> {
  const page = await context.newPage();
  await page.goto(url);
  await button(page, `Continue as ${name}`).click();
  await holdClock(page);
  return page;
}

export async function expectAllSent(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'In class' }).click();
  await expect(page.getByRole('dialog')).toContainText('Your teacher has all your work');
  await page.keyboard.press('Escape');
}

/** Downloads the board's zip, and returns its parsed files. */
export async function collect(board: Page) {
  const download = board.waitForEvent('download');
  await button(board, 'Download sessions').click();
  const files = Object.values(unzipSync(readFileSync(await (await download).path())));
  return files.map((bytes) => JSON.parse(strFromU8(bytes)));
}
