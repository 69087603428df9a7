/**
 * Measures the bytes and time of a page load: until the cluster is shown, and until the first
 * command returns. For a first visit's demo, until a deleted Pod has been replaced.
 */
import { performance } from 'node:perf_hooks';
import type { Browser, Page } from 'playwright';
import { measureBuiltPage } from './chromium.ts';
import { slowNetwork, ThrottledServer } from './throttled-server.ts';
import { type Measurement, median } from './measure.ts';

const visits = 3;

/** The real ms and the bytes transferred since the visit started. */
interface Milestone {
  readonly ms: number;
  readonly bytes: number;
}

interface Visit {
  readonly picture: Milestone;
  readonly answer: Milestone;
}

/** Returns nothing without a built page (`npm start` builds it) or Chromium. */
export function measurePageLoads(root: string, bareMs: number): Promise<readonly Measurement[]> {
  return measureBuiltPage(root, async (browser) => {
    const first = await medianVisit(() => visitOnce(browser, new ThrottledServer(root), visit));
    const bare = await medianVisit(() =>
      visitOnce(browser, new ThrottledServer(root, slowNetwork), visit),
    );
    const second = await medianVisit(() => visitAgain(browser, new ThrottledServer(root)));
    const demo = await medianVisit(() => visitOnce(browser, new ThrottledServer(root), heal));
    const slowDemo = await visitOnce(browser, new ThrottledServer(root, slowNetwork), heal);
    const row = (name: string, ms: number, aim?: string): Measurement => ({
      name,
      value: ms / 1_000,
      unit: 's',
      bareSteps: ms / bareMs,
      ...(aim === undefined ? {} : { aim }),
    });
    const weight = (name: string, bytes: number): Measurement => ({
      name,
      value: bytes / 1_000,
      unit: 'kB Brotli',
      bareSteps: 0,
    });
    return [
      // On a slow connection, prefetching has not started yet.
      weight('download until cluster shown', bare.picture.bytes),
      weight('download until kubectl responds', bare.answer.bytes),
      row('cluster shown', first.picture.ms),
      row('kubectl responds', first.answer.ms),
      row('cluster shown, slow network', bare.picture.ms),
      row('kubectl responds, slow network', bare.answer.ms),
      row('cluster shown, second visit', second.picture.ms),
      row('kubectl responds, second visit', second.answer.ms),
      row('demo shown', demo.picture.ms),
      row('demo healed', demo.answer.ms, '< 20'),
      row('demo healed, slow network', slowDemo.answer.ms),
    ];
  });
}

async function medianVisit(visit: () => Promise<Visit>): Promise<Visit> {
  const samples: Visit[] = [];
  for (let i = 0; i < visits; i += 1) samples.push(await visit());
  const middle = (which: keyof Visit): Milestone => ({
    ms: median(samples.map((one) => one[which].ms)),
    bytes: median(samples.map((one) => one[which].bytes)),
  });
  return { picture: middle('picture'), answer: middle('answer') };
}

/** Measures a visit with an empty cache. The service worker's prefetching is not counted. */
async function visitOnce(
  browser: Browser,
  line: ThrottledServer,
  play: typeof visit,
): Promise<Visit> {
  const context = await browser.newContext({ serviceWorkers: 'block' });
  try {
    return await play(await context.newPage(), await line.listen(), line);
  } finally {
    await context.close();
    line.close();
  }
}

/** Measures a second visit, after the service worker has cached everything. */
async function visitAgain(browser: Browser, line: ThrottledServer): Promise<Visit> {
  const context = await browser.newContext();
  try {
    const url = await line.listen();
    const before = await context.newPage();
    await before.goto(`${url}?empty`);
    await before.evaluate(async () => void (await navigator.serviceWorker.ready));
    await before.close();
    return await visit(await context.newPage(), url, line);
  } finally {
    await context.close();
    line.close();
  }
}

function startMeasuring(line: ThrottledServer): () => Milestone {
  const start = performance.now();
  const before = line.bytes;
  return () => ({ ms: performance.now() - start, bytes: line.bytes - before });
}

/** Opens the demo, deletes a Pod as early as possible, and waits until its replacement is ready. */
async function heal(page: Page, url: string, line: ThrottledServer): Promise<Visit> {
  const reached = startMeasuring(line);
  await page.goto(url, { waitUntil: 'commit' });
  await page.locator('.stage svg [data-key="drop/worker-2"]').waitFor({ state: 'attached' });
  const picture = reached();
  await page.locator('[data-healing] button').click();
  await page.locator('[data-healing=healed]').waitFor({ timeout: 120_000 });
  return { picture, answer: reached() };
}

/** Opens the empty cluster, types a command as early as possible, and waits for its output. */
async function visit(page: Page, url: string, line: ThrottledServer): Promise<Visit> {
  const reached = startMeasuring(line);
  await page.goto(`${url}?empty`, { waitUntil: 'commit' });
  await page.locator('.stage svg [data-key="drop/worker-2"]').waitFor({ state: 'attached' });
  const picture = reached();
  const pane = page.locator('#pane-console');
  await pane.locator('textarea').focus();
  await page.keyboard.type('kubectl get nodes');
  await page.keyboard.press('Enter');
  await pane
    .getByText(/worker-2 +Ready/)
    .first()
    .waitFor();
  return { picture, answer: reached() };
}
