import { expect } from 'vitest';
import { minute } from '../../src/kernel/index.ts';
import { runChaos } from '../../src/verify/chaos/chaos.ts';
import { worldByName } from '../../src/world/index.ts';
import { breachText } from '../../src/verify/invariants/index.ts';

const epoch = Date.UTC(2026, 0, 5, 8, 0, 0);
const minutes = Number(process.env['MINUTES'] ?? 2);

interface Kind {
  readonly withFaults: boolean;
  readonly isSwarm?: boolean;
}

/** Runs chaos, and expects that no invariant is broken and that the cluster settles. */
export function chaos(seed: number, kind: Kind, forMs = minutes * minute): void {
  const definition = worldByName('three-nodes')!;
  const { breaches, unsettled } = runChaos({ definition, seed, epoch, forMs, ...kind });
  const replay =
    `SEED=${seed} MINUTES=${forMs / minute} ` +
    'npx vitest run --project unit tests/world/chaos.test.ts';
  const first = breaches[0] === undefined ? '' : breachText(breaches[0]);
  const all = breaches.map(({ at, invariant, what }) => `${at} ${invariant}: ${what}`);
  expect(first + all.join('\n'), replay).toBe('');
  expect(unsettled, replay).toEqual([]);
}
