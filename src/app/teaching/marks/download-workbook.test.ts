import { readSheet } from 'read-excel-file/universal';
import { expect, it } from 'vitest';
import { formatWorkbook } from './download-workbook.ts';

it('keeps numbers as numbers, and student numbers and formulas as text', async () => {
  const rows = [
    ['张三', '007', 7.5],
    ['=1+1', '20271015000400012345', 0],
    ['<a & b>', undefined, 1],
  ];
  expect(await readSheet(await formatWorkbook(rows))).toEqual(
    rows.map((row) => row.map((cell) => cell ?? null)),
  );
});
