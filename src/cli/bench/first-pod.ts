/** Measures the time from opening a lesson link with an empty cache until a typed Pod is ready. */
import { performance } from 'node:perf_hooks';
import { measureBuiltPage } from './chromium.ts';
import { ThrottledServer } from './throttled-server.ts';
import { type Measurement, median } from './measure.ts';

const visits = 3;

/** Returns nothing without a built page or Chromium. */
export function measureFirstPod(root: string, bareMs: number): Promise<readonly Measurement[]> {
  return measureBuiltPage(root, async (browser) => {
    const times: number[] = [];
    for (let i = 0; i < visits; i += 1) {
      const server = new ThrottledServer(root);
      const url = await server.listen();
      const context = await browser.newContext({ serviceWorkers: 'block' });
      const page = await context.newPage();
      const start = performance.now();
      await page.goto(`${url}?lang=en#lesson=your-first-pod`, { waitUntil: 'commit' });
      await page.locator('#pane-console textarea').focus();
      await page.keyboard.type('kubectl run web --image=nginx\n');
      await page
        .locator('[data-tree]', { hasText: /^\s*Pod web.*1\/1 Running/ })
        .or(page.locator('.subject-picture .frame-pod.tone-ready'))
        .waitFor({ state: 'attached', timeout: 120_000 });
      times.push(performance.now() - start);
      await context.close();
      server.close();
    }
    const ms = median(times);
    const name = 'first Pod Ready, empty cache';
    return [{ name, value: ms / 1_000, unit: 's', aim: '<= 20', bareSteps: ms / bareMs }];
  });
}
