import { expect, it } from 'vitest';
import { isRewriting } from './rewriting.ts';

it('only REWRITE=1 updates recorded output', () => {
  expect(isRewriting({ REWRITE: '1' })).toBe(true);
  for (const REWRITE of ['', '0', 'false', 'no']) expect(isRewriting({ REWRITE })).toBe(false);
  expect(isRewriting({})).toBe(false);
});
