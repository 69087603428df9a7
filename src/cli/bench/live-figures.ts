/** Measures an article of another origin with five live figures. */
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Browser, Page } from 'playwright';
import { UsageError } from '../command.ts';
import { measureBuiltPage, usageOf } from './chromium.ts';
import { type Measurement, measurement, median, repeat } from './measure.ts';
import type { BenchOptions } from './options.ts';
import { openStoredSession } from './reopen.ts';
import { visitorSession } from './visitor-scenarios.ts';

const views = ['Nodes', 'Application', 'Nodes', 'Application', 'Nodes'];
const button = 'Delete a Pod of web';
const watchedMs = 6_000;
const pressMs = 2_000;
const settledMs = 3_000;
const timeoutMs = 120_000;
/** Two columns of three figures. */
const viewport = { width: 1_366, height: 1_120 };

/** Returns nothing without a built page or Chromium. */
export function measureLiveFigures({ runs }: BenchOptions): Promise<readonly Measurement[]> {
  return measureBuiltPage('dist', async (browser, url) => {
    const rows: Measurement[] = [];
    for (const hasVisitors of [false, true]) {
      const article = `<!doctype html>${await makeFigures(browser, url, hasVisitors)}<p style="height:400vh">`;
      const server = createServer((_, out) =>
        out.setHeader('content-type', 'text/html').end(article),
      );
      await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
      const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
      const own = await measureArticle(browser, address, runs).finally(() => server.close());
      const prefix = `${views.length} figures${hasVisitors ? ' with visitors' : ''}`;
      rows.push(...own.map((row) => ({ ...row, name: `${prefix}, ${row.name}` })));
    }
    return rows;
  });
}

/** Makes the figures in the page's dialog, and returns their HTML. */
async function makeFigures(browser: Browser, url: string, hasVisitors: boolean): Promise<string> {
  const permissions = ['clipboard-read', 'clipboard-write'];
  const page = await browser.newPage({ viewport, permissions, serviceWorkers: 'block' });
  page.setDefaultTimeout(timeoutMs);
  const session = visitorSession('Service');
  const inputs = session.inputs.filter(({ input }) => hasVisitors || input.type !== 'visitors');
  await openStoredSession(page, url, { ...session, inputs });
  await page.locator('[data-open=true]').waitFor({ state: 'attached' });
  for (const name of ['Session', 'Make a figure…', 'Add a button…', button])
    await page.getByRole('button', { name, exact: true }).click();
  let html = '';
  for (const label of views) {
    await page.getByRole('combobox', { name: 'View' }).selectOption({ label });
    await page.getByRole('button', { name: 'Copy the HTML code' }).click();
    await page.getByText('Copied. Paste').waitFor();
    html += await page.evaluate(() => navigator.clipboard.readText());
  }
  await page.close();
  return html;
}

async function measureArticle(
  browser: Browser,
  address: string,
  runs: number,
): Promise<Measurement[]> {
  const page = await browser.newPage({ viewport });
  page.setDefaultTimeout(timeoutMs);
  const blank = await usageOf(browser);
  const began = performance.now();
  await page.goto(address);
  await waitForState(page, 'playing');
  const startMs = performance.now() - began;
  await page.waitForTimeout(settledMs);
  const frames = page.mainFrame().childFrames();
  const samples = await repeat(runs, () =>
    Promise.all(frames.map((frame) => frame.evaluate(pressAndCount, { watchedMs, pressMs }))),
  );
  if (samples.flat().some(({ hasFailed }) => hasFailed))
    throw new UsageError('a button of a figure failed', 1);
  const lowest = (rate: 'frames' | 'pictures'): number =>
    median(samples.map((sample) => Math.min(...sample.map((rates) => rates[rate]))));

  await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
  await waitForState(page, 'paused');
  await page.waitForTimeout(settledMs);
  const before = await usageOf(browser);
  await page.waitForTimeout(watchedMs);
  const after = await usageOf(browser);
  await page.close();
  return [
    measurement('until all play', startMs, 'ms'),
    measurement('frames of the slowest', lowest('frames'), 'a second', '>= 30'),
    measurement('new pictures of the slowest', lowest('pictures'), 'a second'),
    measurement(
      'CPU out of view',
      (100 * (after.cpuMs - before.cpuMs)) / watchedMs,
      '% of a core',
      '<= 5',
    ),
    ...(after.bytes > 0
      ? [measurement('memory of each', (after.bytes - blank.bytes) / views.length / 1e6, 'MB')]
      : []),
  ];
}

async function waitForState(page: Page, state: string): Promise<void> {
  for (const index of views.keys())
    await page
      .locator('iframe')
      .nth(index)
      .contentFrame()
      .locator(`.figure[data-state=${state}]`)
      .waitFor({ state: 'attached' });
}

/**
 * Runs in a figure, and presses its button again and again. Returns rates per second. A frame has a new
 * picture if an element of the view has changed or is in a transition, or if a canvas was painted.
 */
async function pressAndCount(times: {
  watchedMs: number;
  pressMs: number;
}): Promise<{ frames: number; pictures: number; hasFailed: boolean }> {
  const view = document.querySelector('.main-pane') as Element;
  let isNew = false;
  const changes = new MutationObserver(() => (isNew = true));
  changes.observe(view, { subtree: true, attributes: true, childList: true, characterData: true });
  const canvas: { clearRect: (...box: [number, number, number, number]) => void } =
    CanvasRenderingContext2D.prototype;
  const { clearRect } = canvas;
  canvas.clearRect = function (...box) {
    isNew = true;
    clearRect.apply(this, box);
  };
  const press = (): void => document.querySelector<HTMLElement>('.actions button')?.click();
  const pressing = setInterval(press, times.pressMs);
  press();
  let [frames, pictures, hasFailed] = [0, 0, false];
  const began = performance.now();
  for (; performance.now() < began + times.watchedMs; frames += 1) {
    await new Promise(requestAnimationFrame);
    if (
      isNew ||
      view.getAnimations({ subtree: true }).some(({ playState }) => playState === 'running')
    )
      pictures += 1;
    isNew = false;
    hasFailed ||= document.querySelector('[role=alert]') !== null;
  }
  const seconds = (performance.now() - began) / 1_000;
  clearInterval(pressing);
  changes.disconnect();
  canvas.clearRect = clearRect;
  return { frames: frames / seconds, pictures: pictures / seconds, hasFailed };
}
