/** The steps of `npm test`, and those of each part of `npm run test:full`. */
import { prepareChecks } from './checks.mjs';
import { buildPage, inPage, playwright, slowGates, vitest, vitestOnOneCore } from './steps.mjs';

export const quickSteps = () => [
  ...prepareChecks(),
  vitest('unit tests, a few transcripts and lessons', '--project=unit'),
  playwright('the main paths in Chromium', '--project=main'),
];

/** Tests what depends most on Node's version. */
export const commandLineTests = {
  ...vitestOnOneCore(
    'the command line and history hashes',
    // Without these, Vitest would also set up the browser's project.
    ...['--project=command-line', '--project=unit'],
    ...['tests/node/cli.test', 'tests/workers/node.test', 'tests/transcripts/sample.test'],
    'tests/node/package.test',
  ),
  after: buildPage,
};

/** Each is a job in .github/workflows/test.yml. */
export const fullParts = {
  page: () => [
    vitestOnOneCore('components in Chromium', '--project=browser'),
    inPage('every feature of the page', '--project=features'),
  ],
  lessons: () => [{ ...vitest('lessons', '--project=lessons'), after: buildPage }],
  gates: () => [slowGates('the slow gates of changed lessons')],
  simulation: () => [
    {
      ...vitest('all transcripts, stored sessions and long scenarios', '--project=slow'),
      after: buildPage,
    },
  ],
  'command-line': () => [commandLineTests],
};
