/** The expected times come from GNU date. */
import { expect, test } from 'vitest';
import { parseDateString } from './date.ts';

test.each([
  ['Dec 27 07:00:00 2027 GMT', 1_829_890_800_000],
  ['Jan  1 12:00:00 2027 GMT', 1_798_804_800_000],
  ['Thu Jan  1 12:00:00 UTC 2026', 1_767_268_800_000],
  ['Thu, 01 Jan 2026 12:00:00 +0100', 1_767_265_200_000],
  ['Jan 01, 2027 12:00 UTC', 1_798_804_800_000],
  ['Dec 27 07:00:00 2027 GMT - 30 days', 1_827_298_800_000],
  ['19 apr 2012', 1_334_793_600_000],
  ['Dez 27 07:00:00 2027 GMT', undefined],
])('date -d reads %j as %s', (text, ms) => {
  expect(parseDateString(text, 0)).toBe(ms);
});
