/** The checks that are too slow for every CI run. `test:release` runs all, and `test:full` one turn. */
import { formatShare, halvesOf, shareOf } from './shares.mjs';
import { buildCommandLine, buildPage, inPage, vitest, vitestOnOneCore } from './steps.mjs';

/**
 * @typedef {object} SlowCheck
 * @property {string} name
 * @property {string} [part] its part of `test:release`, if that is not its name.
 * @property {number} turns how many turns of about three minutes it needs on two cores.
 * @property {Function} steps takes a share, and the range of `--seeds` if there is one. Returns the
 * steps, or a promise of them. It may import TypeScript.
 */

const kubarium = (command, ...more) => ({
  name: `kubarium ${command}`,
  args: ['bin/kubarium.js', ...command.split(' '), ...more],
  after: buildCommandLine,
});

const withEnv = (env, step) => ({ ...step, env: { ...step.env, ...env } });

/** Runs a test file that calls `shareOf`, with half of the share on each of two cores. */
const inHalves = (share, name, project, file, env = {}) =>
  halvesOf(share)
    .map(formatShare)
    .map((half) =>
      withEnv(
        { ...env, TEST_SHARE: half },
        vitestOnOneCore(`${name}, ${half}`, `--project=${project}`, file),
      ),
    );

/** Leaves out the exams: every full run has all their gates, and an exam's id includes its tasks. */
async function listGatedEntries() {
  const { checkedEntries } = await import('./checked-entries.ts');
  return checkedEntries.filter((id) => !id.startsWith('exams/'));
}

/** Splits the seeds into ten runs that share the cores. The slowest world starts first. */
function chaosSteps([first, last]) {
  const fifths = ['ha', ...Array(3).fill('three-nodes'), 'three-nodes@1.33'];
  const worlds = fifths.flatMap((world) => [world, world]);
  const startOf = (index) => first + Math.round(((last - first + 1) * index) / worlds.length);
  return worlds.flatMap((world, index) => {
    const count = startOf(index + 1) - startOf(index);
    const command = `chaos --world ${world} --for 2m --seed ${startOf(index)} --seeds ${count}`;
    return count > 0 ? [kubarium(command)] : [];
  });
}

/** @type {SlowCheck[]} */
export const slowChecks = [
  {
    name: 'gates',
    turns: 14,
    async steps(share) {
      const ids = share.count === 1 ? [] : shareOf(await listGatedEntries(), share);
      return [{ ...kubarium('lesson check', ...ids), usesAllCores: true }];
    },
  },
  {
    name: 'results',
    turns: 4,
    async steps(share) {
      const { listResults } = await import('../sessions/solved-results.ts');
      const names = share.count === 1 ? [] : shareOf(listResults(), share);
      const args = ['tools/solved-results.mjs', 'check', ...names];
      return [{ name: 'the solved results of earlier releases', args, usesAllCores: true }];
    },
  },
  {
    name: 'node',
    turns: 2,
    steps(share) {
      const args = ['--project=release', '--project=command-line', `--shard=${formatShare(share)}`];
      return [{ ...vitest('release tests in Node', ...args), after: buildPage }];
    },
  },
  {
    name: 'node-transcripts',
    part: 'node',
    turns: 1,
    steps: (share) => inHalves(share, 'transcripts in Node', 'transcripts', 'tests/transcripts'),
  },
  {
    name: 'saves',
    part: 'node',
    turns: 2,
    steps: (share) =>
      inHalves(share, 'saves at random moments', 'slow', 'random-saves', { SAVE_SEEDS: '30' }),
  },
  {
    name: 'browser',
    turns: 3,
    steps: (share) => [
      inPage('release tests in Chromium', '--project=release', `--shard=${formatShare(share)}`),
    ],
  },
  {
    name: 'transcripts',
    turns: 2,
    steps: (share) =>
      inHalves(share, 'transcripts in the built worker', 'slow', 'tests/built', {
        BUILT: 'all',
      }).map((step) => Object.assign(step, { after: buildPage })),
  },
  {
    name: 'chaos',
    turns: 5,
    steps: (share, seeds = [1, 500]) => shareOf(chaosSteps(seeds), share),
  },
  {
    name: 'cloud-chaos',
    turns: 1,
    // A disk takes half a minute to move, so these runs are longer.
    steps: () =>
      [1, 21].map((seed) =>
        kubarium(`chaos --world cloud@latest --for 6m --seed ${seed} --seeds 20`),
      ),
  },
  {
    name: 'raft',
    turns: 1,
    steps: () => [
      withEnv({ SEEDS: '1000' }, vitestOnOneCore('Raft with 1000 seeds', 'src/k8s/etcd/raft')),
    ],
  },
  {
    name: 'tabs',
    turns: 1,
    steps: (share) =>
      shareOf(['2', '3', '4'], share).map((seed) =>
        withEnv({ TABS_SEED: seed }, inPage(`several tabs with seed ${seed}`, 'interleaved-tabs')),
      ),
  },
  {
    name: 'page',
    turns: 8,
    steps: (share, seeds = [6, 35]) => [
      withEnv(
        { CHAOS_SEEDS: seeds.join('-'), CHAOS_ACTIONS: process.env.CHAOS_ACTIONS ?? '30' },
        inPage('random actions in the page', 'chaos.spec', `--shard=${formatShare(share)}`),
      ),
    ],
  },
];
