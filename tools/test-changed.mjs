/**
 * `npm run test:changed [-- COMMIT]` tests what differs from a commit, HEAD by default. The nearest
 * tests run first. If they pass, it goes on to the others that the change can affect.
 */
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { ensureBrowser } from './browsers.mjs';
import './register-strip-types.mjs';
import { installPackages } from './set-up.mjs';
import { prepareChecks } from './testing/checks.mjs';
import { fullParts, quickSteps } from './testing/parts.mjs';
import { runSteps } from './testing/run-steps.mjs';
import { buildPage, inPage, slowGates, vitest, withBuilds } from './testing/steps.mjs';
import { reportFailures } from './testing/summary.mjs';

installPackages();
const { importsOf } = await import('../tests/import-graph.ts');
const { affectedTests } = await import('./testing/affected-tests.ts');

const gitFiles = (command, ...args) =>
  execFileSync('git', [command, '-z', ...args], { encoding: 'utf8', maxBuffer: Infinity })
    .split('\0')
    .filter(Boolean);

const added = gitFiles('ls-files', '--others', '--exclude-standard');
const base = process.argv[2] ?? 'HEAD';
const changed = [...gitFiles('diff', '--name-only', '--no-renames', base, '--'), ...added];
if (changed.length === 0) {
  console.log(`No file differs from ${base}. To test your last commit, add "-- HEAD~".`);
  process.exit(0);
}

const code = [...gitFiles('ls-files'), ...added].filter(
  (path) => /\.(ts|mjs|svelte)$/.test(path) && existsSync(path),
);
const graph = new Map(code.map((file) => [file, importsOf(file).map(({ path }) => path)]));
const { nearest, others } = affectedTests(changed, graph);

/** Returns the steps that run these test files. */
function testSteps(name, files) {
  const inVitest = files.filter((path) => path.endsWith('.test.ts'));
  const inPlaywright = files.filter((path) => path.endsWith('.spec.ts'));
  return [
    ...(inVitest.length > 0 ? [vitest(name, '--passWithNoTests', ...inVitest)] : []),
    ...(inPlaywright.length > 0 ? [inPage(`${name} in the page`, ...inPlaywright)] : []),
  ];
}

/** Returns the steps after the nearest tests. Imports show the readers of test code, but of nothing else. */
function laterSteps() {
  if (changed.every((path) => path.startsWith('tests/') && graph.has(path)))
    return [...prepareChecks(), buildPage, ...testSteps('the other tests', others)];
  if (changed.every((path) => path.endsWith('.md') && !path.startsWith('lessons/')))
    return [buildPage, ...quickSteps()];
  return [buildPage, ...quickSteps(), ...Object.values(fullParts).flatMap((steps) => steps())];
}

const firstSteps = [
  ...(changed.some((path) => path.startsWith('lessons/')) ? [slowGates('changed lessons')] : []),
  ...testSteps('the nearest tests', nearest),
];

ensureBrowser('chromium');
const results = await runSteps(withBuilds(firstSteps));
if (results.every(({ hasPassed }) => hasPassed)) {
  const answer = results.length > 0 ? 'The nearest tests pass.' : 'No test is near the change.';
  console.log(`\n${answer} The others that it can affect follow; Ctrl+C stops them.\n`);
  results.push(...(await runSteps(withBuilds(laterSteps()))));
}
reportFailures(results);
