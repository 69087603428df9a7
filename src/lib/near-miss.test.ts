import { expect, test } from 'vitest';
import { mayMean, nearMiss } from './near-miss.ts';

test.each([
  ['Web', 'web', true],
  ['wbe', 'web', true],
  ['wb', 'web', true],
  ['worker1', 'worker-1', true],
  ['db.host', 'DB_HOST', true],
  ['deploymt', 'deployment', true],
  ['cart', 'part', false],
  ['web-1', 'web-2', false],
  ['team-a', 'team-b', false],
  ['pod-a.yaml', 'pod-b.yaml', false],
  ['1.21', '12.1', false],
  ['db', 'dc', false],
  ['stage', 'store', false],
])('%s is a typo of %s: %s', (typed, name, isTypo) => {
  expect(nearMiss(typed, [name])).toBe(isTypo ? name : undefined);
  expect(mayMean(typed, name)).toBe(isTypo);
});

test.each([
  ['web', 'web webs', false, undefined],
  ['pod', 'pot pods', false, 'pods'],
  ['cars', 'cart card', false, undefined],
  ['wb', 'web', true, undefined],
  ['setings', 'settings', true, 'settings'],
  ['setings', 'settings seting', true, undefined],
])('%s among "%s" (strict: %s) means %s', (typed, names, isStrict, meant) => {
  expect(nearMiss(typed, names.split(' '), isStrict)).toBe(meant);
});
