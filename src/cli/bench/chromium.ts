/** Launches Chromium for the benchmarks of the page. */
import { existsSync, readFileSync } from 'node:fs';
import type { Browser } from 'playwright';
import type { Measurement } from './measure.ts';
import { ThrottledServer } from './throttled-server.ts';

const paths = [
  process.env['CHROMIUM'],
  '/usr/bin/chromium-headless-shell',
  '/usr/bin/chromium',
  '/usr/bin/chromium-browser',
  '/usr/bin/google-chrome',
  // `npm test` unpacks this one.
  'node_modules/.kubarium/chromium/start',
];
const args = ['--no-sandbox', '--disable-gpu', '--disable-background-networking'];

/** Runs a benchmark in a new Chromium and closes it. Returns nothing if Chromium is not installed. */
export async function measureInChromium(
  measure: (browser: Browser) => Promise<readonly Measurement[]>,
): Promise<readonly Measurement[]> {
  const executablePath = paths.find((path) => path !== undefined && existsSync(path));
  if (executablePath === undefined) return [];
  const { chromium } = await import('playwright');
  const browser = await chromium.launch({ executablePath, args });
  try {
    return await measure(browser);
  } finally {
    await browser.close();
  }
}

/**
 * Like `measureInChromium`, and serves the built page in `root` at full speed at `url`.
 * Returns nothing if the page is not built.
 */
export async function measureBuiltPage(
  root: string,
  measure: (browser: Browser, url: string) => Promise<readonly Measurement[]>,
): Promise<readonly Measurement[]> {
  if (!existsSync(`${root}/index.html`)) return [];
  const server = new ThrottledServer(root);
  const url = await server.listen();
  try {
    return await measureInChromium((browser) => measure(browser, url));
  } finally {
    server.close();
  }
}

/** Returns the CPU time of all the browser's processes and, on Linux, their proportional set size. */
export async function usageOf(browser: Browser): Promise<{ cpuMs: number; bytes: number }> {
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  await session.detach();
  const usage = { cpuMs: 0, bytes: 0 };
  for (const { id, cpuTime } of processInfo) {
    const file = `/proc/${id}/smaps_rollup`;
    const sizes = existsSync(file) ? readFileSync(file, 'utf8') : '';
    usage.cpuMs += 1_000 * cpuTime;
    usage.bytes += 1_024 * Number(/^Pss:\s+(\d+)/m.exec(sizes)?.[1] ?? 0);
  }
  return usage;
}
