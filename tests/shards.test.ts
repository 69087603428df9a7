import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { shardOf } from './shards.ts';

it.each([
  ['parity', 'parity'],
  ['transcripts', 'transcripts'],
])('the shards in tests/%s take each item once', (folder, name) => {
  const items = Array.from({ length: 50 }, (_, index) => index);
  const shards = readdirSync(`tests/${folder}`)
    .filter((file) => file.startsWith(`${name}-`) && file.endsWith('.test.ts'))
    .map((file) => shardOf(`tests/${folder}/${file}`, items));
  expect(shards.length).toBeGreaterThan(1);
  expect(shards.flat().toSorted((a, b) => a - b)).toEqual(items);
});
