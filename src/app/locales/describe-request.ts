/** Translates the outcome of a goal's request, and the response that the goal wants. */
import type { UnmetReason } from '../../worker/protocol.ts';
import type { requestOutcomes } from './en/request-goal.ts';

export const describeRequest = (
  { problem, actual, want }: UnmetReason & { readonly is: 'request' },
  words: typeof requestOutcomes,
): Pick<UnmetReason, 'actual' | 'want'> => ({
  actual: problem === undefined ? actual : words[problem],
  want: want === 'none' ? words.none : want,
});
