import { expect, it } from 'vitest';
import { parseSession } from './session-file.ts';

const year = 365 * 86_400_000;
const plain = { format: 'kubarium-session', version: 1, world: 'three-nodes', seed: 1, epoch: 0 };
const textOf = (fields: object) => JSON.stringify({ ...plain, until: 0, inputs: [], ...fields });
const branch = { id: 'b', forkedAt: 0, inputs: [], until: 0 };
const late = { at: 100 * year };

it.each([
  ['years', { until: 100 * year }],
  ['years', late],
  ['years', { until: 9 * year, openAt: -9 * year }],
  ['years', { inputs: [{ ...late, input: { type: 'interrupt', terminal: 'console' } }] }],
  ['years', { branches: [{ ...branch, until: 100 * year }] }],
  ['years', { lesson: { id: 'a', moves: [{ ...late, move: { do: 'show' } }] } }],
  ['years', { record: { mark: { ...late, hash: '' }, book: {}, failed: [] } }],
  ['branches', { branches: Array.from({ length: 10_001 }, () => branch) }],
  ['workers', { world: 'nodes-10000' }],
  ['fleet', { world: 'fleet-5001' }],
  ['workers', { world: 'nodes-100000@1.33.0' }],
])('refuses too many %s (case %#)', (unit, fields) =>
  expect(parseSession(textOf(fields))).toMatchObject({ error: 'too-large', limit: { unit } }),
);

it('refuses deep nesting before it looks at any field', () => {
  const deep = '['.repeat(100_000) + ']'.repeat(100_000);
  const text = textOf({}).replace('"version":1', `"version":${deep}`);
  expect(parseSession(text)).toMatchObject({ limit: { unit: 'levels' } });
});

it('accepts three days at the highest speed in the largest world', () => {
  const fields = { until: 3 * 86_400_000 * 1000, world: 'nodes-500' };
  expect(parseSession(textOf(fields))).toMatchObject(fields);
});
