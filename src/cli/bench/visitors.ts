/** Measures speed, memory and the page's frame rate under steady traffic. */
import path from 'node:path';
import type { Browser } from 'playwright';
import { UsageError } from '../command.ts';
import { builtFolder, runJob } from './child-process.ts';
import { measureBuiltPage } from './chromium.ts';
import { type Measurement, measurement, median, repeat } from './measure.ts';
import type { BenchOptions } from './options.ts';
import type { TrafficFigures } from './process-figures.ts';
import { openStoredSession } from './reopen.ts';
import { benchRate, nodePods, type VisitorScenario, visitorSession } from './visitor-scenarios.ts';

const watchedMs = 8_000;
/** Time for the page to load its parts and to make checkpoints. */
const settledMs = 5_000;
const withVisitors = ['Service', 'Ingress', 'Ingress and 3 services'] as const;

async function runTraffic(scenario: VisitorScenario, minutes: number): Promise<TrafficFigures> {
  const args = ['--expose-gc', path.join(builtFolder, 'bench-visitors.js'), scenario, `${minutes}`];
  const figures = JSON.parse(
    (await runJob({ args, expected: /"speed"/ })).stdout,
  ) as TrafficFigures;
  // The loop also waits for each curl.
  if (figures.servedRate >= benchRate * (scenario === 'curl loop' ? 0.75 : 0.99)) return figures;
  throw new UsageError(`${scenario} served only ${figures.servedRate} requests a second`, 1);
}

/** Measures simulated seconds per CPU second, over a sixth of `minutes`, after as long a warm-up. */
export async function measureVisitorSpeed({
  runs,
  minutes,
}: BenchOptions): Promise<readonly Measurement[]> {
  const samples = await repeat(runs, async () => {
    const speeds: number[] = [];
    for (const scenario of ['curl loop', ...withVisitors] as const)
      speeds.push((await runTraffic(scenario, Math.ceil(minutes / 3))).speed);
    return speeds;
  });
  const curl = samples.map(([speed = NaN]) => speed);
  return [
    measurement('curl loop, Service', median(curl), 's/CPU s'),
    ...withVisitors.flatMap((scenario, i) => {
      const name = `${benchRate} visitors/s, ${scenario}`;
      const speeds = samples.map((sample) => sample[i + 1] ?? NaN);
      const ratios = speeds.map((speed, run) => speed / (curl[run] ?? NaN));
      return [
        measurement(name, median(speeds), 's/CPU s', '>= 100'),
        measurement(`${name}, ratio to curl`, median(ratios), ''),
      ];
    }),
  ];
}

/** Measures the second minute of a load loop that has no pause. */
export async function measureLoadLoop({ runs }: BenchOptions): Promise<readonly Measurement[]> {
  const samples = await repeat(runs, () => runTraffic('wget loop', 2));
  const name = 'wget loop without a pause';
  return [
    measurement(name, median(samples.map(({ speed }) => speed)), 's/CPU s', '>= 5'),
    measurement(
      `${name}, requests`,
      median(samples.map(({ servedRate }) => servedRate)),
      'a second',
    ),
  ];
}

/** Measures the live heap at the start, the middle and the end of `minutes`. */
export async function measureVisitorMemory({
  runs,
  minutes,
}: BenchOptions): Promise<readonly Measurement[]> {
  const samples = await repeat(runs, async () => (await runTraffic('Ingress', minutes)).heaps);
  return memoryRows(`${benchRate} visitors/s, Ingress, heap`, samples, minutes);
}

/** Measures the speed and the memory, with WebAssembly's, of Pods that run a server in Node.js. */
export async function measureNodePods({
  runs,
  minutes,
}: BenchOptions): Promise<readonly Measurement[]> {
  const samples = await repeat(runs, () => runTraffic('node', minutes));
  const name = `${nodePods} node Pods, ${benchRate} visitors/s`;
  const totals = samples.map(({ heaps, externals }) =>
    heaps.map((bytes, i) => bytes + (externals[i] ?? NaN)),
  );
  return [
    measurement(name, median(samples.map(({ speed }) => speed)), 's/CPU s', '>= 20'),
    ...memoryRows(`${name}, memory`, totals, minutes),
  ];
}

/** @param samples each run's bytes at the start, the middle and the end. */
function memoryRows(
  name: string,
  samples: readonly (readonly number[])[],
  minutes: number,
): readonly Measurement[] {
  const growth = samples.map(([, middle = NaN, end = NaN]) => end / middle);
  return [
    ...[0, 1, 2].map((i) =>
      measurement(
        `${name} after ${(i * minutes) / 2} min`,
        median(samples.map((heaps) => (heaps[i] ?? NaN) / 1e6)),
        'MB',
      ),
    ),
    measurement(`${name}, end to middle`, median(growth), '', '<= 1.05'),
  ];
}

/** Measures the page at 1x speed. Returns nothing without a built page or Chromium. */
export function measureVisitorFrames({ runs }: BenchOptions): Promise<readonly Measurement[]> {
  return measureBuiltPage('dist', async (browser, url) => {
    const rows: Measurement[] = [];
    for (const scenario of ['curl loop', 'Service', 'Ingress and 3 services'] as const)
      rows.push(...(await frameRates(browser, url, scenario, runs)));
    return rows;
  });
}

async function frameRates(
  browser: Browser,
  url: string,
  scenario: VisitorScenario,
  runs: number,
): Promise<readonly Measurement[]> {
  const viewport = { width: 1_366, height: 650 };
  const page = await browser.newPage({ viewport, serviceWorkers: 'block' });
  try {
    page.setDefaultTimeout(120_000);
    await openStoredSession(page, url, visitorSession(scenario));
    await page.locator('[data-open=true]').waitFor({ state: 'attached' });
    await page.getByLabel('Speed').selectOption('1');
    const now = () => page.locator('.timeline [role=slider]').getAttribute('aria-valuenow');
    const rows: Measurement[] = [];
    for (const view of ['Nodes', 'Application']) {
      await page.locator('header .tabs').getByText(view, { exact: true }).click();
      await page.waitForTimeout(settledMs);
      const before = await now();
      const counts = await repeat(runs, () => page.evaluate(countFrames, watchedMs));
      if ((await now()) === before) throw new UsageError('the page did not play', 1);
      const rate = (1_000 * median(counts)) / watchedMs;
      const aim = scenario === 'curl loop' ? undefined : '>= 50';
      rows.push(
        measurement(
          `${benchRate} requests/s, ${scenario}, frames of ${view}`,
          rate,
          'a second',
          aim,
        ),
      );
    }
    return rows;
  } finally {
    await page.close();
  }
}

/** Runs on the page. */
async function countFrames(ms: number): Promise<number> {
  let frames = 0;
  for (const end = performance.now() + ms; performance.now() < end; frames += 1)
    await new Promise(requestAnimationFrame);
  return frames;
}
