/** The files of the console transcripts, and their test in Node. */
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { isRewriting } from '../rewriting.ts';
import { playTranscript } from './play.ts';

const folder = join(import.meta.dirname, 'cases');

export const allTranscripts = readdirSync(folder).filter((name) => name.endsWith('.txt'));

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

export const readTranscript = (name: string): string => readFileSync(join(folder, name), 'utf8');

/** Defines a test for each transcript. REWRITE=1 updates the expected output. */
export function testTranscripts(names: readonly string[]): void {
  it.each(names)('the console prints the output recorded in %s', (name) => {
    const played = playTranscript(readTranscript(name));
    if (isRewriting()) writeFileSync(join(folder, name), played);
    expect(played).toBe(readTranscript(name));
  });
}
