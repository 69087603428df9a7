/** Uses the page's features in a random order. docs/chaos-tests.md describes the variables. */
import { appendFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { coveringSeeds, generate, play, shrink } from './chaos/sequence.ts';

const {
  CHAOS_SEEDS = `1-${coveringSeeds}`,
  CHAOS_ACTIONS = '15',
  CHAOS_SHRINK = '120',
  CHAOS_REPLAY,
  CHAOS_LOG,
} = process.env;

const seeds = CHAOS_SEEDS.split(',').flatMap((range) => {
  const [first = NaN, last = first] = range.split('-').map(Number);
  if (!(first <= last)) throw new Error(`CHAOS_SEEDS: “${range}” is not a number or a range.`);
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
});

const runs =
  CHAOS_REPLAY?.split(',').map((text, index) => ({
    name: `replay ${index + 1}`,
    sequence: text.trim().split(/\s+/),
  })) ??
  seeds.map((seed) => ({ name: `seed ${seed}`, sequence: generate(seed, Number(CHAOS_ACTIONS)) }));

test.use({ trace: 'off', screenshot: 'off' });
// Each step has its own timeout.
test.describe.configure({ timeout: 0 });

for (const { name, sequence } of runs) {
  test(`the page keeps its invariants through random actions (${name}) @release`, async ({
    browser,
  }) => {
    const found = await play(browser, sequence);
    const failure = found && (await shrink(browser, found, Number(CHAOS_SHRINK) * 1_000));
    const steps = (failure?.sequence ?? sequence).join(' ');
    const fields = [name, failure ? 'failed' : 'ok', failure?.invariant, steps];
    if (CHAOS_LOG) appendFileSync(CHAOS_LOG, `${fields.join('\t')}\n`);
    expect(failure?.invariant, `CHAOS_REPLAY='${steps}'\n${failure?.detail}`).toBeUndefined();
  });
}
