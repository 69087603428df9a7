import { expect, it } from 'vitest';
import { naturalKeys, yamlText } from './print.ts';

it.each([
  ['yes', '"yes"'],
  ['b: c', "'b: c'"],
  ['b\t\x7f', '"b\\t\\x7F"'],
  [' b\n\n', '|2+\n   b\n'],
  ['one two three four', 'one two three\n  four'],
  ['\tlong-word  b', '"\\tlong-word\n  \\ b"'],
])('prints %j as %j, folded after 10 columns', (value, text) => {
  expect(yamlText({ a: value }, 10)).toBe(`a: ${text}\n`);
});

it('sorts numbers in keys by value, and letters last', () => {
  const keys = ['_', 'B', 'a', 'a2', 'a02', 'a19', 'a100', 'ab'];
  expect(naturalKeys(Object.fromEntries(keys.toReversed().map((key) => [key, 1])))).toEqual(keys);
});
