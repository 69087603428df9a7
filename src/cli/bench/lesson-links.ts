/** Measures how much longer a lesson takes to open than the page alone, with an empty cache. */
import { performance } from 'node:perf_hooks';
import type { Browser, Page } from 'playwright';
import { contentsOf } from '../lesson/folder.ts';
import { measureBuiltPage } from './chromium.ts';
import { type Measurement, median } from './measure.ts';

/** Every lesson is opened once. So many of the slowest are then measured as medians. */
const slowestCount = 5;
const visits = 3;
const timeout = 120_000;

/** Returns nothing without a built page or Chromium. */
export function measureLessonLinks(root: string, bareMs: number): Promise<readonly Measurement[]> {
  return measureBuiltPage(root, async (browser, url) => {
    const openLesson = (id: string): Promise<number> =>
      timeVisit(browser, `${url}?lang=en#lesson=${id}`, firstStepShown);
    const pageMs = await medianOf(() => timeVisit(browser, `${url}?lang=en&empty`, clusterRunning));
    const { lessons, challenges } = contentsOf('lessons');
    const times: { id: string; ms: number }[] = [];
    for (const id of [...lessons, ...challenges]) times.push({ id, ms: await openLesson(id) });
    const row = (name: string, ms: number, aim?: string): Measurement => ({
      ...{ name, value: ms / 1_000, unit: 's', bareSteps: ms / bareMs },
      ...(aim === undefined ? {} : { aim }),
    });
    const rows = [
      row('the page alone', pageMs),
      row('+ the median lesson', median(times.map(({ ms }) => ms)) - pageMs, '<= 3'),
    ];
    for (const { id } of times.toSorted((a, b) => b.ms - a.ms).slice(0, slowestCount)) {
      rows.push(row(`+ ${id}`, (await medianOf(() => openLesson(id))) - pageMs, '<= 3'));
    }
    return rows;
  });
}

async function medianOf(measure: () => Promise<number>): Promise<number> {
  const samples: number[] = [];
  for (let i = 0; i < visits; i += 1) samples.push(await measure());
  return median(samples);
}

/** Returns the real ms from opening an address in a new browser profile until `isOpen` resolves. */
async function timeVisit(
  browser: Browser,
  address: string,
  isOpen: (page: Page) => Promise<unknown>,
): Promise<number> {
  const context = await browser.newContext({ serviceWorkers: 'block' });
  try {
    const page = await context.newPage();
    const start = performance.now();
    await page.goto(address, { waitUntil: 'commit' });
    await isOpen(page);
    return performance.now() - start;
  } finally {
    await context.close();
  }
}

/** The test hooks of src/app/main.ts. */
declare const kubarium:
  | {
      readonly world: {
        readonly opened: Promise<void>;
        readonly lesson?: { readonly step?: string; readonly steps: readonly unknown[] };
      };
    }
  | undefined;

/** Waits until the worker has opened the world. */
async function clusterRunning(page: Page): Promise<void> {
  await page.waitForFunction(() => typeof kubarium === 'object', undefined, { timeout });
  await page.evaluate(() => kubarium?.world.opened);
}

/** Waits until the setup has run. A sandbox has no step to begin. */
const firstStepShown = (page: Page): Promise<unknown> =>
  page.waitForFunction(
    () => {
      const lesson = typeof kubarium === 'object' ? kubarium.world.lesson : undefined;
      return lesson?.step !== undefined || lesson?.steps.length === 0;
    },
    undefined,
    { timeout },
  );
