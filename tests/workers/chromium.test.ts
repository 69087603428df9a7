/** The transcripts are recorded in Node. Learners must get the same output in a browser. */
import { resolve } from 'node:path';
import { it } from 'vitest';
import { loadInChromium } from '../in-chromium.ts';
import { reused } from '../reused.ts';
import { allTranscripts, readTranscript } from '../transcripts/files.ts';
import type * as Play from '../transcripts/play.ts';

const inChromium = reused(() => loadInChromium<typeof Play>(resolve('tests/transcripts/play.ts')));

it.for(allTranscripts)('Chromium prints the output recorded in %s', async (name, context) => {
  const expected = readTranscript(name);
  const played = await inChromium(context, (page) => page.call('playTranscript', expected));
  context.expect(played).toBe(expected);
});
