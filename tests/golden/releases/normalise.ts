/** Replaces what differs between two runs on one real cluster. Template hashes are compared. */
import { createHash } from 'node:crypto';

const replacements: readonly (readonly [RegExp, string])[] = [
  [/\d{4}-\d\d-\d\d[T ][\d:]{8}|\w{3}, \d\d \w{3} \d{4} [\d:]{8}/g, '<time>'],
  [/(?<=  )(\d+m)?\d+s( \(x\d+ over \w+\))?(?=  |$)/gm, '<age>'],
  [/[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}/g, '<uid>'],
  [/(?<=resourceVersion: )"\d+"/g, '<version>'],
  [/(?<=\b(kube-api-access|web|fail)-)[a-z\d]{5}\b/g, '<random>'],
  [/\b10\.[1-9]\d+\.\d+\.\d+/g, '<ip>'],
  // go-cmp picks one of two kinds of space at random.
  [/\u00a0/g, ' '],
  // The width of a column depends on the values above.
  [/(?<=\w|>|--) {2,}/g, '  '],
];

/** The recordings have a digest in place of upstream's description of a field. */
const description = /(?<=DESCRIPTION:\n)( {4}\S.*\n)+/;
const digestOf = (text: string): string =>
  `<sha256 ${createHash('sha256').update(text).digest('hex')}>\n`;

/** Returns an output without its random values and times, and without Kubarium's own notes. */
export const normalise = (output: string): string =>
  replacements.reduce(
    (text, [pattern, replacement]) => text.replace(pattern, replacement),
    output.replace(/^kubarium: .*\n/gm, '').replace(description, digestOf),
  );
