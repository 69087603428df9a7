/** The steps of `npm test`, and those of each part of `npm run test:full`. */
import { fail } from '../set-up.mjs';
import { prepareChecks } from './checks.mjs';
import { buildPage, playwright, vitest, vitestOnOneCore } from './steps.mjs';
import { chooseTurn, turns } from './turns.mjs';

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
    { ...playwright('the page in Chromium and Firefox', '--project=features'), after: buildPage },
  ],
  lessons: () => [{ ...vitest('all lessons', '--project=lessons'), after: buildPage }],
  simulation: () => [
    {
      ...vitest('all transcripts, stored sessions and long scenarios', '--project=slow'),
      after: buildPage,
    },
  ],
  'command-line': () => [commandLineTests],
  turn: turnSteps,
};

async function turnSteps() {
  await import('../register-strip-types.mjs');
  const { currentCommit } = await import('../../build/commit.ts');
  const commit = currentCommit();
  let turn;
  try {
    turn = chooseTurn(commit, process.env.TURN);
  } catch ({ message }) {
    fail(message);
  }
  const chooser = process.env.TURN ? '$TURN' : commit ? `commit ${commit}` : 'a copy without git';
  console.log(`Of the ${turns.length} turns of slow checks, ${chooser} selects ${turn.name}.`);
  console.log(`To run it alone: TURN=${turn.name} npm run test:full -- turn\n`);
  const steps = await turn.steps();
  for (const step of steps) step.name = `turn ${turn.name}: ${step.name}`;
  return steps;
}
