import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { shardOf } from './shards.ts';

it('the shards in tests/parity take each item once', () => {
  const items = Array.from({ length: 50 }, (_, index) => index);
  const shards = readdirSync('tests/parity')
    .filter((file) => file.startsWith('parity-') && file.endsWith('.test.ts'))
    .map((file) => shardOf(`tests/parity/${file}`, items));
  expect(shards.length).toBeGreaterThan(1);
  expect(shards.flat().toSorted((a, b) => a - b)).toEqual(items);
});
