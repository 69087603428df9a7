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
const vitestReports = ['vitest.json', 'vitest-elsewhere.json'].map((name) => join(results, name));
const browser = join(results, 'e2e.json');
mkdirSync(results, { recursive: true });
for (const report of [...vitestReports, browser]) rmSync(report, { force: true });

/** Returns the arguments of a Vitest run that writes this report. */
const vitestRun = (report, ...args) => [
  'run',
  '--reporter=dot',
  '--reporter=json',
  `--outputFile.json=${report}`,
  ...args,
];
const [unitReport, elsewhereReport] = vitestReports;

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

  // vitest.config.ts divides the files.
  const half = '--maxWorkers=50%';
  const waitForLessons = begin(
    'lessons, transcripts and the command line',
    'vitest/vitest.mjs',
    vitestRun(elsewhereReport, '--shard=1/2', half, '--project=unit'),
  );
  step('unit and browser tests', 'vitest/vitest.mjs', vitestRun(unitReport, '--shard=2/2', half));
  // Not earlier: an open page uses CPU time for as long as it is open, so slowing it down costs more.
  process.env.PLAYWRIGHT_JSON_OUTPUT_NAME = browser;
  step('the page in a browser', '@playwright/test/cli.js', ['test', '--reporter=list,json']);
  await waitForLessons();
} else {
  step('unit and browser tests', 'vitest/vitest.mjs', vitestRun(unitReport, ...patterns));
}

const readReport = (file) => (existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {});
const countOf = (name) =>
  vitestReports.reduce((sum, report) => sum + (readReport(report)[name] ?? 0), 0);
const { stats = {} } = readReport(browser);
const passed = countOf('numPassedTests') + (stats.expected ?? 0);
const failed = countOf('numFailedTests') + (stats.unexpected ?? 0);
const cpu = Math.round(cpuSeconds() - cpuBefore);
console.log(`\n${Math.round(process.uptime())} s; this machine used ${cpu} CPU seconds meanwhile`);
console.log(`${passed} passed, ${Math.max(failed, failures.length)} failed`);
if (failures.length > 0) fail(`Failed: ${failures.join(', ')}`);
