import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { markOf } from './marks.ts';
import { marksCsv } from './marks-csv.ts';

it.each([
  ['given-up', 0, true],
  ['incident', 1, false],
])('says whether the learner of the stored result "%s" gave up', (file, solved, isGivenUp) => {
  const text = readFileSync(`tests/sessions/b20d641b/formats/${file}.result.json`, 'utf8');
  const mark = markOf(JSON.parse(text), undefined);
  expect(mark).toMatchObject({ solved, isGivenUp });
  expect(marksCsv([{ file, mark }]).includes('gave up')).toBe(isGivenUp);
});
