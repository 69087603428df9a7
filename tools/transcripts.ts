/**
 * `npm run transcripts -- [NAME…]` plays transcripts without Vitest, and prints how their output
 * differs from the recorded one. With `REWRITE=1`, it also records the new output.
 */
import { basename } from 'node:path';
import { createPatch } from 'diff';
import { isRewriting } from '../tests/rewriting.ts';
import { allTranscripts, readTranscript, writeTranscript } from '../tests/transcripts/files.ts';
import { playTranscript } from '../tests/transcripts/play.ts';

const given = process.argv.slice(2).map((name) => `${basename(name, '.txt')}.txt`);
const unknown = given.filter((name) => !allTranscripts.includes(name));
if (unknown.length > 0) {
  console.error(`tests/transcripts/cases has no ${unknown.join(', ')}`);
  process.exit(2);
}

const names = given.length > 0 ? given : allTranscripts;
let changed = 0;
for (const name of names) {
  const recorded = readTranscript(name);
  const played = playTranscript(recorded);
  if (played === recorded) continue;
  changed += 1;
  console.log(createPatch(name, recorded, played, 'recorded', 'played'));
  if (isRewriting()) writeTranscript(name, played);
  else process.exitCode = 1;
}
console.log(`${changed} of ${names.length} ${isRewriting() ? 'recorded again' : 'differ'}`);
