import { expect, test } from 'vitest';
import { shiftToOpening } from './session-clock.ts';
import type { SessionFile } from './session-file.ts';

const line = (at: number) =>
  ({ at, input: { type: 'line', terminal: 'console', text: 'kubectl get pods' } }) as const;
const epoch = Date.UTC(2026, 0, 5, 8);
/** A session from a release whose worlds opened after two minutes, which had no `openAt`. */
const saved: SessionFile = {
  format: 'kubarium-session',
  version: 1,
  world: 'three-nodes',
  seed: 1,
  epoch,
  inputs: [line(125_000)],
  until: 140_000,
  at: 130_000,
  branches: [{ id: 'b1', forkedAt: 121_000, inputs: [line(122_000)], until: 123_000 }],
  record: { mark: { at: 139_000, hash: 'x' }, book: {}, failed: [125_000] },
};

test('shifts all times, so that inputs keep their distance from the opening', () => {
  const moved = shiftToOpening(saved, 90_000);
  expect(moved).toEqual({
    ...saved,
    openAt: 90_000,
    epoch: epoch + 30_000,
    inputs: [line(95_000)],
    until: 110_000,
    at: 100_000,
    branches: [{ id: 'b1', forkedAt: 91_000, inputs: [line(92_000)], until: 93_000 }],
    record: { mark: { at: 109_000, hash: 'x' }, book: {}, failed: [95_000] },
  });
  expect(shiftToOpening(moved, 90_000)).toBe(moved);
  expect(shiftToOpening(moved, 120_000)).toEqual(saved);
});

test('returns the same session if the opening time is unchanged', () => {
  expect(shiftToOpening(saved, 120_000)).toBe(saved);
});
