/**
 * `npm test` runs the checks and the quick tests, and `npm run test:full` the slow ones. Both
 * first install what is missing. `npm test -- PATTERN` runs Vitest's matching files, from any set.
 */
import { rmSync } from 'node:fs';
import { ensureBrowser } from './browsers.mjs';
import { installPackages, run } from './set-up.mjs';
import { prepareChecks } from './testing/checks.mjs';
import { runSteps } from './testing/run-steps.mjs';
import {
  buildCommandLine,
  buildPage,
  playwright,
  reportFolder,
  vitest,
  vitestOnOneCore,
} from './testing/steps.mjs';
import { printSummary, reportFailures } from './testing/summary.mjs';

const quickSteps = () => [
  buildPage,
  ...prepareChecks(),
  vitest('unit tests, a few transcripts and lessons', '--project=unit'),
  playwright('the main paths in Chromium', '--project=main'),
];

/** Of the steps that share the cores, the longest come first, so that they end together. */
const fullSteps = () => [
  vitestOnOneCore('components in Chromium', '--project=browser'),
  ...nodeSteps(process.env.OLD_NODE || process.execPath),
  playwright('the page in Chromium and Firefox', '--project=features'),
  vitest('all lessons and transcripts, stored sessions and long scenarios', '--project=slow'),
];

/** Returns the builds and the tests that depend most on Node's version, run by this Node. */
function nodeSteps(node) {
  const version = run(node, ['--version'], { stdio: 'pipe', encoding: 'utf8' }).stdout.trim();
  const onNode = (step) => ({ ...step, name: `${step.name}, with Node ${version}`, node });
  // Without these, Vitest would also set up the browser's project.
  const projects = ['--project=command-line', '--project=unit'];
  const files = ['tests/node/cli.test', 'tests/workers/node.test', 'tests/transcripts/sample.test'];
  const test = vitestOnOneCore('the command line and history hashes', ...projects, ...files);
  const commandLine = onNode(buildCommandLine);
  const page = { ...onNode(buildPage), after: commandLine };
  return [commandLine, page, { ...onNode(test), after: page }];
}

const isFull = process.argv.includes('--full');
const patterns = process.argv.slice(2).filter((word) => word !== '--full');

function selectSteps() {
  if (patterns.length > 0) return [vitest('matching tests', ...patterns)];
  return isFull ? fullSteps() : quickSteps();
}

installPackages();
ensureBrowser('chromium');
if (isFull) ensureBrowser('firefox');

rmSync(reportFolder, { recursive: true, force: true });
const results = await runSteps(selectSteps());
printSummary(results, reportFolder);
reportFailures(results);
