/**
 * Later programs draw other numbers: a new controller, one more object, and every name that comes
 * after it is another one. In this one each number that chance draws is another one: names, addresses,
 * places, how long everything takes. It tells the recorded stories all the same.
 */
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { SeededRandom } from '../../src/kernel/index.ts';
import { migrateSession } from '../../src/worker/sessions/migrate-session.ts';
import { outcomeOf } from '../../tools/sessions/outcome.ts';
import { comparable, readRecorded } from './recorded.ts';

beforeAll(() => {
  const { next } = SeededRandom.prototype;
  vi.spyOn(SeededRandom.prototype, 'next').mockImplementation(function (this: SeededRandom) {
    return (next.call(this) ^ 0x2545f491) >>> 0;
  });
});
afterAll(() => vi.restoreAllMocks());

/** Each is played several times. Among them they type all that chance gives. */
const names = ['addresses', 'editor', 'machines', 'served'];

describe('a program that draws other numbers', () => {
  test.each(names)('%s tells the same story', (name) => {
    const { session, outcome } = readRecorded('37c7164', name);
    const now = outcomeOf(migrateSession(session));
    expect(comparable(now, session)).toEqual(comparable(outcome, session));
  });
});
