/** Console transcripts of a whole cluster. REWRITE=1 updates their expected output. */
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { isRewriting } from '../rewriting.ts';
import { playTranscript } from './play.ts';

const folder = join(import.meta.dirname, 'cases');
const names = readdirSync(folder).filter((name) => name.endsWith('.txt'));

it.each(names)('the console prints the output recorded in %s', (name) => {
  const path = join(folder, name);
  const played = playTranscript(readFileSync(path, 'utf8'));
  if (isRewriting()) writeFileSync(path, played);
  expect(played).toBe(readFileSync(path, 'utf8'));
});
