/** The expected times come from GNU date. */
import { expect, test } from 'vitest';
import { parseDateString } from './date-string.ts';

test.each([
  ['Dec 27 07:00:00 2027 GMT', 1_829_890_800_000],
  ['Jan  1 12:00:00 2027 GMT', 1_798_804_800_000],
  ['Thu Jan  1 12:00:00 UTC 2026', 1_767_268_800_000],
  ['Thu, 01 Jan 2026 12:00:00 +0100', 1_767_265_200_000],
  ['Jan 01, 2027 12:00 UTC', 1_798_804_800_000],
  ['Dec 27 07:00:00 2027 GMT - 30 days', 1_827_298_800_000],
  ['19 apr 2012', 1_334_793_600_000],
  ['+1 year', 31_536_000_000],
  ['2 months ago', -5_270_400_000],
  ['next monday', 345_600_000],
  ['last thursday', -604_800_000],
  ['tomorrow 9pm', 162_000_000],
  ['2027-01-31 +1 month', 1_804_032_000_000],
  ['2027/01/02 10:00 EST', 1_798_902_000_000],
  ['2027-02-30', undefined],
  ['10:00 11:00', undefined],
  ['Dez 27 07:00:00 2027 GMT', undefined],
])('date -d reads %j as %s', (text, ms) => {
  expect(parseDateString(text, 0)).toBe(ms);
});
