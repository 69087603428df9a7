/** Launches Chromium for the benchmarks of the page. */
import { existsSync } from 'node:fs';
import type { Browser } from 'playwright';

const paths = [
  process.env['CHROMIUM'],
  '/usr/bin/chromium-headless-shell',
  '/usr/bin/chromium',
  '/usr/bin/chromium-browser',
  '/usr/bin/google-chrome',
];
const args = ['--no-sandbox', '--disable-gpu', '--disable-background-networking'];

/** Returns undefined if Chromium is not installed. */
export async function startChromium(): Promise<Browser | undefined> {
  const executablePath = paths.find((path) => path !== undefined && existsSync(path));
  if (executablePath === undefined) return undefined;
  const { chromium } = await import('playwright');
  return chromium.launch({ executablePath, args });
}
