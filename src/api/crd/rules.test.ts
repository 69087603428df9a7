import { expect, test } from 'vitest';
import type { Json } from '../../lib/json.ts';
import type { JsonSchema } from './json-schema.ts';
import { ruleErrors } from './evaluate-rules.ts';
import { topNode } from './value-tree.ts';
import { definitionSchemaErrors } from './schema-checks.ts';

const withRule = (schema: JsonSchema, rule: string): JsonSchema => ({
  ...schema,
  'x-kubernetes-validations': [{ rule }],
});
const listOf = (items: JsonSchema, more: JsonSchema = {}): JsonSchema => ({
  type: 'array',
  items,
  ...more,
});
const text: JsonSchema = { type: 'string' };
const integer: JsonSchema = { type: 'integer' };
const search = "self.all(s, s.matches('^a'))";

test.each<[string, JsonSchema, boolean]>([
  ['a search in unlimited strings', withRule(listOf(text), search), true],
  [
    'a search in limited strings',
    withRule(listOf({ ...text, maxLength: 9 }, { maxItems: 9 }), search),
    false,
  ],
  ['one unlimited loop', withRule(listOf(integer), 'self.all(n, n > 0)'), false],
  ['a loop in a loop', withRule(listOf(integer), 'self.all(a, self.exists_one(b, a == b))'), true],
  ['a loop for each item of a list', listOf(withRule(listOf(integer), 'self.all(n, n > 0)')), true],
])('the cost estimate decides whether to reject %s', (_, spec, isRejected) => {
  const errors = definitionSchemaErrors({ type: 'object', properties: { spec } }, 'schema');
  expect(errors.map(({ message }) => message.includes('exceeds budget'))).toEqual(
    isRejected ? [true] : [],
  );
});

const set = listOf(integer, { 'x-kubernetes-list-type': 'set' });
const map = listOf(
  { type: 'object', properties: { id: integer, size: integer } },
  { 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': ['id'] },
);

test.each<[string, JsonSchema, Json, Json]>([
  ['self == oldSelf', set, [1, 2], [2, 1]],
  ['self != oldSelf', set, [1, 2], [3, 1]],
  ['self != oldSelf', listOf(integer), [1, 2], [2, 1]],
  ['[1, 2, 3] == self + oldSelf', set, [1, 2], [3, 1]],
  ['self == oldSelf', { type: 'object', properties: { set } }, { set: [1, 2] }, { set: [2, 1] }],
  ['self[0] != oldSelf[0]', map, [{ id: 1 }], [{ id: 2 }]],
  ['self + oldSelf == oldSelf', map, [{ id: 1, size: 1 }], [{ id: 2 }, { id: 1, size: 2 }]],
])('the list type makes %s true', (rule, schema, value, old) => {
  expect(ruleErrors(topNode(withRule(schema, rule), value, old), true)).toEqual([]);
});
