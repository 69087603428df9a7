/**
 * Runs chaos with arbitrary fixed seeds. Any change to the simulation gives a seed another history,
 * so a seed is no regression test: when one finds a bug, write a scripted test for that bug.
 * Another seed or duration: `SEED=7 MINUTES=10 npx vitest run tests/world/chaos`.
 */
import { describe, expect, it } from 'vitest';
import { minute } from '../../src/kernel/index.ts';
import { runChaos } from '../../src/verify/chaos/chaos.ts';
import { worldByName } from '../../src/world/index.ts';
import { formatViolation } from '../../src/verify/invariants/index.ts';

const { SEED, MINUTES = '2' } = process.env;
const epoch = Date.UTC(2026, 0, 5, 8, 0, 0);
/** As in `kubarium chaos --seeds`: longer than a reflector's back-off after an outage. */
const calmMs = 100_000;

/** In a swarm run, as in `kubarium chaos`, the seed also selects which actions and faults can occur. */
const kinds = {
  'user actions': { withFaults: false },
  'user actions and faults': { withFaults: true },
  swarm: { withFaults: true, isSwarm: true },
  holds: { withFaults: true, withHolds: true },
};

describe.each<[string, keyof typeof kinds, number[]]>([
  ['one-node', 'swarm', [1]],
  ['three-nodes', 'user actions', [2]],
  ['three-nodes', 'user actions and faults', [11]],
  ['three-nodes', 'swarm', [1, 5]],
  ['three-nodes', 'holds', [1]],
  ['ha', 'swarm', [1]],
  ['cloud@latest', 'user actions and faults', [2]],
])('%s, %s', (world, kind, seeds) => {
  it.each(SEED === undefined ? seeds : [Number(SEED)])(
    'seed %i breaks no invariant, and the cluster recovers',
    (seed) => {
      const definition = worldByName(world)!;
      const forMs = Number(MINUTES) * minute;
      const report = runChaos({ definition, seed, epoch, forMs, calmMs, ...kinds[kind] });
      expect(report.violations.map(formatViolation).join('\n')).toBe('');
      expect(report.unsettled).toEqual([]);
    },
  );
});
