import { expect, it } from 'vitest';
import { formatCsv } from './csv.ts';

it('starts with a byte order mark, and ends rows with CRLF', () => {
  expect(formatCsv([['小明', 3, undefined], ['']])).toBe('\ufeff"小明",3,\r\n\r\n');
});

it.each([
  ['Lee, "Ada"', '"Lee, ""Ada"""'],
  ['=1+1', `"'=1+1"`],
  [' @SUM(A1)', `"' @SUM(A1)"`],
  ['＝1+1', `"'＝1+1"`],
  ['Ada;=1+1', `"Ada;'=1+1"`],
  ['Anne-Marie', '"Anne-Marie"'],
  ['2027001', '"2027001"'],
  ['202701010101', '"202701010101"'],
  ['007', '"007"'],
])('writes %j exactly, unless it would be a formula', (text, cell) => {
  expect(formatCsv([[text]])).toBe(`\ufeff${cell}\r\n`);
});
