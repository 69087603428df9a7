/**
 * A change to the simulation, such as a new controller, can shift the shared stream and so its
 * generated names. This test changes every random number, and checks that migrated sessions still
 * have their recorded outcome.
 */
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { SeededRandom } from '../../src/kernel/index.ts';
import { outcomeOf } from '../../tools/sessions/outcome.ts';
import { comparable, migrated, readRecorded } from './recorded.ts';

beforeAll(() => {
  const { next } = SeededRandom.prototype;
  vi.spyOn(SeededRandom.prototype, 'next').mockImplementation(function (this: SeededRandom) {
    return (next.call(this) ^ 0x2545f491) >>> 0;
  });
});
afterAll(() => vi.restoreAllMocks());

/** Each is replayed several times. Together they type every kind of randomly generated value. */
const names = ['addresses', 'editor', 'machines', 'served'];

describe('with different random numbers', () => {
  test.each(names)('the migrated session %s has its recorded outcome', (name) => {
    const { session, outcome } = readRecorded('37c7164', name);
    const now = outcomeOf(migrated(session));
    expect(comparable(now, session)).toEqual(comparable(outcome, session));
  });
});
