/** Times a class's files in the gradebook of a built page, and checks the totals of its CSV file. */
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { chromium, type Page } from '@playwright/test';
import { CHROMIUM_ARGUMENTS } from '../../build/chromium.ts';
import { sendFile } from '../../src/cli/bridge/static-files.ts';
import type { ClassFiles } from './make-class.ts';

export interface TimingOptions {
  readonly executablePath: string;
  /** The folder of the built page. */
  readonly build: string;
  /** Where the CSV file and a screenshot are saved. */
  readonly folder: string;
  readonly cells: number;
  readonly verifies: boolean;
}

const longestMs = 6 * 3_600_000;

async function time(name: string, run: () => Promise<unknown>): Promise<void> {
  const start = performance.now();
  await run();
  console.log(`${name.padEnd(40)}${((performance.now() - start) / 1000).toFixed(1).padStart(8)} s`);
}

async function choose(page: Page, file: string): Promise<void> {
  const chooser = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: 'Choose files' }).click();
  await (await chooser).setFiles(file);
}

/** Returns the student numbers whose total is wrong. */
export async function timeGradebook(files: ClassFiles, options: TimingOptions): Promise<string[]> {
  const { executablePath, build, folder, cells, verifies } = options;
  const server = createServer(({ url = '/' }, out) => void sendFile(build, url, out));
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
  const browser = await chromium.launch({ executablePath, args: [...CHROMIUM_ARGUMENTS] });
  try {
    const viewport = { width: 1366, height: 650 };
    const page = await browser.newPage({ viewport, locale: 'en-US', serviceWorkers: 'block' });
    page.setDefaultTimeout(600_000);
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    const marks = page.locator('.grades button:is(.verified, .unverified)');
    await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/#marks`);
    await choose(page, files.plan);
    await choose(page, files.list);
    await button('Use this list').click();
    await time('read and store the zip', async () => {
      await choose(page, files.zip);
      await page.getByText(/^Added \d+ new results?/).waitFor();
    });
    if (!verifies) await button('Pause').click();
    await time(`show ${cells} marks, not verified`, () => marks.nth(cells - 1).waitFor());
    await time('reload, until the table is back', async () => {
      await page.reload();
      await marks.nth(cells - 1).waitFor();
    });
    await time('open a cell', async () => {
      await marks.first().click();
      await page.getByRole('dialog').waitFor();
    });
    await page.keyboard.press('Escape');
    if (verifies) {
      const summary = page.locator('.status [role=status]', { hasText: /\d+ marked/ });
      await time('verify the rest', () => summary.waitFor({ timeout: longestMs }));
      console.log(await summary.innerText());
      await time('review', () => button('Pause').waitFor({ state: 'hidden', timeout: longestMs }));
    }
    await page.screenshot({ path: join(folder, 'gradebook.png') });
    const download = page.waitForEvent('download');
    await button('Download CSV').click();
    await (await download).saveAs(join(folder, 'gradebook.csv'));
  } finally {
    await browser.close();
    server.close();
  }
  const lines = readFileSync(join(folder, 'gradebook.csv'), 'utf8').split('\r\n');
  return [...files.totals].flatMap(([id, total]) => {
    const line = lines.find((each) => each.includes(`"${id}"`)) ?? '';
    const [, found, verified] = /,([\d.]+),[\d.]+,"(yes|no)"/.exec(line) ?? [];
    // Each task's points are rounded.
    return Math.abs(Number(found) - total) < 0.1 && (verified === 'yes' || !verifies) ? [] : id;
  });
}
