import { expect, it } from 'vitest';
import { arrange } from './list-items.ts';

it.each([
  ['abc', 'x', 'xabc'],
  ['abc', 'ca', 'bca'],
  ['abc', 'bx', 'abxc'],
  ['abcd', 'xdb', 'xacdb'],
])('the items %s, patched with %s, are in the order %s', (previous, wanted, expected) => {
  const items = [...new Set(previous + wanted)];
  expect(arrange(items, [...wanted], [...previous], undefined).join('')).toBe(expected);
});
