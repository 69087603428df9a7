/** The transcripts are recorded in Node. Learners must get the same output in a browser. */
import { readFileSync, readdirSync } from 'node:fs';
import { resolve } from 'node:path';
import { it } from 'vitest';
import { loadInChromium } from '../in-chromium.ts';
import { reused } from '../reused.ts';
import type * as Play from '../transcripts/play.ts';

const folder = 'tests/transcripts/cases';
const names = readdirSync(folder).filter((name) => name.endsWith('.txt'));
const inChromium = reused(() => loadInChromium<typeof Play>(resolve('tests/transcripts/play.ts')));

it.for(names)('Chromium prints the output recorded in %s', async (name, context) => {
  const expected = readFileSync(`${folder}/${name}`, 'utf8');
  const played = await inChromium(context, (page) => page.call('playTranscript', expected));
  context.expect(played).toBe(expected);
});
