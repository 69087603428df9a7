/** Measures the page while 1,000 Pods start: long tasks, frames per second, and bytes received. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser, Page } from 'playwright';
import { measureBuiltPage } from './chromium.ts';
import { type Measurement, median } from './measure.ts';

const pods = 1_000;
/** Real ms for the page to render and to finish prefetching. */
const settledMs = 3_000;
/** Real ms after which a world that has not opened, or not started its Pods, is an error. */
const timeout = 180_000;

declare function requestAnimationFrame(callback: () => void): number;

/** The page's figures from the command until the last Pod is Ready. */
export interface PodStartFigures {
  /** The durations of the main thread's tasks over 50 ms, which delay user input. */
  readonly longTasks: readonly number[];
  readonly frames: number;
  readonly seconds: number;
  /** The size of the worker's updates as JSON. */
  readonly bytes: number;
}

/**
 * Returns the medians of some runs. Returns nothing without a built page or Chromium.
 * @param root the folder of a built page, of this or an earlier release.
 */
export function measureManyPodsStarting(
  root: string,
  worlds: readonly string[] = ['nodes-20', 'fleet-100'],
  runs = 3,
): Promise<readonly Measurement[]> {
  return measureBuiltPage(root, async (browser, url) => {
    const rows: Measurement[] = [];
    for (const world of worlds) {
      const samples: PodStartFigures[] = [];
      for (let run = 0; run < runs; run += 1)
        samples.push(await measureRun(browser, `${url}?lang=en&world=${world}`));
      rows.push(...rowsOf(world, samples));
    }
    return rows;
  });
}

function rowsOf(world: string, samples: readonly PodStartFigures[]): Measurement[] {
  const row = (
    name: string,
    unit: string,
    valueOf: (sample: PodStartFigures) => number,
    aim?: string,
  ): Measurement => ({
    name: `page, ${pods} Pods on ${world}: ${name}`,
    value: median(samples.map(valueOf)),
    unit,
    bareSteps: 0,
    ...(aim === undefined ? {} : { aim }),
  });
  return [
    row('tasks over 50 ms', '', ({ longTasks }) => longTasks.length, '0'),
    row('long task time', 'ms', ({ longTasks }) => longTasks.reduce((sum, ms) => sum + ms, 0)),
    row('frames per second', '', ({ frames, seconds }) => frames / seconds, '>= 50'),
    row('updates sent', 'MB', ({ bytes }) => bytes / 1e6),
    row('time until Ready', 's', ({ seconds }) => seconds),
  ];
}

async function measureRun(browser: Browser, url: string): Promise<PodStartFigures> {
  const page = await browser.newPage({ viewport: { width: 1_440, height: 900 } });
  try {
    await page.goto(url);
    await page.locator('div.screen[data-ready=true]').waitFor({ timeout });
    // The console takes input before the world has booted.
    await page.locator('[data-open=true]').waitFor({ state: 'attached', timeout });
    await page.waitForTimeout(settledMs);
    return await startPods(page);
  } finally {
    await page.close();
  }
}

/** Creates the Pods at ten times normal speed, and waits until all are Ready. */
async function startPods(page: Page): Promise<PodStartFigures> {
  await page.getByLabel('Speed').selectOption('10');
  await page.locator('#pane-console textarea').focus();
  await page.keyboard.insertText(`kubectl create deployment web --image=nginx --replicas=${pods}`);
  // The director's worker starts first. Watching there adds no work to the main thread, and needs
  // no test hook, which earlier releases lack.
  const [worker] = page.workers();
  if (worker === undefined) throw new Error('the page has no worker');
  const updates = await worker.evaluateHandle(watchUpdates, pods);
  const watched = await page.evaluateHandle(watchMainThread);
  await page.keyboard.press('Enter');
  const deadline = Date.now() + timeout;
  while (!(await updates.jsonValue()).isReady) {
    if (Date.now() > deadline) throw new Error(`the Pods were not Ready after ${timeout} ms`);
    await sleep(250);
  }
  return { ...(await watched.jsonValue()), bytes: (await updates.jsonValue()).bytes };
}

/** Runs in the worker. Comlink sends each update as a call, whose type is `APPLY`. */
function watchUpdates(count: number): { bytes: number; isReady: boolean } {
  const sent = { bytes: 0, isReady: false };
  const { prototype } = MessagePort;
  const post = prototype.postMessage;
  prototype.postMessage = function postAndCount(...args: unknown[]) {
    const message = args[0] as { readonly type?: string } | null;
    const json = message?.type === 'APPLY' ? JSON.stringify(message) : '';
    sent.bytes += json.length;
    sent.isReady ||= json.includes(`"ready":${count},`);
    Reflect.apply(post, this, args);
  };
  return sent;
}

/** Runs on the page. Returns figures that it keeps up to date. */
function watchMainThread(): Omit<PodStartFigures, 'bytes'> {
  const figures = { longTasks: [] as number[], frames: 0, seconds: 0 };
  const began = performance.now();
  const onEntries = (list: PerformanceObserverEntryList) =>
    figures.longTasks.push(...list.getEntries().map(({ duration }) => duration));
  new PerformanceObserver(onEntries).observe({ type: 'longtask' });
  const onFrame = (): void => {
    figures.frames += 1;
    figures.seconds = (performance.now() - began) / 1_000;
    requestAnimationFrame(onFrame);
  };
  requestAnimationFrame(onFrame);
  return figures;
}
