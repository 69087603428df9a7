/** Creates the steps that build, and those that run Vitest or Playwright. */
import { join } from 'node:path';
import { root } from '../set-up.mjs';

/** Each test step writes a JSON report here. */
export const reportFolder = join(root, 'node_modules/.kubarium/reports');

const reportFile = (name) => join(reportFolder, `${name.replaceAll(/\W+/g, '-')}.json`);

const build = ['node_modules/vite/bin/vite.js', 'build', '--logLevel', 'warn'];

export const buildCommandLine = {
  name: 'build the command line',
  args: [...build, '-c', 'vite.node.config.ts'],
};

/** Tests of the page also use the command line, so a step that follows this one has both. */
export const buildPage = { name: 'build the page', args: build, after: buildCommandLine };

const neededBy = ({ after }) => (after ? [...neededBy(after), after] : []);

/** Returns the builds that these steps need, once each, and then the steps. */
export const withBuilds = (steps) => [...new Set([...steps.flatMap(neededBy), ...steps])];

export const vitest = (name, ...args) => ({
  name,
  args: [
    'node_modules/vitest/vitest.mjs',
    'run',
    '--reporter=dot',
    '--reporter=./tools/testing/failure-reporter.mjs',
    '--reporter=json',
    `--outputFile.json=${reportFile(name)}`,
    ...args,
  ],
  usesAllCores: true,
});

export const vitestOnOneCore = (name, ...args) => ({
  ...vitest(name, '--maxWorkers=1', ...args),
  usesAllCores: false,
});

export const playwright = (name, ...args) => ({
  name,
  args: ['node_modules/@playwright/test/cli.js', 'test', '--reporter=list,json', ...args],
  env: { PLAYWRIGHT_JSON_OUTPUT_NAME: reportFile(name) },
  usesAllCores: true,
});

export const inPage = (name, ...args) => ({ ...playwright(name, ...args), after: buildPage });

export const slowGates = (name, ...args) => ({
  name,
  args: ['tools/slow-gates.mjs', ...args],
  after: buildCommandLine,
  usesAllCores: true,
});
