/** `npm run test:release [-- PART…]` runs the checks that are too slow for CI. */
import { ensureBrowser } from './browsers.mjs';
import { fail, installPackages } from './set-up.mjs';
import { runSteps } from './testing/run-steps.mjs';
import { buildCommandLine, buildPage, playwright, vitestOnOneCore } from './testing/steps.mjs';
import { printTimes, reportFailures } from './testing/summary.mjs';

const kubarium = (command) => ({
  name: `kubarium ${command}`,
  args: ['bin/kubarium.js', ...command.split(' ')],
  after: buildCommandLine,
});

const withEnv = (env, step) => ({ ...step, env: { ...step.env, ...env } });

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
  transcripts: [
    withEnv(
      { BUILT: 'all' },
      {
        ...vitestOnOneCore('all transcripts in the built worker', 'tests/built'),
        after: buildPage,
      },
    ),
    vitestOnOneCore('all transcripts in Node', '--project=release'),
  ],
  chaos: [
    kubarium('chaos --world three-nodes@latest --for 2m --seeds 300'),
    kubarium('chaos --world ha@latest --for 2m --seeds 100'),
    kubarium('chaos --world three-nodes --for 2m --seeds 100'),
  ],
  saves: [
    withEnv({ SAVE_SEEDS: '30' }, vitestOnOneCore('saves at random moments', 'random-saves')),
  ],
  raft: [withEnv({ SEEDS: '1000' }, vitestOnOneCore('Raft with 1000 seeds', 'src/k8s/etcd/raft'))],
  tabs: ['2', '3', '4'].map((seed) =>
    withEnv(
      { TABS_SEED: seed },
      { ...playwright(`several tabs with seed ${seed}`, 'interleaved-tabs'), after: buildPage },
    ),
  ),
  page: [
    withEnv(
      { CHAOS_SEEDS: '6-35', CHAOS_ACTIONS: '30' },
      { ...playwright('random actions in the page', 'chaos.spec'), after: buildPage },
    ),
  ],
};

const allNames = Object.keys(parts);
const names = process.argv.length > 2 ? [...new Set(process.argv.slice(2))] : allNames;
const unknown = names.find((name) => !allNames.includes(name));
if (unknown !== undefined)
  fail(`Unknown part "${unknown}". The parts are: ${allNames.join(', ')}.`);

installPackages();
if (names.includes('tabs') || names.includes('page')) ensureBrowser('chromium');

const steps = names.flatMap((name) => parts[name]);
const builds = new Set(steps.flatMap(({ after }) => after ?? []));
const results = await runSteps([...builds, ...steps]);
printTimes('The steps', results);
reportFailures(results);
