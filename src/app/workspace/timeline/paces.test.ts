import { expect, it } from 'vitest';
import { listPaces } from './paces.ts';

it('lists the current speed once, in order', () => {
  expect(listPaces(3, true).join()).toContain(',2,3,5,');
  expect(listPaces(5, true)).toEqual(listPaces('explain', true));
});

it('omits explain speed where it is not available', () => {
  expect(listPaces(1, false)).not.toContain('explain');
});
