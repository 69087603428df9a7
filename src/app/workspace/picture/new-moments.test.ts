import { expect, test } from 'vitest';
import { NewMoments } from './new-moments.ts';

const sent = (at) => [{ id: 'sent', at, sentence: '' }];

test('a path is animated once, and again for a later request, but not for steady traffic', () => {
  const moments = new NewMoments();
  expect(moments.take(sent(1), 0)).toEqual(['sent']);
  expect(moments.take(sent(1), 5_000)).toEqual([]);
  expect(moments.take(sent(2), 5_250)).toEqual(['sent']);
  for (let now = 5_500; now < 9_000; now += 250) expect(moments.take(sent(now), now)).toEqual([]);
});
