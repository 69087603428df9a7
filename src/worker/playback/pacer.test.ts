import { expect, it } from 'vitest';
import { Pacer } from './pacer.ts';
import type { Activity, ActivityType } from '../protocol.ts';

it('reports the actual speed when the computer cannot keep up', () => {
  const pacer = new Pacer();
  let [now, real] = [0, 0];
  const play = (factor: number): number => {
    for (let frame = 0; frame < 80; frame += 1) {
      real += 16;
      now += 16 * factor;
      pacer.reach(now, real);
    }
    return pacer.displayedFactor;
  };
  pacer.pace = 10;
  expect(play(10)).toBe(10);
  pacer.pace = 1000;
  expect(pacer.displayedFactor).toBe(1000);
  expect(play(55)).toBeCloseTo(55);
  // A pause does not count as slow playback.
  real += 60_000;
  expect(play(1000)).toBe(1000);
});

const sentence = (id: number, did: ActivityType, by = 'system:kube-scheduler'): Activity => ({
  id,
  at: 0,
  by,
  did,
  things: [],
  count: 1,
  facts: {},
});

/** Returns how many real ms playback would wait after each activity. */
function readingTimes(activities: readonly Activity[]): number[] {
  const pacer = new Pacer();
  let real = 0;
  return activities.map((activity) => {
    const from = real;
    for (pacer.read(activity, real); pacer.isReading(real); real += 10);
    return real - from;
  });
}

it('allows less reading time each time a type of sentence repeats', () => {
  const times = readingTimes([1, 2, 3, 4, 5, 6].map((id) => sentence(id, 'placed')));
  expect(times[0]).toBeGreaterThanOrEqual(2_000);
  expect(times[0]).toBeLessThanOrEqual(3_000);
  expect(times).toEqual(times.toSorted((a, b) => b - a));
  expect(times.at(-1)).toBeLessThan(700);
  const [own, other] = readingTimes([
    sentence(1, 'created', 'kubernetes-admin'),
    sentence(2, 'ready'),
  ]);
  expect(own).toBeLessThan(other!);
  // An extended sentence gets no extra reading time.
  expect(readingTimes([sentence(1, 'ready'), sentence(1, 'ready')])[1]).toBe(0);
});

it('waits at explain speed only', () => {
  const pacer = new Pacer();
  pacer.read(sentence(1, 'placed'), 0);
  expect(pacer.isReading(100)).toBe(true);
  pacer.pace = 10;
  expect(pacer.isReading(100)).toBe(false);
});
