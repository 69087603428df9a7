import { createHash } from 'node:crypto';

/**
 * Replaces each description in the output of `kubectl explain` by a digest. A recording then checks
 * every character and line break, without holding a copy of Kubernetes' documentation.
 */
export function digestDescriptions(output: string): string {
  const isCustom = /^GROUP: +\S*example\.com$/m.test(output);
  if (isCustom || !/^KIND: +\w+\nVERSION: /m.test(output)) return output;
  const description =
    /(?<=^(?:DESCRIPTION:| {2}\S.*)\n) {4}(?!<|enum: )[^\t\n]+$(?:(?:\n *)*\n {4} *\S[^\t\n]*$)*/gm;
  return output.replace(description, (text) => {
    const digest = createHash('sha1').update(text.replace(/ +$/gm, '')).digest('hex');
    return `    <description ${digest.slice(0, 6)}>`;
  });
}
