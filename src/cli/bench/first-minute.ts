/** Measures a first visit with an empty cache: until a lesson's text, and until the first commands answer. */
import { performance } from 'node:perf_hooks';
import type { Browser, Page } from 'playwright';
import { measureBuiltPage } from './chromium.ts';
import { type Measurement, measurement } from './measure.ts';
import { type NetworkSpeed, slowNetwork, ThrottledServer } from './throttled-server.ts';

/** Reports the seconds since the visit started, or since the previous call with `isLap`. */
type Report = (name: string, isLap?: boolean) => void;
type Visit = (page: Page, url: string, report: Report) => Promise<void>;

const timeout = 120_000;

const networks: Readonly<Record<string, NetworkSpeed | undefined>> = {
  local: undefined,
  '1.6 Mbit/s': slowNetwork,
  '1.6 Mbit/s, gzip': { ...slowNetwork, encoding: 'gzip' },
};

declare const document: { querySelector(selector: string): { textContent: string } | null };

/** Checks in each frame. A locator would wait up to half a second between its checks. */
const waitForText = (page: Page, selector: string, pattern: RegExp): Promise<unknown> =>
  page.waitForFunction(
    ([wanted, text]) => text.test(document.querySelector(wanted)?.textContent ?? ''),
    [selector, pattern] as const,
    { timeout },
  );

const followLink: Visit = async (page, url, report) => {
  await page.goto(`${url}#lesson=what-is-kubernetes`, { waitUntil: 'commit' });
  await waitForText(page, '.reader .task', /\w/);
  report('text from a link');
};

/** Presses Begin as soon as it appears, which is the worst case. */
const pressBegin: Visit = async (page, url, report) => {
  await page.goto(url, { waitUntil: 'commit' });
  await page.locator('.welcome > .big').dispatchEvent('click', undefined, { timeout });
  await waitForText(page, '.reader .task', /\w/);
  report('text after Begin');
};

/** Types each command as early as possible. The last one needs the worker's extras. */
const typeCommands: Visit = async (page, url, report) => {
  async function run(command: string, answer: RegExp): Promise<void> {
    await page.keyboard.type(`${command}\n`);
    await waitForText(page, '#pane-console', answer);
  }
  await page.goto(`${url}&empty`, { waitUntil: 'commit' });
  await page.locator('#pane-console textarea').focus({ timeout });
  await run('kubectl get nodes', /worker-2\s+Ready/);
  report('first answer');
  await run('kubectl run web --image=nginx', /web\screated/);
  report('the next command alone', true);
  await run('helm version', /BuildInfo/);
  report('then helm, since the start');
};

async function timeVisit(browser: Browser, url: string, visit: Visit): Promise<[string, number][]> {
  const context = await browser.newContext({ serviceWorkers: 'block' });
  try {
    const page = await context.newPage();
    const times: [string, number][] = [];
    const start = performance.now();
    let previous = start;
    await visit(page, url, (name, isLap) => {
      const now = performance.now();
      times.push([name, (now - (isLap ? previous : start)) / 1_000]);
      previous = now;
    });
    return times;
  } finally {
    await context.close();
  }
}

/** Returns nothing without a built page or Chromium. */
export const measureFirstMinute = (root: string): Promise<readonly Measurement[]> =>
  measureBuiltPage(root, async (browser) => {
    const rows: Measurement[] = [];
    for (const [network, speed] of Object.entries(networks)) {
      for (const visit of [followLink, pressBegin, typeCommands]) {
        const server = new ThrottledServer(root, speed);
        const url = `${await server.listen()}?lang=en`;
        const times = await timeVisit(browser, url, visit).finally(() => server.close());
        rows.push(...times.map(([name, time]) => measurement(`${name}, ${network}`, time, 's')));
      }
    }
    return rows;
  });
