/**
 * Measures the page on a slow laptop (CPU throttled four times) while Pods start and a user types.
 */
import type { Browser, CDPSession, Page } from 'playwright';
import { measureBuiltPage } from './chromium.ts';
import { type Measurement, measurement, median } from './measure.ts';

const slower = 4;
const command = 'kubectl create deployment web --image=nginx --replicas=12';
const typed = 'kubectl get pods --output=wide --watch --show-labels ';
/** The length of the measurement, and the time between keys, in real ms. */
const watchedMs = 12_000;
const letterMs = 180;
/** Time for the page to render and to finish prefetching. */
const settledMs = 3_000;

interface Sample {
  /** The number of animation frames. */
  readonly frames: number;
  /** The number of frames that show a new simulated time. */
  readonly moments: number;
  /** The ms from each key press until its letter is painted. */
  readonly letters: readonly number[];
  readonly longest: number;
  /** The main thread's script time per frame. */
  readonly scriptMs: number;
}

/** Returns one run's figures, or nothing without a built page (`npm start` builds it) or Chromium. */
export function measureSlowLaptop(root: string): Promise<readonly Measurement[]> {
  return measureBuiltPage(root, async (browser, url) => {
    const explained = await watch(browser, url, 'explain');
    // At explain speed the cluster view pauses on purpose, so count updates at a steady speed.
    const steady = await watch(browser, url, '0.5');
    const aSecond = (count: number): number => (1_000 * count) / watchedMs;
    return [
      measurement('frames', aSecond(explained.frames), 'a second'),
      measurement('new states at 0.5x', aSecond(steady.moments), 'a second'),
      measurement('typing latency', median(explained.letters), 'ms'),
      measurement('typing latency at 0.5x', median(steady.letters), 'ms'),
      measurement('longest task', explained.longest, 'ms'),
      measurement('longest task at 0.5x', steady.longest, 'ms'),
      measurement('script per frame', explained.scriptMs, 'ms'),
    ].map((row) => ({ ...row, name: `${slower}x slower CPU, ${row.name}` }));
  });
}

async function watch(browser: Browser, url: string, pace: string): Promise<Sample> {
  const page = await browser.newPage({ viewport: { width: 1_366, height: 768 } });
  try {
    const client = await page.context().newCDPSession(page);
    await client.send('Performance.enable');
    await page.goto(`${url}?lang=en&empty`);
    await page.locator('[data-open=true]').waitFor({ state: 'attached' });
    await page.getByLabel('Speed').selectOption(pace);
    await page.waitForTimeout(settledMs);
    await page.locator('#pane-console textarea').focus();
    await page.keyboard.type(command);
    await client.send('Emulation.setCPUThrottlingRate', { rate: slower });
    const counters = await page.evaluateHandle(listen, watchedMs);
    const before = await scriptSeconds(client);
    await page.keyboard.press('Enter');
    await typeFor(page, watchedMs);
    const script = (await scriptSeconds(client)) - before;
    const counted = await counters.jsonValue();
    // The figures mean nothing if the command has failed.
    await page
      .locator('.xterm-rows', { hasText: /replicas=12\s*deployment.apps\/web created/ })
      .waitFor();
    return { ...counted, scriptMs: (1_000 * script) / counted.frames };
  } finally {
    await page.close();
  }
}

async function typeFor(page: Page, ms: number): Promise<void> {
  const end = performance.now() + ms;
  for (let at = 0; performance.now() < end; at += 1) {
    await page.keyboard.press(typed[at % typed.length] as string);
    await page.waitForTimeout(letterMs);
  }
}

async function scriptSeconds(client: CDPSession): Promise<number> {
  const { metrics } = await client.send('Performance.getMetrics');
  return metrics.find(({ name }) => name === 'ScriptDuration')?.value ?? NaN;
}

/** Runs on the page. */
function listen(ms: number): Omit<Sample, 'scriptMs'> {
  const counters = { frames: 0, moments: 0, letters: [] as number[], longest: 0 };
  const slider = document.querySelector('.timeline [role=slider]') as Element;
  const end = performance.now() + ms;
  let moment = slider.ariaValueNow;
  requestAnimationFrame(function count() {
    counters.frames += 1;
    if (slider.ariaValueNow !== moment) counters.moments += 1;
    moment = slider.ariaValueNow;
    if (performance.now() < end) requestAnimationFrame(count);
  });
  new PerformanceObserver((list) => {
    for (const { duration } of list.getEntries())
      counters.longest = Math.max(counters.longest, duration);
  }).observe({ type: 'longtask' });
  let pressed: number | undefined;
  addEventListener('keydown', ({ timeStamp }) => (pressed ??= timeStamp), true);
  const painted = new MessageChannel();
  let since = 0;
  painted.port1.onmessage = () => counters.letters.push(performance.now() - since);
  new MutationObserver(() => {
    if (pressed === undefined) return;
    since = pressed;
    pressed = undefined;
    painted.port2.postMessage(undefined);
  }).observe(document.querySelector('.xterm-rows') as Element, { childList: true, subtree: true });
  return counters;
}
