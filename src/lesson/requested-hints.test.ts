import { expect, test } from 'vitest';
import { blocksOfHint, openHints } from './requested-hints.ts';

const step = {
  hints: [{ id: 'begin', goals: ['file'] }, { id: 'both', goals: ['file', 'runs'] }, { id: 'any' }],
};
const words = {
  hints: { any: [{ text: ['Look.'] }] },
  fails: { file: ['Found ', { code: '{actual}' }], runs: ['Apply the file.'] },
};
const viewWith = (...met) => ({
  hints: step.hints.map(({ id }) => id),
  goals: ['file', 'runs'].map((id) =>
    met.includes(id) ? { id, isMet: true } : { id, isMet: false, why: { is: 'untrue' } },
  ),
});

test.each([
  [[], ['begin', 'both', 'any']],
  [['file'], ['both', 'any', 'goal/runs']],
  [['file', 'runs'], ['any']],
])('with the goals %j met, the hints are %j', (met, expected) => {
  expect(openHints(viewWith(...met), step, words)).toEqual(expected);
});

test('a goal’s hint is its fail text', () => {
  expect(blocksOfHint('goal/runs', words)).toEqual([{ text: ['Apply the file.'] }]);
  expect(blocksOfHint('any', words)).toEqual([{ text: ['Look.'] }]);
});
