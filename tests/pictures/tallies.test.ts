import { expect, test } from 'vitest';
import { TallyHistory } from '../../src/views/pictures/forms/service/tallies.ts';

test('many requests keep an exact total, and a close count since any time', () => {
  const history = new TallyHistory();
  for (let at = 10; at <= 100_000; at += 10)
    history.add({ at, outcome: 'answered', receiver: 'a' });
  expect(history.since(0).get('a')).toEqual({ answered: 10_000, failed: 0 });
  expect(history.since(60_000).get('a')?.answered).toBeCloseTo(4_000, -2);
});
