/** A fixed sample of the solved results. `node tools/solved-results.mjs check` replays all of them. */
import { posix } from 'node:path';
import { expect, test } from 'vitest';
import { listResults, markByReplay, readResult } from '../../tools/sessions/solved-results.ts';
import { withChangedHash } from './recorded.ts';

const all = listResults();
/** Each release has a folder for each kind of result. Takes every 30th result of each folder. */
const sample = [...new Set(all.map((name) => posix.dirname(name)))].flatMap((folder) =>
  all.filter((name) => posix.dirname(name) === folder).filter((_, index) => index % 30 === 0),
);

test('the sample has every kind of result', () => {
  const kinds = new Set(sample.map((name) => name.split('/')[2]));
  expect(kinds).toEqual(new Set(['challenges', 'drills', 'incidents', 'lessons', 'tasks']));
});

test.each(sample)('%s keeps its mark', (name) => {
  const result = readResult(name);
  expect(markByReplay(withChangedHash(result))).toEqual(result.mark);
});
