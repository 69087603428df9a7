/**
 * `npm test`: sets up, then runs everything: types, lint, formatting, unit and browser tests, and the
 * built page in a real browser. `npm test -- PATTERN` runs the tests of matching files only.
 */
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { cpus } from 'node:os';
import { join } from 'node:path';
import { fail, installBrowser, installPackages, root } from './set-up.mjs';
import { begin, failures, step } from './step.mjs';

/** Returns the CPU seconds that the whole machine has used since it was started. */
const cpuSeconds = () =>
  cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys, 0) / 1000;
const cpuBefore = cpuSeconds();

installPackages();
process.env.CHROMIUM = installBrowser();
// For this advice, Vite parses the 500 files that a configuration imports again, at each start.
process.env.VITE_CONFIG_NATIVE_IGNORE_WARNING ??= 'true';

const patterns = process.argv.slice(2);
const isAll = patterns.length === 0;
// The lessons' play cache is in this folder too, and stays.
const results = join(root, 'node_modules', '.kubarium');
const vitest = join(results, 'vitest.json');
const browser = join(results, 'e2e.json');
mkdirSync(results, { recursive: true });
for (const report of [vitest, browser]) rmSync(report, { force: true });

if (isAll) {
  const build = ['build', '--logLevel', 'warn'];
  const builds = [
    begin('build the page', 'vite/bin/vite.js', build),
    // Otherwise each of the first tests that need it would build it.
    begin('build the command line', 'vite/bin/vite.js', [...build, '-c', 'vite.node.config.ts']),
  ];
  await import('./check.mjs');
  for (const isBuilt of builds) await isBuilt();
  process.env.BUILT ??= 'some';
}
step('unit and browser tests', 'vitest/vitest.mjs', [
  'run',
  '--reporter=dot',
  '--reporter=json',
  `--outputFile.json=${vitest}`,
  ...patterns,
]);
// Not beside Vitest: an open page uses CPU time for as long as it is open, so slowing it down costs more.
if (isAll) {
  process.env.PLAYWRIGHT_JSON_OUTPUT_NAME = browser;
  step('the page in a browser', '@playwright/test/cli.js', ['test', '--reporter=list,json']);
}

const counts = existsSync(vitest) ? JSON.parse(readFileSync(vitest, 'utf8')) : {};
const { stats = {} } = existsSync(browser) ? JSON.parse(readFileSync(browser, 'utf8')) : {};
const passed = (counts.numPassedTests ?? 0) + (stats.expected ?? 0);
const failed = (counts.numFailedTests ?? 0) + (stats.unexpected ?? 0);
const cpu = Math.round(cpuSeconds() - cpuBefore);
console.log(`\n${Math.round(process.uptime())} s; this machine used ${cpu} CPU seconds meanwhile`);
console.log(`${passed} passed, ${Math.max(failed, failures.length)} failed`);
if (failures.length > 0) fail(`Failed: ${failures.join(', ')}`);
