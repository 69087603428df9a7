/** A fixed sample of the solved results. `node tools/solved-results.mjs check` replays all of them. */
import { expect, test } from 'vitest';
import { listResults, markByReplay, readResult } from '../../tools/sessions/solved-results.ts';
import { withChangedHash } from './recorded.ts';

const sampleSize = 16;
const all = listResults();
const sample = Array.from(
  { length: sampleSize },
  (_, i) => all[Math.floor((i * all.length) / sampleSize)],
);

test('the sample has every kind of result', () => {
  const kinds = new Set(sample.map((name) => name.split('/')[2]));
  expect(kinds).toEqual(new Set(['challenges', 'drills', 'incidents', 'lessons', 'tasks']));
});

test.each(sample)('%s keeps its mark', (name) => {
  const result = readResult(name);
  expect(markByReplay(withChangedHash(result))).toEqual(result.mark);
});
