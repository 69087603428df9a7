/**
 * `npm test` runs the checks and the quick tests, and `npm run test:full` all other tests. Both first
 * install what is missing. `npm test -- PATTERN` runs Vitest's matching files, from either set.
 */
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { ensureBrowser } from './browsers.mjs';
import { fail, installPackages, root } from './set-up.mjs';
import { failures, step } from './step.mjs';

const isFull = process.argv.includes('--full');
const patterns = process.argv.slice(2).filter((word) => word !== '--full');

installPackages();
ensureBrowser('chromium');
if (isFull) ensureBrowser('firefox');
// For this advice, Vite parses the 500 files that a configuration imports again, at each start.
process.env.VITE_CONFIG_NATIVE_IGNORE_WARNING ??= 'true';

const reports = join(root, 'node_modules', '.kubarium', isFull ? 'full-reports' : 'reports');
rmSync(reports, { recursive: true, force: true });
mkdirSync(reports, { recursive: true });
const readReport = (file) => (existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {});
const counts = { passed: 0, failed: 0, skipped: 0 };

function count(passed = 0, failed = 0, skipped = 0) {
  counts.passed += passed;
  counts.failed += failed;
  counts.skipped += skipped;
}

function vitest(name, ...args) {
  const file = join(reports, `${name}.json`);
  const reporters = ['--reporter=dot', '--reporter=json', `--outputFile.json=${file}`];
  step(name, 'vitest/vitest.mjs', ['run', ...reporters, ...args]);
  const { numPassedTests, numFailedTests, numPendingTests } = readReport(file);
  count(numPassedTests, numFailedTests, numPendingTests);
}

function playwright(name, ...args) {
  const file = (process.env.PLAYWRIGHT_JSON_OUTPUT_NAME = join(reports, `${name}.json`));
  step(name, '@playwright/test/cli.js', ['test', '--reporter=list,json', ...args]);
  const { stats } = readReport(file);
  count(stats?.expected, stats?.unexpected, stats?.skipped);
}

const build = (name, ...args) =>
  step(`build ${name}`, 'vite/bin/vite.js', ['build', '--logLevel', 'warn', ...args]);

if (patterns.length > 0) {
  vitest('matching tests', ...patterns);
} else if (isFull) {
  build('the page');
  build('the command line', '-c', 'vite.node.config.ts');
  vitest('all lessons, stored sessions and long scenarios', '--project=slow');
  vitest('components in Chromium', '--project=browser');
  playwright('the page in Chromium and Firefox', '--project=features');
} else {
  await import('./check.mjs');
  vitest('unit tests, transcripts and a few lessons', '--project=unit');
  build('the page');
  playwright('the main paths in Chromium', '--project=main');
}

const { passed, failed, skipped } = counts;
console.log(`\n${Math.round(process.uptime())} s`);
console.log(`${passed} passed, ${Math.max(failed, failures.length)} failed, ${skipped} skipped`);
if (failures.length > 0) fail(`Failed: ${failures.join(', ')}`);
