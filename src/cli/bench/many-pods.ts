/** Measures long tasks on the page's main thread while many Pods start. They delay user input. */
import type { Browser } from 'playwright';
import { measureBuiltPage } from './chromium.ts';
import { type Measurement, median } from './measure.ts';

const runs = 3;
const pods = 300;

/** Five nodes have room for all the Pods. */
const address = '?lang=en&world=nodes-5';

/** Real ms. At ten times normal speed, this is long enough for all Pods to start. */
const watchedMs = 15_000;
/** Time for the page to render and to finish prefetching. */
const settledMs = 5_000;

/** Returns nothing without a built page (`npm start` builds it) or Chromium. */
export function measureManyPodsStarting(root: string): Promise<readonly Measurement[]> {
  return measureBuiltPage(root, async (browser, url) => {
    const samples: (readonly number[])[] = [];
    for (let run = 0; run < runs; run += 1) samples.push(await longTasks(browser, url + address));
    const row = (
      name: string,
      unit: string,
      values: readonly number[],
      aim?: string,
    ): Measurement => ({
      name: `${pods} Pods start, ${name}`,
      value: median(values),
      unit,
      bareSteps: 0,
      ...(aim === undefined ? {} : { aim }),
    });
    return [
      row(
        'tasks over 50 ms',
        '',
        samples.map((tasks) => tasks.length),
        '0',
      ),
      row(
        'long task time',
        'ms',
        samples.map((tasks) => tasks.reduce((sum, ms) => sum + ms, 0)),
      ),
    ];
  });
}

/** Returns the durations of the main thread's tasks over 50 ms, as the browser reports them. */
async function longTasks(browser: Browser, url: string): Promise<readonly number[]> {
  const page = await browser.newPage({ viewport: { width: 1_440, height: 900 } });
  try {
    await page.goto(url);
    await page.locator('div.screen[data-ready=true]').waitFor();
    await page.waitForTimeout(settledMs);
    await page.getByLabel('Speed').selectOption('10');
    const tasks = await page.evaluateHandle(() => {
      const durations: number[] = [];
      const onEntries = (list: PerformanceObserverEntryList) =>
        durations.push(...list.getEntries().map(({ duration }) => duration));
      new PerformanceObserver(onEntries).observe({ type: 'longtask' });
      return durations;
    });
    await page.locator('#pane-console textarea').focus();
    await page.keyboard.type(`kubectl create deployment web --image=nginx --replicas=${pods}\n`);
    await page.waitForTimeout(watchedMs);
    return await tasks.jsonValue();
  } finally {
    await page.close();
  }
}
