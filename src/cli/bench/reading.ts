/** Measures the whole browser's CPU while a lesson is only being read, and while it is paused. */
import type { Browser } from 'playwright';
import { measureBuiltPage, usageOf } from './chromium.ts';
import { type Measurement, measurement } from './measure.ts';

/** The lesson on Services. It has Pods, and shows the clock and the timeline. */
const lessonId = 'nobody-lives-here';
/** Real ms before each measurement, and its length. */
const settledMs = 10_000;
const readMs = 60_000;
const pausedMs = 15_000;

/** Returns one run's figures, or nothing without a built page or Chromium. */
export function measureReading(root: string): Promise<readonly Measurement[]> {
  return measureBuiltPage(root, async (browser: Browser, url: string) => {
    const viewport = { width: 1_366, height: 650 };
    // The offline copy is made only once.
    const page = await browser.newPage({ viewport, serviceWorkers: 'block' });
    const measureCpu = async (name: string, ms: number): Promise<Measurement> => {
      await page.locator('#pane-console textarea').focus();
      await page.waitForTimeout(settledMs);
      const before = await usageOf(browser);
      await page.waitForTimeout(ms);
      const used = (await usageOf(browser)).cpuMs - before.cpuMs;
      return measurement(name, (100 * used) / ms, '% of a core');
    };
    await page.goto(`${url}?lang=en#lesson=${lessonId}`);
    await page.locator('[data-open=true]').waitFor({ state: 'attached', timeout: 120_000 });
    const reading = await measureCpu('CPU while a lesson is read', readMs);
    await page.locator('.timeline').getByRole('button', { name: 'Pause', exact: true }).click();
    return [reading, await measureCpu('CPU while it is paused', pausedMs)];
  });
}
