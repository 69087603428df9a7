/** `npm run test:release [-- PART… --seeds=FIRST-LAST]` runs the checks that are too slow for CI. */
import { ensureBrowser } from './browsers.mjs';
import { fail, installPackages } from './set-up.mjs';
import { runSteps } from './testing/run-steps.mjs';
import {
  buildCommandLine,
  buildPage,
  playwright,
  vitest,
  vitestOnOneCore,
} from './testing/steps.mjs';
import { printTimes, reportFailures } from './testing/summary.mjs';

const kubarium = (command) => ({
  name: `kubarium ${command}`,
  args: ['bin/kubarium.js', ...command.split(' ')],
  after: buildCommandLine,
});

const withEnv = (env, step) => ({ ...step, env: { ...step.env, ...env } });

const words = process.argv.slice(2);
const seedsOption = words.find((word) => word.startsWith('--seeds'));

/** Returns the first and the last seed of the option. */
function parseSeeds(option) {
  const [, first, last] = /^--seeds=(\d{1,9})-(\d{1,9})$/.exec(option)?.map(Number) ?? [];
  if (!(first <= last)) fail('Give the seeds as a range, such as --seeds=1001-1300.');
  return [first, last];
}

const seeds = seedsOption && parseSeeds(seedsOption);

/** Splits the seeds into five runs that share the cores. The slowest world starts first. */
function chaosSteps([first, last]) {
  const worlds = ['ha@latest', ...Array(3).fill('three-nodes@latest'), 'three-nodes'];
  const startOf = (index) => first + Math.round(((last - first + 1) * index) / worlds.length);
  return worlds.flatMap((world, index) => {
    const count = startOf(index + 1) - startOf(index);
    const command = `chaos --world ${world} --for 2m --seed ${startOf(index)} --seeds ${count}`;
    return count > 0 ? [kubarium(command)] : [];
  });
}

const parts = {
  gates: [{ ...kubarium('lesson check'), usesAllCores: true }],
  results: [
    {
      name: 'the solved results of earlier releases',
      args: ['tools/solved-results.mjs', 'check'],
      after: buildCommandLine,
      usesAllCores: true,
    },
  ],
  node: [
    withEnv(
      { SAVE_SEEDS: '30' },
      {
        ...vitest('release tests in Node', '--project=release', '--project=command-line'),
        after: buildCommandLine,
      },
    ),
  ],
  browser: [{ ...playwright('release tests in Chromium', '--project=release'), after: buildPage }],
  transcripts: [
    withEnv(
      { BUILT: 'all' },
      {
        ...vitestOnOneCore('all transcripts in the built worker', 'tests/built'),
        after: buildPage,
      },
    ),
  ],
  chaos: chaosSteps(seeds ?? [1, 500]),
  raft: [withEnv({ SEEDS: '1000' }, vitestOnOneCore('Raft with 1000 seeds', 'src/k8s/etcd/raft'))],
  tabs: ['2', '3', '4'].map((seed) =>
    withEnv(
      { TABS_SEED: seed },
      { ...playwright(`several tabs with seed ${seed}`, 'interleaved-tabs'), after: buildPage },
    ),
  ),
  page: [
    withEnv(
      { CHAOS_SEEDS: seeds?.join('-') ?? '6-35', CHAOS_ACTIONS: process.env.CHAOS_ACTIONS ?? '30' },
      { ...playwright('random actions in the page', 'chaos.spec'), after: buildPage },
    ),
  ],
};

const allNames = Object.keys(parts);
const chosen = new Set(words.filter((word) => word !== seedsOption));
const names = chosen.size > 0 ? [...chosen] : allNames;
const runsAnyOf = (...some) => some.some((name) => names.includes(name));
const unknown = names.find((name) => !allNames.includes(name));
if (unknown !== undefined)
  fail(`Unknown part "${unknown}". The parts are: ${allNames.join(', ')}.`);
if (seeds && !runsAnyOf('chaos', 'page')) fail('Only the parts chaos and page take --seeds.');

installPackages();
if (runsAnyOf('browser', 'tabs', 'page')) ensureBrowser('chromium');

const steps = names.flatMap((name) => parts[name]);
const builds = new Set(steps.flatMap(({ after }) => after ?? []));
const results = await runSteps([...builds, ...steps]);
printTimes('The steps', results);
reportFailures(results);
