import { expect, test } from 'vitest';
import { compare, measurement, withBaselineRows } from './measure.ts';

const comparison = { name: 'replay', other: 'baseline', unit: 's', aim: '<= 0.5' };

test("the ratio is the median of the runs' ratios, and carries the target", () => {
  const samples = [
    [1, 10],
    [2, 2],
    [3, 6],
  ];
  expect(compare(comparison, samples)).toEqual([
    measurement('replay', 2, 's'),
    measurement('replay, baseline', 6, 's'),
    measurement('replay, ratio', 0.5, '', '<= 0.5'),
  ]);
});

test('without a baseline, there is only our own figure', () => {
  expect(compare(comparison, [[1], [3]])).toEqual([measurement('replay', 2, 's')]);
});

test("only the page's rows that the baseline has get a ratio", () => {
  const ours = [measurement('a', 1, 's'), measurement('b', 1, 's')];
  expect(withBaselineRows(ours, [measurement('b', 4, 's')]).map(({ name }) => name)).toEqual([
    'a',
    'b',
    'b, baseline',
    'b, ratio',
  ]);
});
