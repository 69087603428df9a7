/** Measures how soon a lesson can be read, and how much longer it takes to open than the page alone, with an empty cache. */
import { performance } from 'node:perf_hooks';
import type { Browser, Page } from 'playwright';
import { contentsOf } from '../lesson/folder.ts';
import { measureBuiltPage } from './chromium.ts';
import { type Measurement, measurement, median } from './measure.ts';
import { slow } from './page.ts';
import { ThrottledServer } from './throttled-server.ts';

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

/** Returns nothing without a built page or Chromium. */
export function measureFirstText(root: string): Promise<readonly Measurement[]> {
  return measureBuiltPage(root, async (browser) =>
    (await timeTexts(browser, root)).map(([name, ms]) => measurement(name, ms / 1_000, 's')),
  );
}

/** Returns the real ms until the first lesson's text is readable, with the name of each case. */
async function timeTexts(browser: Browser, root: string): Promise<[string, number][]> {
  const times: [string, number][] = [];
  for (const [suffix, speed] of [
    ['', undefined],
    [', 1.6 Mbit/s', slow],
  ] as const) {
    const server = new ThrottledServer(root, speed);
    const url = `${await server.listen()}?lang=en`;
    try {
      const fromLink = () => timeVisit(browser, `${url}#lesson=what-is-kubernetes`, textShown);
      const fromBegin = () => timeVisit(browser, url, textShown, pressBegin);
      times.push([`text from a link${suffix}`, await medianOf(fromLink)]);
      times.push([`text after Begin${suffix}`, await medianOf(fromBegin)]);
    } finally {
      server.close();
    }
  }
  return times;
}

/** Presses Begin as soon as it appears, which is the worst case. */
async function pressBegin(page: Page): Promise<void> {
  await page.locator('.welcome > .big').dispatchEvent('click', undefined, { timeout });
}

/** Checks in each frame. A locator would wait up to half a second between its checks. */
const textShown = (page: Page): Promise<unknown> =>
  page.waitForFunction(() => document.querySelector('.reader .task'), undefined, { timeout });

declare const document: { querySelector(selector: string): unknown };

async function medianOf(measure: () => Promise<number>): Promise<number> {
  const samples: number[] = [];
  for (let i = 0; i < visits; i += 1) samples.push(await measure());
  return median(samples);
}

/** Returns the real ms from opening an address in a new browser profile, or from `act`, until `isOpen` resolves. */
async function timeVisit(
  browser: Browser,
  address: string,
  isOpen: (page: Page) => Promise<unknown>,
  act?: (page: Page) => Promise<void>,
): Promise<number> {
  const context = await browser.newContext({ serviceWorkers: 'block' });
  try {
    const page = await context.newPage();
    let start = performance.now();
    await page.goto(address, { waitUntil: 'commit' });
    if (act) {
      await act(page);
      start = performance.now();
    }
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
