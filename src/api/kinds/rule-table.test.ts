import { expect, it, vi } from 'vitest';
import { fieldErrorText } from '../field.ts';
import {
  byField,
  type Check,
  each,
  errorsOf,
  fields,
  first,
  shared,
  unindexed,
} from './rule-table.ts';
import { forbid, nonEmpty, unique } from './value-rules.ts';

type Item = { name?: string; tags?: string[] };

it.each<[string, Check<Item>, Item, string[]]>([
  [
    'errors come in table order',
    fields<Item>({ tags: nonEmpty(), name: nonEmpty() }),
    {},
    ['tags: Required value', 'name: Required value'],
  ],
  [
    'a key with ? skips an absent field, but not an empty one',
    fields<Item>({ 'tags?': nonEmpty(), 'name?': nonEmpty() }),
    { name: '' },
    ['name: Required value'],
  ],
  [
    'first stops after a failure',
    fields<Item>({ name: first(forbid('a'), forbid('b')) }),
    {},
    ['name: Forbidden: a'],
  ],
  [
    'unindexed drops the index',
    fields<Item>({ tags: each(unindexed(nonEmpty())) }),
    { tags: [''] },
    ['tags: Required value'],
  ],
  [
    'byField treats an inherited name as unknown',
    byField<Item>('name', {}, fields<Item>({ name: forbid('unknown') })),
    { name: 'constructor' },
    ['name: Forbidden: unknown'],
  ],
])('%s', (_, check, item, expected) => {
  expect(errorsOf(check, item, undefined).map(fieldErrorText)).toEqual(expected);
});

it('finds the repeats of a long list, and forgets them for the next list', () => {
  const check = each<string>(unique());
  expect(errorsOf(check, Array<string>(200_000).fill('a'), undefined).length).toBe(199_999);
  expect(errorsOf(check, ['a', 'b'], undefined)).toEqual([]);
});

it('checks a valid frozen part only once', () => {
  const check = vi.fn<Check<Item>>();
  const item = Object.freeze({});
  errorsOf(each<Item>(shared<Item>(check)), [item, item], undefined);
  expect(check).toHaveBeenCalledTimes(1);
});
