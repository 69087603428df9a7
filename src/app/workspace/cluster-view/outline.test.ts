import { expect, test } from 'vitest';
import { approachRows, type OutlineRow } from './outline.ts';

const rowsOf = (ids: string): OutlineRow[] => [...ids].map((id) => ({ id, text: id, depth: 0 }));

test.each([
  ['', 'abcde', ['ab', 'abcd', 'abcde']],
  ['AxyBzC', 'AabBcdC', ['AabBzC', 'AabBcdC']],
  ['abC', 'Cdefba', ['Cde', 'Cdefb', 'Cdefba']],
  ['abc', 'ca', ['ca']],
])('rows %j become %j with two new rows per step', (from, to, expected) => {
  const steps: string[] = [];
  for (let step = { rows: rowsOf(from), isDone: false }; !step.isDone;) {
    step = approachRows(step.rows, rowsOf(to), 2);
    steps.push(step.rows.map(({ id }) => id).join(''));
  }
  expect(steps).toEqual(expected);
});

test('an unchanged row stays the same object, and a changed one is replaced', () => {
  const shown = rowsOf('ab');
  const changed = { id: 'b', text: 'Ready', depth: 0 };
  const { rows } = approachRows(shown, [...rowsOf('a'), changed], 0);
  expect(rows[0]).toBe(shown[0]);
  expect(rows[1]).toBe(changed);
});
