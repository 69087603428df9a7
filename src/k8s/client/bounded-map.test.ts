import { expect, it } from 'vitest';
import { BoundedMap } from './bounded-map.ts';

it('drops the entry that was added first, also after deletions and updates', () => {
  const map = new BoundedMap<number>(2);
  for (const key of ['a', 'b', 'c', 'b']) map.set(key, 0);
  expect([...map.keys()]).toEqual(['b', 'c']);
  map.delete('b');
  for (const key of ['b', 'd']) map.set(key, 0);
  expect([...map.keys()]).toEqual(['b', 'd']);
});
