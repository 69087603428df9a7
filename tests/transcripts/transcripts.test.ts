/** Console transcripts of a whole cluster. REWRITE=1 updates their expected output. */
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { playTranscript } from './play.ts';
import { isRewriting } from '../rewriting.ts';
import { shardOf } from '../shards.ts';

const folder = join(import.meta.dirname, 'cases');
const names = readdirSync(folder).filter((name) => name.endsWith('.txt'));

/** Defines the tests of one shard. */
export function testTranscripts(testFile: string): void {
  describe('the console', () => {
    it.each(shardOf(testFile, names))('prints the output recorded in %s', (name) => {
      const path = join(folder, name);
      const expected = readFileSync(path, 'utf8');
      const played = playTranscript(expected);
      if (isRewriting()) writeFileSync(path, played);
      expect(played).toBe(readFileSync(path, 'utf8'));
    });
  });
}
