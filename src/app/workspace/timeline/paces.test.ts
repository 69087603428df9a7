import { expect, it } from 'vitest';
import { listPaces, paceFor } from './paces.ts';

it('lists the current speed once, in order', () => {
  expect(listPaces(3, true).join()).toContain(',2,3,5,');
  expect(listPaces(5, true)).toEqual(listPaces('explain', true));
});

it('keeps a higher chosen speed, unless real speed is requested', () => {
  expect([paceFor(4, 10), paceFor(4, 2), paceFor(4, 'explain'), paceFor(1, 10)]).toEqual([
    10, 4, 4, 1,
  ]);
});

it('omits explain speed where it is not available', () => {
  expect(listPaces(1, false)).not.toContain('explain');
});
