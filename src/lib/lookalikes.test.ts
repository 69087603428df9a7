import { expect, test } from 'vitest';
import { toAscii } from './lookalikes.ts';

test.each([
  ['ａ：【“b”、‘c’】', `a:["b",'c']`],
  ['–o\u00a0\u2003\u3000wi\u200bde', '-o   wide'],
  ['中文 é ²', '中文 é ²'],
])('converts %s to %s', (typed, meant) => {
  expect(toAscii(typed)).toBe(meant);
});
