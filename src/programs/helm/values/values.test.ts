import { expect, test } from 'vitest';
import type { Chart } from '../chart/chart.ts';
import { coalesceValues } from './coalesce.ts';
import { schemaProblems } from './schema.ts';
import { parseSetInto, typedValue } from './set-parser.ts';
import type { Values } from './values.ts';

const chartOf = (name: string, values: Values, ...subcharts: Chart[]) =>
  ({ metadata: { name }, values, subcharts }) as unknown as Chart;

test.each<[Values, Values, Values]>([
  [{ a: null }, { a: 1 }, {}],
  [{}, { a: null, b: { c: null } }, { b: {} }],
  [{ a: { b: null } }, { a: { b: null } }, { a: { b: null } }],
  [{ a: [1] }, { a: [2, 3] }, { a: [1] }],
])('the values %j over the defaults %j give %j', (values, defaults, expected) => {
  expect(coalesceValues(chartOf('web', defaults), values, () => {})).toEqual(expected);
});

test("a null deletes both the parent's default and the subchart's", () => {
  const chart = chartOf('web', { db: { a: 1 } }, chartOf('db', { a: 2 }));
  expect(coalesceValues(chart, { db: { a: null } }, () => {})).toEqual({ db: { global: {} } });
});

test.each<[string, Values]>([
  ['a.=1', {}],
  ['a[2]', { a: [] }],
  ['a[1].', { a: [null, {}] }],
  ['a[1][0]', { a: [null, []] }],
  ['a={x}b=y,', { a: ['x'], b: 'y' }],
])('--set %s gives %j', (text, expected) => {
  const values = {};
  parseSetInto(values, text, typedValue);
  expect(values).toEqual(expected);
});

test.each([
  [{ type: 'string', minimum: 1 }, 'got number, want string'],
  [{ multipleOf: 0.1, maximum: 0 }, 'maximum: got 0.3, want 0'],
  [{ oneOf: [false, true, true] }, "'oneOf' failed, subschemas 1, 2 matched"],
])('the schema %j has one problem with 0.3', (a, message) => {
  const schema = JSON.stringify({ properties: { a } });
  expect(schemaProblems(schema, { a: 0.3 })).toBe(`- at '/a': ${message}\n`);
});
