/** The sample lesson in tests/fixtures, and helpers that change it. */
import { readerOf } from '../../src/cli/lesson/folder.ts';
import type { ReadFile } from '../../src/lesson/read/index.ts';
import { bytesOf } from '../../src/kernel/bytes.ts';

export const sample = 'one-pod-walks-off';
export const readSample = readerOf('tests/fixtures/lessons');

export const textAt = (path: string): string => new TextDecoder().decode(readSample(path));

/** Returns a reader for the sample with one file replaced. */
export const withFile =
  (file: string, content: string | Uint8Array | undefined): ReadFile =>
  (path) => {
    if (path !== `${sample}/${file}`) return readSample(path);
    return typeof content === 'string' ? bytesOf(content) : content;
  };

/** Pairs of text to find in a file and its replacement. */
export type Changes = readonly (readonly [old: string, by: string])[];

/**
 * Returns a reader for the sample with parts of a file replaced, and the line numbers of those
 * parts.
 */
export function sampleWithChanges(
  file: string,
  changes: Changes,
): { read: ReadFile; lines: number[] } {
  const whole = textAt(`${sample}/${file}`);
  const lines = changes.map(([old]) => {
    if (!whole.includes(old)) throw new Error(`${file} has no ${old}`);
    return whole.slice(0, whole.indexOf(old)).split('\n').length;
  });
  const text = changes.reduce((before, [old, by]) => before.replace(old, () => by), whole);
  return { read: withFile(file, text), lines };
}
