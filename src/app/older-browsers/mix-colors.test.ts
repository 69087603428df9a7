import { expect, it } from 'vitest';
import { mixColors } from './mix-colors.ts';

// What Chromium computes for color-mix(in srgb, …), in whole numbers.
it.each([
  ['rgb(220, 236, 238)', 'rgba(0, 0, 0, 0)', 0.08, 'rgba(220, 236, 238, 0.08)'],
  ['rgb(130, 206, 255)', 'rgb(14, 42, 51)', 0.16, 'rgba(33, 68, 84, 1)'],
  ['rgba(100, 0, 0, 0.5)', 'rgb(0, 100, 0)', 0.5, 'rgba(33, 67, 0, 0.75)'],
])('%s with %s', (one, other, share, color) => {
  expect(mixColors(one, other, share)).toBe(color);
});
