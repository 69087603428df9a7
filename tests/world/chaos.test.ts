import { describe, it } from 'vitest';
import { chaos } from './chaos-run.ts';

/** A seed of one's own: `SEED=7 npx vitest run --project unit tests/world/chaos.test.ts`. */
const own = process.env['SEED'] === undefined ? undefined : [Number(process.env['SEED'])];

describe('people at work', () => {
  it.each(own ?? [2, 3])('SEED=%i', (seed) => chaos(seed, { withFaults: false }));
});

describe('people at work while things break', () => {
  it.each(own ?? [11, 12, 13])('SEED=%i', (seed) => chaos(seed, { withFaults: true }));
});

/** As `kubarium chaos --seed N` does it. */
describe('everything that can break, a part of it for each seed', () => {
  it.each(own ?? [1, 5])('SEED=%i', (seed) => chaos(seed, { withFaults: true, isSwarm: true }));
});
