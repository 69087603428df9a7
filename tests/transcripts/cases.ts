/** The test of the console transcripts in Node. */
import { expect, it } from 'vitest';
import { isRewriting } from '../rewriting.ts';
import { readTranscript, writeTranscript } from './files.ts';
import { playTranscript } from './play.ts';

/** The transcripts of `npm test`. */
export const sampleTranscripts = [
  'custom-resources',
  'docker-build',
  'drain',
  'first-look',
  'helm',
  'kubeadm-init',
  'laptop-shell',
  'reference',
  'rollout',
  'services',
].map((name) => `${name}.txt`);

/** Defines a test for each transcript. REWRITE=1 updates the expected output. */
export function testTranscripts(names: readonly string[]): void {
  it.each(names)('the console prints the output recorded in %s', (name) => {
    const played = playTranscript(readTranscript(name));
    if (isRewriting()) writeTranscript(name, played);
    expect(played).toBe(readTranscript(name));
  });
}
