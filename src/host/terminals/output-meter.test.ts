import { expect, test } from 'vitest';
import { OutputMeter } from './output-meter.ts';

/** Returns the time that bursts with these numbers of lines take. */
function timeOf(bursts: readonly number[], breakMs = 0): number {
  const meter = new OutputMeter();
  let now = 0;
  for (const lines of bursts) {
    meter.count(now, 'y\n'.repeat(lines), false);
    now += meter.endBurst(now) + breakMs;
  }
  return now;
}

test('ordinary output takes no time', () => expect(timeOf([20_000, 5, 20_000])).toBe(0));

test('an endless echo takes time', () =>
  expect(timeOf(Array<number>(10_000).fill(1))).toBeGreaterThan(3_000));

test('large and steady output is only slowed', () =>
  expect(timeOf(Array<number>(20).fill(200_000))).toBeGreaterThan(70_000));

test('output that keeps doubling exceeds a limit', () =>
  expect(() => timeOf(Array.from({ length: 21 }, (_, at) => 2 ** at))).toThrow('feedback loop'));

test('growing outputs with breaks between them are no feedback loop', () =>
  expect(() => timeOf([150_000, 300_000, 900_000], 5_000)).not.toThrow());
