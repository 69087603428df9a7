/** Stories of a whole cluster, told by its console. REWRITE=1 writes what is printed now. */
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { play } from './play.ts';
import { isRewriting } from '../rewriting.ts';
import { shardOf } from '../shards.ts';

const folder = join(import.meta.dirname, 'stories');
const names = readdirSync(folder).filter((name) => name.endsWith('.txt'));

/** Defines the tests of one shard. */
export function testStories(testFile: string): void {
  describe('stories', () => {
    it.each(shardOf(testFile, names))('%s', (name) => {
      const path = join(folder, name);
      const expected = readFileSync(path, 'utf8');
      const played = play(expected);
      if (isRewriting()) writeFileSync(path, played);
      expect(played).toBe(readFileSync(path, 'utf8'));
    });
  });
}
