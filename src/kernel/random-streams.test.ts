import { expect, test } from 'vitest';
import { RandomStreams } from './random-streams.ts';
import { SeededRandom } from './random.ts';

const hour = 3_600_000;

test('draws for other purposes and subjects change no value', () => {
  const [quiet, busy] = [1, 1].map((seed) => new RandomStreams(seed, 'a', false));
  for (let now = 0; now < 3 * hour; now += hour / 4) {
    busy.get('name', 'db-', now).next();
    busy.get('uid', 'web-', now).next();
    expect(busy.get('name', 'web-', now).next()).toBe(quiet.get('name', 'web-', now).next());
  }
});

test('no uid repeats for another seed, site, hour, subject or draw', () => {
  const uids = [];
  for (const seed of [1, 2])
    for (const site of ['a', 'b']) {
      const streams = new RandomStreams(seed, site, false);
      for (const now of [0, 1, hour])
        for (const subject of ['x', 'y']) uids.push(streams.get('uid', subject, now).uuid());
    }
  expect(new Set(uids).size).toBe(24);
});

test('no uid repeats among 200,000 Pods', () => {
  const [streams, names] = [new RandomStreams(1, 'a', false), new SeededRandom(1, 'names')];
  const uids = Array.from({ length: 200_000 }, (_, i) =>
    streams.get('uid', `${names.next()}-${i}`, 0).uuid(),
  );
  expect(new Set(uids).size).toBe(uids.length);
});

test('the shared stream serves the purposes of 1.1.0, and no new one', () => {
  const [streams, shared] = [new RandomStreams(1, 'a', true), new SeededRandom(1, 'a')];
  expect(streams.get('uid', 'web', 0).next()).toBe(shared.next());
  streams.get('a new purpose', 'web', 0).next();
  expect(streams.get('name', 'db', 2 * hour).next()).toBe(shared.next());
});
