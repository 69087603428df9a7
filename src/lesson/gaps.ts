/** A command may have gaps that the learner fills in: `kubectl scale deploy web --replicas={?4}`. */
import type { CommandBlock } from './words.ts';

const gap = /\{\?([^{}]*)\}/g;

/** Returns the block for a command as an author writes it, or why a gap is invalid. */
export function parseGaps(text: string): CommandBlock | string {
  const pieces = text.split(gap);
  const aroundGaps = pieces.filter((_, at) => at % 2 === 0);
  const answers = pieces.filter((_, at) => at % 2 === 1);
  if (aroundGaps.some((part) => part.includes('{?')))
    return 'a gap must end with }, and cannot contain braces';
  if (answers.some((answer) => answer.trim() === '')) return 'write the answer into the gap: {?4}';
  return { command: pieces.join(''), ...(answers.length > 0 && { aroundGaps }) };
}

/** Returns a command as the learner first sees it. */
export const withBlankGaps = ({ command, aroundGaps }: CommandBlock): string =>
  aroundGaps?.join('____') ?? command;

/** Returns the command with the learner's entries in its gaps. */
export const fillGaps = (aroundGaps: readonly string[], entries: readonly string[]): string =>
  aroundGaps.map((part, at) => part + (entries[at]?.trim() ?? '')).join('');
