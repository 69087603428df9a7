/** Console transcripts of a whole cluster. REWRITE=1 updates their expected output. */
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'vitest';
import { loadInChromium } from '../in-chromium.ts';
import { reused } from '../reused.ts';
import { isRewriting } from '../rewriting.ts';
import type * as Play from './play.ts';

const folder = join(import.meta.dirname, 'cases');
const names = readdirSync(folder).filter((name) => name.endsWith('.txt'));

describe('the console', () => {
  const inChromium = reused(() =>
    loadInChromium<typeof Play>(join(import.meta.dirname, 'play.ts')),
  );

  it.for(names)('prints the output recorded in %s', async (name, context) => {
    const path = join(folder, name);
    const expected = readFileSync(path, 'utf8');
    const played = await inChromium(context, (page) => page.call('playTranscript', expected));
    if (isRewriting()) writeFileSync(path, played);
    context.expect(played).toBe(readFileSync(path, 'utf8'));
  });
});
