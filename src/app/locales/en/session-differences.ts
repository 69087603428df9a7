/** The texts that say how a session of an earlier version differs now. */
import { englishDifferences } from '../../../lib/session-difference.ts';

export const messages = {
  ...englishDifferences,
  head: 'An earlier version saved this session. What is different now:',
  headWithOriginal:
    'An earlier version saved this session. The original is kept in “Stored work”. What is different now:',
  more: (count: number) => `And ${count} more.`,
};
