/**
 * `npm test` runs the checks and the quick tests, `npm run test:full [-- PART…]` the slow ones, and
 * `npm run test:all` both. They first install what is missing. `npm test -- PATTERN` runs Vitest's
 * matching files, from any set. With `--page-is-built`, the slow tests use the page that `npm test` built.
 */
import { rmSync } from 'node:fs';
import { ensureBrowser } from './browsers.mjs';
import { fail, installPackages, run } from './set-up.mjs';
import { commandLineTests, fullParts, quickSteps } from './testing/parts.mjs';
import { runSteps } from './testing/run-steps.mjs';
import { buildCommandLine, buildPage, reportFolder, vitest, withBuilds } from './testing/steps.mjs';
import { printSummary, reportFailures } from './testing/summary.mjs';

const isAll = process.argv.includes('--all');
const isFull = isAll || process.argv.includes('--full');
const isPageBuilt = process.argv.includes('--page-is-built');
const words = process.argv.slice(2).filter((word) => !/^--(full|all|page-is-built)$/.test(word));
const allParts = Object.keys(fullParts);
const patterns = words.filter((word) => !isFull || !allParts.includes(word));
const parts = allParts.filter((name) => isFull && (words.length === 0 || words.includes(name)));
if (patterns.length > 0 && (isAll || parts.length > 0))
  fail(`Unknown part "${patterns[0]}". The parts are: ${allParts.join(', ')}.`);

/** Gives the builds and the command line's tests to another Node. */
function useOldNode(node) {
  const version = run(node, ['--version'], { stdio: 'pipe', encoding: 'utf8' }).stdout.trim();
  for (const step of [buildCommandLine, buildPage, commandLineTests])
    Object.assign(step, { name: `${step.name}, with Node ${version}`, node });
}

function selectSteps() {
  if (patterns.length > 0) return [vitest('matching tests', ...patterns)];
  if (!isFull) return [buildPage, ...quickSteps()];
  if (process.env.OLD_NODE) useOldNode(process.env.OLD_NODE);
  const quick = isAll ? quickSteps() : [];
  const full = parts.flatMap((name) => fullParts[name]());
  for (const step of full)
    if (isPageBuilt && step.after === buildPage) step.after = buildCommandLine;
  // Of the steps that share the cores, the long ones come first, so that they end together.
  return withBuilds([
    ...[...full, ...quick].filter(({ usesAllCores }) => !usesAllCores),
    ...[...quick, ...full].filter(({ usesAllCores }) => usesAllCores),
  ]);
}

installPackages();
const steps = selectSteps();
ensureBrowser('chromium');

rmSync(reportFolder, { recursive: true, force: true });
const results = await runSteps(steps);
printSummary(results, reportFolder);
reportFailures(results);
