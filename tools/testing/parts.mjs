/** The steps of `npm test`, and those of each part of `npm run test:full`. */
import { prepareChecks } from './checks.mjs';
import { formatShare } from './shares.mjs';
import { buildPage, inPage, playwright, vitest, vitestOnOneCore } from './steps.mjs';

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

/** Each takes the run's selection (selection.mjs), and is a job in .github/workflows/test.yml. */
export const fullParts = {
  page: ({ sample }) => [
    vitestOnOneCore('components in Chromium', '--project=browser'),
    inPage('stored work in the page', '--project=stored-work'),
    inPage("the page's other features", '--project=features', `--shard=${formatShare(sample)}`),
  ],
  lessons: ({ sample }) => [
    {
      ...vitest('lessons', '--project=lessons'),
      env: { TEST_SHARE: formatShare(sample) },
      after: buildPage,
    },
  ],
  simulation: () => [
    {
      ...vitest('all transcripts, stored sessions and long scenarios', '--project=slow'),
      after: buildPage,
    },
  ],
  'command-line': () => [commandLineTests],
  turn: turnSteps,
};

async function turnSteps({ turn }) {
  console.log(`To run this turn alone: TURN=${turn.name} npm run test:full -- turn\n`);
  const steps = await turn.steps();
  for (const step of steps) step.name = `turn ${turn.name}: ${step.name}`;
  return steps;
}
